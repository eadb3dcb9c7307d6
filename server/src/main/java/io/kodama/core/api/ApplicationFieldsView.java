package io.kodama.core.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import io.kodama.model.ApplicationFields;
import org.jspecify.annotations.Nullable;

/** The {@code external_id} and {@code data} of a room or a user, to be serialized inline. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ApplicationFieldsView(
    @Nullable String externalId, @JsonRawValue @Nullable String data) {

  /** Returns null if there is nothing to serialize. */
  public static @Nullable ApplicationFieldsView of(@Nullable ApplicationFields fields) {
    return fields == null || fields.equals(ApplicationFields.NONE)
        ? null
        : new ApplicationFieldsView(fields.externalId(), fields.data());
  }
}
