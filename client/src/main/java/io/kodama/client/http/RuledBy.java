package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A permission level for room policies: the minimum role that is required to set a room's retention
 * policy. See {@link ServerSettings#roomRetention}.
 */
public enum RuledBy {
  /** Only server administrators. */
  @JsonProperty("admins")
  ADMINS,
  /** Administrators and the room's owner. */
  @JsonProperty("owners")
  OWNERS
}
