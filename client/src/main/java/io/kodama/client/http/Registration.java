package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The server's registration policy. */
public enum Registration {
  @JsonProperty("open")
  OPEN,
  /** Registration requires an invitation. */
  @JsonProperty("invite")
  INVITE,
  /** Registration is disabled, even with an invitation. */
  @JsonProperty("closed")
  CLOSED
}
