package io.kodama.client.http;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The API for administrators and for application backends that embed Kodama. Threading is as in
 * {@link KodamaApi}.
 */
public final class AdminApi {

  private final HttpCalls calls;

  AdminApi(HttpCalls calls) {
    this.calls = calls;
  }

  /**
   * Creates up to 10,000 users and returns them in the same order. Existing users are returned as
   * they are.
   */
  public List<User> createUsers(List<NewUser> users) {
    return calls.call("POST", "/admin/users", Map.of("users", users), Users.class).users();
  }

  /**
   * Like {@link #createUsers}, but an existing username fails the whole call with {@code
   * username_taken}, unless its external id is already known. Use this if your users choose their
   * own names.
   */
  public List<User> createNewUsers(List<NewUser> users) {
    Map<String, Object> body = Map.of("users", users, "reject_existing", true);
    return calls.call("POST", "/admin/users", body, Users.class).users();
  }

  /**
   * Creates up to 10,000 access tokens. If {@code expiresIn} is null, the server's default lifetime
   * applies.
   */
  public List<UserToken> createTokens(List<String> userIds, @Nullable Duration expiresIn) {
    Map<String, Object> body =
        expiresIn == null
            ? Map.of("user_ids", userIds)
            : Map.of("user_ids", userIds, "expires_in", expiresIn.toSeconds());
    return calls.call("POST", "/admin/tokens", body, Tokens.class).tokens();
  }

  /**
   * Creates up to 1,000 rooms with 100,000 members in total, and returns their IDs in the same
   * order.
   */
  public List<String> createRooms(List<NewRoom> rooms) {
    return calls.call("POST", "/admin/rooms", Map.of("rooms", rooms), Rooms.class).rooms().stream()
        .map(RoomId::roomId)
        .toList();
  }

  /**
   * Searches users by any part of a name or email address. {@code limit} is 1 to 200, default 50;
   * {@code cursor} comes from the previous page.
   */
  public PersonPage people(
      @Nullable String query, @Nullable Integer limit, @Nullable String cursor) {
    Query path =
        new Query("/admin/users").with("query", query).with("limit", limit).with("cursor", cursor);
    return calls.call("GET", path, null, PersonPage.class);
  }

  /** Updates a user. A deactivated user is signed out of all sessions within a second. */
  public Person changePerson(String userId, PersonChange change) {
    return calls.call("PATCH", "/admin/users/" + Query.encode(userId), change, Person.class);
  }

  /** Creates a password reset link that is valid for a day. */
  public ResetLink resetPassword(String userId) {
    return calls.call(
        "POST", "/admin/users/" + Query.encode(userId) + "/reset", null, ResetLink.class);
  }

  /**
   * Deletes a user's personal data. Their messages remain.
   *
   * @param deleteTexts whether to also delete the content of their messages
   */
  public void removePerson(String userId, boolean deleteTexts) {
    String path = "/admin/users/" + Query.encode(userId);
    calls.call("DELETE", new Query(path).with("messages", deleteTexts ? "delete" : "keep"), null);
  }

  /** Makes these users administrators and returns the user names that do not exist. */
  public List<String> nameAdmins(List<String> usernames) {
    return calls
        .call("POST", "/admin/admins", Map.of("usernames", usernames), Unknown.class)
        .unknown();
  }

  /**
   * Returns the metrics of the operations page as JSON. See {@code getMetrics} in the API
   * reference.
   */
  public String metrics() {
    return calls.callText("GET", "/api/v1/admin/metrics", null);
  }

  /** Returns the storage used by all files. */
  public StoredFiles files() {
    return calls.call("GET", "/admin/files", null, StoredFiles.class);
  }

  public ServerSettings settings() {
    return calls.call("GET", "/admin/settings", null, ServerSettings.class);
  }

  /** Updates the server settings and returns the result. */
  public ServerSettings changeSettings(SettingsChange change) {
    return calls.call("PATCH", "/admin/settings", change, ServerSettings.class);
  }

  /**
   * Returns a page of the audit log. {@code limit} is 1 to 200, default 50; {@code cursor} comes
   * from the previous page.
   */
  public AuditPage audit(@Nullable Integer limit, @Nullable String cursor) {
    Query path = new Query("/admin/audit").with("limit", limit).with("cursor", cursor);
    return calls.call("GET", path, null, AuditPage.class);
  }

  /**
   * Publishes up to 1,000 live events to the watchers of their rooms, in order. Either all are
   * accepted or none.
   */
  public void sendEvents(List<NewEvent> events) {
    calls.call("POST", "/admin/events", Map.of("events", events));
  }

  private record Users(List<User> users) {}

  private record Tokens(List<UserToken> tokens) {}

  private record Unknown(List<String> unknown) {}

  private record Rooms(List<RoomId> rooms) {}

  private record RoomId(String roomId) {}
}
