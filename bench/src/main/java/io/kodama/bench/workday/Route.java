package io.kodama.bench.workday;

import com.fasterxml.jackson.databind.JsonNode;

/** The API routes that the simulated web app calls. */
public enum Route {
  MESSAGES("GET", "/rooms/{id}/messages", "messages"),
  MESSAGES_WITH_PARTS("GET", "/rooms/{id}/messages?include", "included"),
  CHANGES("GET", "/rooms/{id}/changes", "messages"),
  MESSAGE("GET", "/rooms/{id}/messages/{seq}", "content"),
  MEMBERS("GET", "/rooms/{id}/members", "members"),
  PINS("GET", "/rooms/{id}/pins", "messages"),
  EVENTS("GET", "/rooms/{id}/events", "events"),
  ROOM("GET", "/rooms/{id}", "room_id"),
  ROOMS("GET", "/rooms", "rooms"),
  THREADS("GET", "/threads", "threads"),
  MENTIONS("GET", "/mentions", "messages"),
  SAVED("GET", "/saved", "messages"),
  SELF("GET", "/users/me", "user_id"),
  STATE("GET", "/users/me/state", "included"),
  PROFILE_CHANGES("GET", "/profile-changes", "next_cursor"),
  NOTIFICATION_SETTINGS("GET", "/users/me/notifications", ""),
  SIDEBAR("GET", "/users/me/sidebar", "sections"),
  USER("GET", "/users/{id}", "user_id"),
  USERS("GET", "/users", "users"),
  USERS_BY_ID("GET", "/users?ids", "users"),
  CHANNELS("GET", "/channels", "channels"),
  SEARCH("GET", "/search", "messages"),
  SAVE_DRAFT("PUT", "/drafts", "rev"),
  REACTION("PUT", "/rooms/{id}/messages/{seq}/reactions/{emoji}", ""),
  THREAD_READ("POST", "/rooms/{id}/messages/{seq}/thread/read", "");

  private final String method;
  private final String template;
  private final String requiredField;

  Route(String method, String template, String requiredField) {
    this.method = method;
    this.template = template;
    this.requiredField = requiredField;
  }

  String method() {
    return method;
  }

  /** Returns whether a response has the field that every response of this route has. */
  boolean hasRequiredField(JsonNode body) {
    return requiredField.isEmpty() || body.has(requiredField);
  }

  public String label() {
    return method + " " + template;
  }
}
