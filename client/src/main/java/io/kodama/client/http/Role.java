package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A member's role in a room, from least to most privileged. */
public enum Role {
  @JsonProperty("member")
  MEMBER,
  @JsonProperty("admin")
  ADMIN,
  @JsonProperty("owner")
  OWNER
}
