package io.kodama.core.gateway;

import static io.kodama.core.gateway.GatewayFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.gateway.rooms.RoomInternals;
import io.kodama.core.gateway.userstate.ProfileLimits;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.Outcome;
import io.kodama.core.store.postgres.PostgresMessageChangeStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Update;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the frames that could reach every client: mentions of many users, profiles and typing. */
@Tag("system")
class WideEventsIT {

  private static final GatewayFixture DATABASE = new GatewayFixture();
  private static final GatewayFixture FIXTURE = DATABASE.polling(GatewayFixture.defaults());
  private static final ProfileStore PROFILES = new ProfileStore(FIXTURE.database);

  private final List<UserId> users = FIXTURE.users(6);
  private final List<HeadClient> clients = new ArrayList<>();
  private RoomId room = FIXTURE.group(users.subList(0, 5));

  @AfterAll
  static void stop() {
    FIXTURE.close();
    DATABASE.close();
  }

  @AfterEach
  void disconnect() {
    clients.forEach(client -> client.socket().close());
  }

  @Test
  void shouldSendOnlyTheOwnAndWatchedProfiles() throws IOException {
    HeadClient legacy = connect(0);
    HeadClient client = connect(1, "profiles");
    client.socket().send(new ClientFrame.WatchPresence(List.of(users.get(2).toString())));
    watch(client, false, 3);
    watch(client, false, 4);

    Stream.of(0, 1, 2, 3, 4, 5).forEach(user -> rename(user, "a" + user, legacy));
    assertThat(names(client)).containsExactly("a1", "a2", "a3", "a4");

    client.socket().send(new ClientFrame.WatchPresence(List.of()));
    watch(client, true, 4);
    Stream.of(2, 3, 4).forEach(user -> rename(user, "b" + user, legacy));
    assertThat(names(client)).containsExactly("a1", "a2", "a3", "a4", "b4");
  }

  @Test
  void shouldSendTheMissedChangeOfANewlyWatchedUser() throws IOException {
    HeadClient legacy = connect(0);
    rename(2, "before the connection", legacy);
    HeadClient client = connect(1, "profiles");
    rename(3, "outdated", legacy);
    rename(3, "by profile", legacy);
    rename(4, "by presence", legacy);
    assertThat(names(client)).isEmpty();

    watch(client, false, 2, 3);
    watch(client, true, 2, 3);
    client.socket().send(new ClientFrame.WatchPresence(List.of(users.get(4).toString())));

    assertThat(names(client)).containsExactly("by profile", "by presence");
  }

  @Test
  void shouldLeaveTooManyMissedChangesToTheClient() throws IOException {
    List<UserId> many = FIXTURE.users(ProfileLimits.MAX_PROFILES_PER_FRAME + 1);
    HeadClient legacy = connect(0);
    HeadClient client = connect(1, "profiles");
    execute(
        "UPDATE users SET display_name = 'bulk' WHERE user_id IN (%s)"
            .formatted(join(many.stream())));
    await().until(() -> names(legacy).stream().filter("bulk"::equals).count() == many.size());

    watch(client, false, many.stream());

    assertThat(client.frames("state").getFirst().get("changed").asText()).isEqualTo("profiles");
    assertThat(names(client)).isEmpty();
  }

  @Test
  void shouldHideOtherUsersFromAGuestWhoWatchesThem() throws IOException {
    execute("UPDATE users SET is_guest = true WHERE user_id = %s".formatted(users.get(1)));
    HeadClient legacy = connect(0);
    HeadClient guest = connect(1, "profiles");
    rename(5, "hidden", legacy);
    watch(guest, false, 2, 5);
    rename(5, "still hidden", legacy);
    rename(2, "visible", guest);

    assertThat(names(guest)).doesNotContain("hidden", "still hidden");
  }

  @Test
  void shouldLimitTheWatchedProfiles() throws IOException {
    HeadClient client = connect(1, "profiles");
    int size = ProfileLimits.MAX_USERS_PER_FRAME;
    watch(client, false, LongStream.rangeClosed(1, size + 1).mapToObj(UserId::new));
    assertThat(client.frames("error")).hasSize(1);
    for (int last = size; last <= ProfileLimits.MAX_USERS; last += size) {
      watch(client, false, LongStream.rangeClosed(last - size + 1, last).mapToObj(UserId::new));
    }
    watch(client, false, Stream.of(new UserId(1)));
    assertThat(client.frames("error")).hasSize(1);
    watch(client, false, Stream.of(new UserId(ProfileLimits.MAX_USERS + 1)));
    assertThat(client.frames("error")).hasSize(2);
  }

  @Test
  void shouldPrecedeAGroupMentionWithEachMembersStatus() throws IOException {
    execute(
        "INSERT INTO user_groups (group_id, name, handle, handle_key, source) VALUES (7, 'Ops', 'ops', 'ops', 'local')");
    execute(
        "INSERT INTO group_members (group_id, user_id) SELECT 7, unnest(ARRAY[%s])"
            .formatted(join(Stream.of(0, 1, 3).map(users::get))));
    execute(
        "INSERT INTO user_blocks (user_id, blocked_id, created_at) VALUES (%s, %s, now())"
            .formatted(users.get(3), users.get(0)));
    List<HeadClient> members = connectAll(4, "mentions");
    HeadClient legacy = connect(4);

    post("@ops", 1);

    assertThat(members.stream().map(WideEventsIT::statuses))
        .containsExactly("none", "unread", "none", "none");
    assertThat(types(members.get(1))).containsSubsequence("people", "mention", "message");
    assertThat(types(legacy)).doesNotContain("mention", "people");
  }

  @Test
  void shouldReportEditsOfAMentionOfAllButNoOtherChanges() throws IOException {
    List<HeadClient> members = connectAll(3, "mentions");
    post("@all", 1);
    change(new Change.React("👍", true));
    assertThat(statuses(members.get(1))).isEmpty();
    assertThat(types(members.get(1))).containsSubsequence("people", "message");
    new MemberStateStore(FIXTURE.database).markMentionsRead(room, users.get(2), List.of(1L));
    FIXTURE.rooms.putMember(room, users.get(5), Role.MEMBER, Instant.now().plusSeconds(1));
    HeadClient joinedLater = connect(5, "mentions");

    change(new Change.Edit("@all, edited", null));
    change(new Change.React("🎉", true));
    change(new Change.Edit("nobody", null));
    change(new Change.Edit("still nobody", null));
    change(new Change.Edit("@all again", null));
    change(new Change.Delete());

    assertThat(members.stream().map(WideEventsIT::statuses))
        .containsExactly("none none none", "unread none unread", "read none unread");
    assertThat(types(joinedLater)).startsWith("people", "mention", "changes");
    assertThat(statuses(joinedLater)).isEqualTo("none none none");
  }

  @Test
  void shouldForwardThreeTypingUsersOnlyInALargeRoom() throws IOException {
    RoomId small = room;
    room =
        FIXTURE.group(
            Stream.concat(users.stream(), FIXTURE.users(RoomInternals.SMALL_ROOM).stream())
                .toList());
    HeadClient viewer = connect(0);

    for (RoomId target : List.of(room, small)) {
      for (UserId user : users.subList(1, 5)) {
        FIXTURE.delivery.publishSignal(new RoomSignal.Typing(target, user, true));
      }
      FIXTURE.delivery.publishSignal(new RoomSignal.Typing(target, users.get(1), false));
      viewer
          .socket()
          .await(frame -> frame instanceof ServerFrame.Typing one && !one.isTyping(), TIMEOUT);
    }

    assertThat(viewer.frames("typing").stream().filter(frame -> frame.get("is_typing").asBoolean()))
        .extracting(frame -> new RoomId(frame.get("room_id").asLong()))
        .containsExactly(room, room, room, small, small, small, small);
  }

  private HeadClient connect(int user, String... features) throws IOException {
    clients.add(HeadClient.connect(FIXTURE, users.get(user), features));
    return clients.getLast();
  }

  private List<HeadClient> connectAll(int count, String feature) throws IOException {
    for (int user = 0; user < count; user++) {
      connect(user, feature, "profiles");
    }
    return List.copyOf(clients);
  }

  private void watch(HeadClient client, boolean replace, Integer... watched) throws IOException {
    watch(client, replace, Stream.of(watched).map(users::get));
  }

  private static void watch(HeadClient client, boolean replace, Stream<UserId> watched)
      throws IOException {
    String ids = join(watched.map(user -> "\"" + user + "\""));
    client
        .socket()
        .sendText(
            "{\"type\":\"watch_profiles\",\"user_ids\":[%s],\"replace\":%s}"
                .formatted(ids, replace));
    client.ping();
  }

  /** Waits until the witness has the change. Then it is queued for all event loops. */
  private void rename(int user, String name, HeadClient witness) {
    PROFILES.update(users.get(user), new Update(name, null, null, null));
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(5))
        .until(() -> names(witness).contains(name));
  }

  private static List<String> names(HeadClient client) throws IOException {
    client.ping();
    return client.frames("people").stream()
        .flatMap(frame -> frame.findValuesAsText("display_name").stream())
        .toList();
  }

  private void post(String content, long seq) {
    FIXTURE.messages.append(
        List.of(new DraftBuilder(room, users.getFirst(), content, Instant.now()).build()));
    FIXTURE.delivery.publishMessages(FIXTURE.messages.readRange(room, seq, seq, 1), Instant.now());
    clients.forEach(client -> client.socket().await(ServerFrame.Live.class, TIMEOUT));
  }

  private void change(Change change) {
    var request =
        new ChangeRequest(room, 1, users.getFirst(), change, false, Instant.EPOCH, Instant.now());
    Outcome outcome =
        new PostgresMessageChangeStore(FIXTURE.database).apply(List.of(request)).getFirst();
    long rev = ((Outcome.Done) outcome).message().revision().rev();
    FIXTURE.delivery.publishSignal(new RoomSignal.MessagesChanged(room, rev));
    clients.forEach(client -> client.next("changes"));
  }

  private static String statuses(HeadClient client) {
    return client.frames("mention").stream()
        .map(frame -> frame.get("status").asText())
        .collect(Collectors.joining(" "));
  }

  private static List<String> types(HeadClient client) {
    return List.of(String.join(" ", client.writes()).split(" "));
  }

  private static String join(Stream<?> values) {
    return values.map(Object::toString).collect(Collectors.joining(","));
  }

  private static void execute(String sql) {
    FIXTURE.database.write(Sql.parse(sql)).update();
  }
}
