package io.kodama.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.api.KodamaApiClient;
import io.kodama.api.model.RequestKind;
import io.kodama.api.model.RequestList;
import io.kodama.api.operations.MessagesApi;
import io.kodama.api.operations.RoomsApi;
import io.kodama.app.Server;
import io.kodama.app.TestServers;
import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.client.frame.Attachment;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.Reaction;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostRange;
import io.kodama.client.http.PostSearch;
import io.kodama.client.http.Room;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.ReactionText;
import io.kodama.platform.runtime.StartupException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DemoChatIT {

  @AutoClose private static Server seeded;
  private static List<User> users;

  @TempDir private Path folder;

  @BeforeAll
  static void seed(@TempDir Path data) throws Exception {
    seeded = TestServers.start(data);
    users = add(seeded);
  }

  @Test
  void shouldAddDemoDataIdempotently() throws Exception {
    List<Room> first = roomsOf(seeded, "aiko");

    assertThat(add(seeded)).isEqualTo(users);

    assertThat(roomsOf(seeded, "aiko")).isEqualTo(first).hasSize(6);
    assertThat(users)
        .extracting(User::username, User::admin)
        .first()
        .satisfies(aiko -> assertThat(aiko.toList()).containsExactly("aiko", true));
    assertThat(users).filteredOn(User::admin).hasSize(1);
    assertThat(first).allSatisfy(room -> assertThat(room.lastSeq()).isGreaterThanOrEqualTo(5));
    assertThat(first).anySatisfy(room -> assertThat(room.unread()).isBetween(1L, 3L));
  }

  @Test
  void shouldShowThreadsReactionsFilesPinsAndBot(@TempDir Path downloads) throws Exception {
    KodamaApi aiko = signIn(seeded, "aiko");
    String general = roomId(aiko, "general");

    RoomsApi rooms = clientOf("aiko").api(RoomsApi::new);
    assertThat(rooms.getRoom(general, null).getTopic()).startsWith("Team news");
    assertThat(posts(aiko, general)).filteredOn(post -> post.poll() != null).hasSize(1);

    Post root = withFile(aiko, general, "misty-ridges.png");
    assertThat(
            aiko.posts().read(general, PostRange.newest().inThread(root.message().seq())).posts())
        .filteredOn(post -> post.threadSeq() != null)
        .hasSize(5);
    assertThat(root.reactions()).extracting(Reaction::count).containsExactly(3, 2);
    Attachment image = root.files().getFirst();
    assertThat(image.contentType()).isEqualTo("image/png");
    assertThat(image.preview()).isNotEmpty();
    Path png = downloads.resolve("image.png");
    aiko.files().fetch(image.fileId(), png);
    assertThat(ImageIO.read(png.toFile()).getWidth()).isEqualTo(image.width());

    assertThat(aiko.posts().pins(general)).hasSize(1);
    Path csv = downloads.resolve("checklist.csv");
    aiko.files().fetch(aiko.posts().pins(general).getFirst().files().getFirst().fileId(), csv);
    assertThat(csv).content().startsWith("task,owner,status");

    assertThat(posts(aiko, roomId(aiko, "engineering")))
        .anyMatch(post -> post.message().content().contains("```sql\n"));

    String builds = roomId(aiko, "builds");
    String bot = aiko.findUsers(DemoScript.BUILD_BOT, null).getFirst().userId();
    Post oldest = aiko.posts().get(builds, 1);
    assertThat(oldest.message().userId()).isEqualTo(bot);
    assertThat(oldest.message().timestamp())
        .isBefore(root.message().timestamp().minus(Duration.ofDays(28)));
    assertThat(aiko.room(builds).lastSeq()).isGreaterThan(200);

    for (String query : List.of("battery", "等高線", "has:image", "failed from:demo-builds")) {
      await()
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(
              () ->
                  assertThat(aiko.posts().search(PostSearch.of(query)).messages())
                      .as(query)
                      .isNotEmpty());
    }
  }

  @Test
  void shouldShowRequestsNoteAndStandUpInChannelThatMembersManage() throws Exception {
    add(seeded);
    KodamaApi aiko = signIn(seeded, "aiko");
    String release = roomId(aiko, "release");

    RequestList requests = clientOf("aiko").api(MessagesApi::new).listRequests();

    assertThat(requests.getOwed())
        .extracting(message -> message.getRequest().getKind())
        .containsExactly(RequestKind.TASK, RequestKind.APPROVAL, RequestKind.TASK);
    assertThat(requests.getAwaited()).hasSize(1);
    assertThat(aiko.posts().pins(release))
        .singleElement()
        .matches(post -> post.note() != null && post.message().content().contains("- [ ] "));
    assertThat(clientOf("aiko").api(RoomsApi::new).getRoom(release, null).getMembersManage())
        .isTrue();
    assertThat(clientOf("ben").api(MessagesApi::new).listScheduledMessages(50, null).getScheduled())
        .singleElement()
        .matches(series -> series.getRepeat() != null && series.getRoomId().equals(release));
  }

  @Test
  @Order(Integer.MAX_VALUE) // changes the shared demo
  void shouldKeepChangesOfUsersWhenSeedingAgain() throws Exception {
    KodamaApi aiko = signIn(seeded, "aiko");
    String general = roomId(aiko, "general");
    long pinned = withFile(aiko, general, "launch-checklist.csv").message().seq();
    aiko.posts().unpin(general, pinned);
    aiko.posts().unreact(general, pinned, "🚀");
    aiko.posts().edit(general, 1, "Hello", null);
    aiko.posts().delete(general, withFile(aiko, general, "misty-ridges.png").message().seq());
    aiko.archiveRoom(roomId(aiko, "engineering"), true);
    signIn(seeded, "ben").leave(general);
    List<Room> rooms = aiko.rooms(null, null).rooms();
    List<Post> posts = posts(aiko, general);
    var storedFiles = aiko.files().stored();

    add(seeded);

    assertThat(aiko.rooms(null, null).rooms()).isEqualTo(rooms);
    assertThat(posts(aiko, general)).isEqualTo(posts);
    assertThat(aiko.files().stored()).isEqualTo(storedFiles);
  }

  @Test
  void shouldExtendShorterDemoOfEarlierRelease() throws Exception {
    DemoScript current = DemoScript.STUDIO;
    Conversation all = current.conversations().getFirst();
    Conversation released =
        new Conversation(all.type(), all.name(), all.members(), all.lines().subList(0, 13));
    try (Server server = TestServers.start(folder)) {
      server
          .demo()
          .orElseThrow()
          .seed(new DemoScript(current.users(), current.bot(), List.of(released)));
      KodamaApi aiko = signIn(server, "aiko");
      String general = roomId(aiko, "general");
      signIn(server, "mei").leave(general);

      add(server);

      List<Post> posts = posts(aiko, general);
      assertThat(posts)
          .extracting(post -> post.message().content())
          .doesNotHaveDuplicates()
          .hasSize(all.lines().size() - 2);
      assertThat(posts).extracting(post -> post.message().timestamp()).isSorted();
      assertThat(withFile(aiko, general, "misty-ridges.png").replies()).isNotNull();
    }
  }

  @Test
  void shouldKeepScriptInOrderWithCanonicalReactions() {
    for (Conversation conversation : DemoScript.STUDIO.conversations()) {
      assertThat(conversation.lines().reversed()).extracting(Line::minutesAgo).isSorted();
      assertThat(conversation.lines())
          .flatExtracting(Line::reactions)
          .allSatisfy(
              reaction -> assertThat(ReactionText.of(reaction.emoji())).contains(reaction.emoji()));
    }
  }

  @Test
  void shouldNotCreateAdminOnServerInUse() throws Exception {
    try (Server server = TestServers.start(folder)) {
      TestServers.api(server).register("somebody", "correct horse battery", null);

      assertThat(add(server)).noneMatch(User::admin);
    }
  }

  @Test
  void shouldAddNothingWhenUsernameIsTaken() throws Exception {
    try (Server server = TestServers.start(folder)) {
      TestServers.api(server).register("Mei", "correct horse battery", null);

      assertThatThrownBy(() -> add(server))
          .isInstanceOf(StartupException.class)
          .hasMessageContaining("a user named mei");

      KodamaApi mei =
          TestServers.api(server)
              .as(TestServers.api(server).login("mei", "correct horse battery").accessToken());
      assertThat(mei.findUsers("aiko", null)).isEmpty();
    }
  }

  private static List<User> add(Server server) throws Exception {
    return server.demo().orElseThrow().seed(DemoScript.STUDIO);
  }

  private static List<Room> roomsOf(Server server, String username) {
    return signIn(server, username).rooms(null, null).rooms();
  }

  private static KodamaApi signIn(Server server, String username) {
    KodamaApi open = TestServers.api(server);
    return open.as(open.login(username, DemoSeeder.PASSWORD).accessToken());
  }

  private static KodamaApiClient clientOf(String username) {
    KodamaApi open = TestServers.api(seeded);
    return KodamaApiClient.at(open.base())
        .as(open.login(username, DemoSeeder.PASSWORD).accessToken());
  }

  private static String roomId(KodamaApi user, String name) {
    return user.rooms(null, null).rooms().stream()
        .filter(room -> name.equals(room.name()))
        .findFirst()
        .orElseThrow()
        .roomId();
  }

  private static List<Post> posts(KodamaApi user, String room) {
    return user.posts().read(room, PostRange.newest().limit(200)).posts();
  }

  private static Post withFile(KodamaApi user, String room, String name) {
    return posts(user, room).stream()
        .filter(post -> post.files().stream().anyMatch(file -> file.name().equals(name)))
        .findFirst()
        .orElseThrow();
  }
}
