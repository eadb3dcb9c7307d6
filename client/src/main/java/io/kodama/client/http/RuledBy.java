package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The users who may set a room's policy, such as its retention. */
public enum RuledBy {
  @JsonProperty("admins")
  ADMINS,
  /** Administrators and the room's owner. */
  @JsonProperty("owners")
  OWNERS
}
