package io.kodama.client.http;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The calls for administrators, and for an application's own backend that embeds chat. Threading as
 * {@link KodamaApi}.
 */
public final class AdminApi {

  private final HttpCalls calls;

  AdminApi(HttpCalls calls) {
    this.calls = calls;
  }

  /** Up to 10,000, in the same order; one that exists is returned as it is. */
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

  /** Up to 10,000; without {@code expiresIn} the server's own lifetime. */
  public List<UserToken> createTokens(List<String> userIds, @Nullable Duration expiresIn) {
    Map<String, Object> body =
        expiresIn == null
            ? Map.of("user_ids", userIds)
            : Map.of("user_ids", userIds, "expires_in", expiresIn.toSeconds());
    return calls.call("POST", "/admin/tokens", body, Tokens.class).tokens();
  }

  /** The ids of the new rooms, in the same order; up to 1,000 rooms and 100,000 members in all. */
  public List<String> createRooms(List<NewRoom> rooms) {
    return calls.call("POST", "/admin/rooms", Map.of("rooms", rooms), Rooms.class).rooms().stream()
        .map(RoomId::roomId)
        .toList();
  }

  /**
   * People by any part of a name or address; {@code limit} 1..200, default 50; {@code cursor} from
   * the page before.
   */
  public PersonPage people(
      @Nullable String query, @Nullable Integer limit, @Nullable String cursor) {
    Query path =
        new Query("/admin/users").with("query", query).with("limit", limit).with("cursor", cursor);
    return calls.call("GET", path, null, PersonPage.class);
  }

  /** Who is deactivated is signed out everywhere within a second. */
  public Person changePerson(String userId, PersonChange change) {
    return calls.call("PATCH", "/admin/users/" + Query.encode(userId), change, Person.class);
  }

  /** A link with which somebody who forgot their password chooses another; good for a day. */
  public ResetLink resetPassword(String userId) {
    return calls.call(
        "POST", "/admin/users/" + Query.encode(userId) + "/reset", null, ResetLink.class);
  }

  /**
   * Takes a person's data away; their messages stay.
   *
   * @param deleteTexts whether the texts of these messages go too
   */
  public void removePerson(String userId, boolean deleteTexts) {
    String path = "/admin/users/" + Query.encode(userId);
    calls.call("DELETE", new Query(path).with("messages", deleteTexts ? "delete" : "keep"), null);
  }

  /** Makes these users administrators; the answer is who does not exist. */
  public List<String> nameAdmins(List<String> usernames) {
    return calls
        .call("POST", "/admin/admins", Map.of("usernames", usernames), Unknown.class)
        .unknown();
  }

  /**
   * The page of operations in figures, as JSON: see {@code getMetrics} in the API's description.
   */
  public String metrics() {
    return calls.callText("GET", "/api/v1/admin/metrics", null);
  }

  /** How much room all files take. */
  public StoredFiles files() {
    return calls.call("GET", "/admin/files", null, StoredFiles.class);
  }

  public ServerSettings settings() {
    return calls.call("GET", "/admin/settings", null, ServerSettings.class);
  }

  /** Answers what holds then. */
  public ServerSettings changeSettings(SettingsChange change) {
    return calls.call("PATCH", "/admin/settings", change, ServerSettings.class);
  }

  /** {@code limit} 1..200, default 50; {@code cursor} from the page before. */
  public AuditPage audit(@Nullable Integer limit, @Nullable String cursor) {
    Query path = new Query("/admin/audit").with("limit", limit).with("cursor", cursor);
    return calls.call("GET", path, null, AuditPage.class);
  }

  /**
   * Tells live events to everybody who watches their rooms, in this order; up to 1,000, all or
   * none.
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
