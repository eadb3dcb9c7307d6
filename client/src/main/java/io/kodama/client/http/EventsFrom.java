package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The senders allowed to publish live events to a room. */
public enum EventsFrom {
  @JsonProperty("members")
  MEMBERS,
  @JsonProperty("admins")
  ADMINS,
  /** Only the application backend, through {@link AdminApi#sendEvents}. */
  @JsonProperty("backend")
  BACKEND
}
