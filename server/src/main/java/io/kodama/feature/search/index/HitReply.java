package io.kodama.feature.search.index;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.feature.search.index.SearchIndex.Hit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link HitQuery}.
 *
 * @param complete false if the index may lack messages
 * @param close null unless the query was for close matches, and the server supports them
 */
public record HitReply(
    List<Hit> hits,
    boolean complete,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable CloseHits close) {}
