package io.kodama.releases;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.releases.Calls.Answer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A team that uses every feature through the HTTP API, to produce the archive of a release. Add
 * each new kind of data here or to {@link ContentScene}, {@link AccountScene} or {@link
 * IntegrationScene}, so that the next release records it.
 */
final class Scene {

  private static final List<String> LINES =
      List.of(
          "Good morning!",
          "おはようございます。今日の花見は何時からですか？",
          "🌸 12時に上野公園で👨‍👩‍👧‍👦",
          "İstanbul'dan selamlar, ẞ, ﬁ, Ω ≠ Ω",
          "مرحبا بالجميع، שלום",
          "tabs\there, \"quotes\", back\\slash, C:\\new\\table",
          "two\nlines\r\nand a third",
          "か\u3099 and e\u0301, two characters each; が and é, one each",
          "\\. \\N and a line of\n\\.\nits own",
          "𠮷野家で𩸽を食べた",
          "zero\u200bwidth, no\u00a0break",
          "x".repeat(400));

  private final Calls calls;
  private final Map<String, Person> people = new LinkedHashMap<>();
  private final Map<String, String> ids = new LinkedHashMap<>();
  private final List<String> rooms = new ArrayList<>();
  private final Map<String, String> kept = new TreeMap<>();
  private final Map<String, List<String>> views = new LinkedHashMap<>();

  Scene(Calls calls) {
    this.calls = calls;
  }

  List<Person> people() {
    return List.copyOf(people.values());
  }

  List<String> rooms() {
    return List.copyOf(rooms);
  }

  void addRoom(String room) {
    rooms.add(room);
  }

  Calls calls() {
    return calls;
  }

  String id(String username) {
    return Objects.requireNonNull(ids.get(username));
  }

  String token(String username) {
    return person(username).accessToken();
  }

  /** Stores a credential or ID in the archive. */
  void keep(String name, String value) {
    kept.put(name, value);
  }

  String kept(String name) {
    return Objects.requireNonNull(kept.get(name));
  }

  Map<String, String> kept() {
    return kept;
  }

  /** Adds paths whose responses to this user are recorded at the end of the scenario. */
  void view(String username, String... paths) {
    views(username).addAll(List.of(paths));
  }

  List<String> views(String username) {
    return views.computeIfAbsent(username, _ -> new ArrayList<>());
  }

  /** Registers the users. The first becomes the administrator. */
  void signUp() {
    signUp("sakura", "correct horse battery", "さくら 🌸");
    signUp("Ren.Ito", "über den Wölkchen", "Ren Itō"); // Precomposed characters.
    signUp(
        "hana", "u\u0308ber den Wo\u0308lkchen", "花"); // Decomposed characters, as typed on a Mac.
    signUp("健太", "か\u3099んばれ健太くん", "健太");
    signUp("ken", "staple in the rain", "ken");
    changePassword(person("ken"));
    String token = login("ken", person("ken").password(), "borrowed").text("refresh_token");
    call("ken", "POST", "/auth/logout", Map.of("refresh_token", token));
    refresh(person("hana"));
    call("sakura", "PATCH", "/users/me", Map.of("display_name", "桜 Sakura"));
  }

  private void signUp(String username, String password, String displayName) {
    String device = "phone-" + people.size();
    Map<String, ?> body =
        Map.of(
            "username",
            username,
            "password",
            password,
            "display_name",
            displayName,
            "device_id",
            device);
    signedIn(username, password, device, calls.call("POST", "/auth/register", null, body));
  }

  private void changePassword(Person ken) {
    String next = "rain on the staple";
    call("ken", "PUT", "/auth/password", Map.of("password", ken.password(), "new_password", next));
    signedIn("ken", next, ken.device(), login("ken", next, ken.device()));
  }

  private void refresh(Person hana) {
    Map<String, ?> body = Map.of("refresh_token", hana.refreshToken());
    Answer session = calls.call("POST", "/auth/refresh", null, body);
    signedIn("hana", hana.password(), hana.device(), session);
  }

  private Answer login(String username, String password, String device) {
    return calls.call(
        "POST",
        "/auth/login",
        null,
        Map.of("username", username, "password", password, "device_id", device));
  }

  private void signedIn(String username, String password, String device, Answer session) {
    Person person =
        new Person(
            username,
            password,
            device,
            session.text("access_token"),
            session.text("refresh_token"));
    people.put(username, person);
    ids.put(username, session.granted().at("/user/user_id").textValue());
  }

  Person person(String username) {
    return Objects.requireNonNull(people.get(username));
  }

  /** Creates rooms of every type, with messages, read markers, roles and former members. */
  void talk() {
    room("sakura", "direct", null, "Ren.Ito");
    room("ken", "direct", null, "sakura"); // This room stays empty.
    String hanami = room("sakura", "group", "花見 Hanami 🌸", "Ren.Ito", "hana", "健太", "ken");
    room("hana", "group", null, "健太");
    String general = room("sakura", "channel", "general");
    String old = room("ken", "channel", "old news");
    for (String name : List.of("Ren.Ito", "hana", "ken")) {
      call(name, "POST", "/rooms/" + general + "/join", null);
    }
    for (int i = 0; i < LINES.size(); i++) {
      say(List.of("sakura", "Ren.Ito", "hana").get(i % 3), hanami, LINES.get(i), "text");
    }
    say("ken", hanami, "{\"question\":\"弁当？\",\"options\":[1,2]}", "poll");
    say("sakura", rooms.getFirst(), "just the two of us", "text");
    say("Ren.Ito", rooms.getFirst(), "はい", "text");
    say("hana", rooms.get(3), "a room without a name", "text");
    say("ken", general, "I am leaving", "text");
    say("ken", old, "soon gone", "text");
    call("Ren.Ito", "POST", "/rooms/" + hanami + "/read", Map.of("seq", 5));
    call("健太", "POST", "/rooms/" + hanami + "/read", Map.of("seq", LINES.size()));
    call(
        "sakura",
        "PUT",
        "/rooms/" + hanami + "/members/" + ids.get("hana"),
        Map.of("role", "admin"));
    call("sakura", "PATCH", "/rooms/" + general, Map.of("name", "General 総合"));
    call("ken", "POST", "/rooms/" + general + "/leave", null);
    call("sakura", "DELETE", "/rooms/" + hanami + "/members/" + ids.get("ken"), null);
  }

  String room(String owner, String type, @Nullable String name, String... others) {
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("room_type", type);
    body.put("name", name);
    body.put("member_ids", List.of(others).stream().map(ids::get).toList());
    String room = call(owner, "POST", "/rooms", body).text("room_id");
    rooms.add(room);
    return room;
  }

  private void say(String username, String room, String content, String type) {
    UUID clientId = UUID.nameUUIDFromBytes((room + content).getBytes(StandardCharsets.UTF_8));
    call(
        username,
        "POST",
        "/rooms/" + room + "/messages",
        Map.of("client_id", clientId, "content", content, "message_type", type));
  }

  /** Sends a message and returns its path. */
  String post(String username, String room, Map<String, ?> fields) {
    Map<String, Object> body = new LinkedHashMap<>(fields);
    body.put("client_id", UUID.randomUUID());
    String path = "/rooms/" + room;
    call(username, "POST", path + "/messages", body);
    return path + "/messages/" + get(username, path).granted().get("last_seq");
  }

  static long seq(String messagePath) {
    return Long.parseLong(messagePath.substring(messagePath.lastIndexOf('/') + 1));
  }

  /** Sets sync cursors, notification settings and push subscriptions. */
  void settle() {
    String hanami = rooms.get(2);
    call(
        "Ren.Ito",
        "PUT",
        "/sync",
        Map.of("device_id", "phone-1", "cursors", Map.of(hanami, 7, rooms.getFirst(), 1)));
    call(
        "sakura",
        "PUT",
        "/users/me/notifications",
        Map.of(
            "level",
            "mentions",
            "quiet_hours",
            Map.of("from", "22:00", "to", "07:00", "time_zone", "Asia/Tokyo")));
    call(
        "Ren.Ito",
        "PUT",
        "/rooms/" + hanami + "/notifications",
        Map.of("level", "none", "muted_until", "2099-01-01T00:00:00Z"));
    // No further messages are sent to this user's rooms, and the endpoint does not exist.
    call(
        "健太",
        "PUT",
        "/devices/phone-3/push",
        Map.of(
            "kind",
            "webpush",
            "language",
            "ja",
            "subscription",
            Map.of(
                "endpoint",
                "https://push.invalid/kenta",
                "keys",
                Map.of(
                    "p256dh",
                    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
                    "auth",
                    "BTBZMqHH6r4Tts7J_aSIgg"))));
    call("sakura", "PUT", "/devices/phone-0/push", Map.of("kind", "log"));
    post("Ren.Ito", rooms.getFirst(), Map.of("content", "a notification is pending"));
  }

  /**
   * Registers a user on a server that already has users and channels, and posts in each channel.
   */
  void join(String username) {
    signUp(username, "correct horse battery", "Newcomer");
    for (JsonNode channel : call(username, "GET", "/channels", null).granted().get("channels")) {
      String room = channel.get("room_id").textValue();
      call(username, "POST", "/rooms/" + room + "/join", null);
      say(username, room, "Hello, I am new here. はじめまして", "text");
      rooms.add(room);
    }
  }

  /** Deletes a room. Call it last, because the server purges the room's data within seconds. */
  void deleteRoom() {
    call("ken", "DELETE", "/rooms/" + rooms.remove(5), null);
  }

  Answer get(String username, String path) {
    return call(username, "GET", path, null);
  }

  /** Calls a path below {@code /admin} as the administrator. */
  Answer admin(String method, String path, @Nullable Map<String, ?> body) {
    return call("sakura", method, "/admin" + path, body);
  }

  Answer upload(String username, String method, String path, byte[] bytes) {
    Map<String, String> type = Map.of("Content-Type", "application/octet-stream");
    return calls.send(method, path, token(username), bytes, type);
  }

  Answer call(String username, String method, String path, @Nullable Map<String, ?> body) {
    Answer answer = calls.call(method, path, person(username).accessToken(), body);
    answer.granted();
    return answer;
  }
}
