package io.kodama.app.api;

import io.kodama.model.UserId;

/** A user who calls the API. */
public record ApiUser(ValidatingApiClient client, UserId userId, String username, String token) {

  public String id() {
    return userId.toString();
  }

  public TestResponse get(String path) {
    return client.call(token, "GET", path);
  }

  public TestResponse post(String path) {
    return client.call(token, "POST", path);
  }

  public TestResponse post(String path, Object body) {
    return client.call(token, "POST", path, body);
  }

  public TestResponse put(String path, Object body) {
    return client.call(token, "PUT", path, body);
  }

  public TestResponse patch(String path, Object body) {
    return client.call(token, "PATCH", path, body);
  }

  public TestResponse delete(String path) {
    return client.call(token, "DELETE", path);
  }

  /** Returns the same user, bound to another server. */
  public ApiUser withClient(ValidatingApiClient other) {
    return new ApiUser(other, userId, username, token);
  }
}
