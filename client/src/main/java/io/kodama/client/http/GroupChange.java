package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An update to a {@link Group}. Null fields are left unchanged; {@code roomIds} replaces the list.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record GroupChange(
    @Nullable String handle, @Nullable String name, @Nullable List<String> roomIds) {}
