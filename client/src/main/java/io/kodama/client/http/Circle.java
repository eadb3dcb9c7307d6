package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The group of users that has a server-wide permission. */
public enum Circle {
  @JsonProperty("admins")
  ADMINS,
  @JsonProperty("members")
  MEMBERS
}
