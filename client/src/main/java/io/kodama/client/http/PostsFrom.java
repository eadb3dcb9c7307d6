package io.kodama.client.http;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The users allowed to send messages to a room. */
public enum PostsFrom {
  @JsonProperty("members")
  MEMBERS,
  /** An announcement room. Members can still react and reply in threads. */
  @JsonProperty("admins")
  ADMINS
}
