package io.kodama.model;

import org.jspecify.annotations.Nullable;

/**
 * What the backend of an application has stored with a room or a user.
 *
 * @param externalId the application's own ID; null if there is none
 * @param data a JSON object; null if there is none
 */
public record ApplicationFields(@Nullable String externalId, @Nullable String data) {
  public static final ApplicationFields NONE = new ApplicationFields(null, null);
}
