package io.kodama.app.api;

import io.kodama.model.UserId;

/** A user who calls the API. */
public record Person(ApiClient client, UserId userId, String username, String token) {

  public String id() {
    return userId.toString();
  }

  public Reply get(String path) {
    return client.call(token, "GET", path);
  }

  public Reply post(String path) {
    return client.call(token, "POST", path);
  }

  public Reply post(String path, Object body) {
    return client.call(token, "POST", path, body);
  }

  public Reply put(String path, Object body) {
    return client.call(token, "PUT", path, body);
  }

  public Reply patch(String path, Object body) {
    return client.call(token, "PATCH", path, body);
  }

  public Reply delete(String path) {
    return client.call(token, "DELETE", path);
  }

  /** Returns the same user, bound to another server. */
  public Person at(ApiClient other) {
    return new Person(other, userId, username, token);
  }
}
