package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.app.RestorableDatabase.Method;
import io.kodama.client.Backoff;
import io.kodama.client.Change;
import io.kodama.client.ConnectionState;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.Timeline;
import io.kodama.client.TokenSupplier;
import io.kodama.client.file.FileCursors;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import io.kodama.client.http.FoundPost;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.PostRange;
import io.kodama.client.http.PostSearch;
import io.kodama.client.http.ProblemException;
import io.kodama.core.ingest.rabbit.TestBroker;
import io.kodama.local.PostgresServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Restores and restarts the database under running servers, with connected and stopped clients. */
@Tag("system")
@Requires({Program.POSTGRESQL, Program.REDIS, Program.RABBITMQ})
@Order(TestBroker.ORDER)
class RestoreDetectionIT {

  @TempDir private static Path folder;
  private static TestBackingServices services;
  private static RestorableDatabase database;
  private static Server worker;
  private static Server server;
  private static String token;
  private static KodamaApi ann;

  private final String room = createRoom();

  @BeforeAll
  static void start() throws Exception {
    // Under root, PostgreSQL runs as another user.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    services = TestBackingServices.start(folder);
    database = new RestorableDatabase(PostgresServer.temporary(folder.resolve("postgres")));
    database.server().start();
    worker = startServer("worker", "worker");
    server = startServer("front", "gateway,api");
    token = TestServers.api(server).register("ann", SharedServer.PASSWORD, null).accessToken();
    ann = TestServers.api(server).as(token);
  }

  private static Server startServer(String name, String roles) throws Exception {
    Map<String, String> settings = services.settings(name, roles);
    settings.put("db.url", database.server().jdbcUrl());
    settings.put("db.user", database.server().user());
    return Server.start(TestServers.config(folder.resolve("shared"), settings));
  }

  @AfterAll
  static void stop() {
    try (var _ = services;
        var _ = database.server();
        var _ = worker) {
      server.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldDetectARestoreAfterTheRoomsHaveGrownAgain(Method method) throws Exception {
    String edited = createRoom();
    String intact = createRoom();
    database.backUp(method);
    send(room, "lost one", "lost two");
    ann.posts().edit(edited, 1, "lost edit", null);
    String lostId = ann.posts().get(room, 2).message().messageId();
    await().ignoreException(ProblemException.class).until(() -> search("lost").size() == 2);
    new Device("stopped").close();

    try (Device connected = new Device("connected")) {
      database.restore(method);
      send(room, "new one", "new two");
      ann.posts().edit(edited, 1, "new edit", null);
      if (method == Method.DUMP) {
        // No connection breaks, so a job detects the restore. A message before that counts as lost.
        await().until(() -> connected.restored.containsKey(room));
      }
      send(intact, "later");

      assertThat(history(room)).containsExactly("first", "new one", "new two");
      try (Device stopped = new Device("stopped")) {
        for (Device device : List.of(connected, stopped)) {
          device.awaitMessages("new one", "new two");
          assertThat(device.restored).isEqualTo(Map.of(room, 1L, edited, 1L));
        }
      }
      send(room, "new three");
      connected.awaitMessages("new one", "new two", "new three");
      var deletion = connected.client.change(Change.delete(room, 2).ifMessageId(lostId));
      assertThatThrownBy(deletion.toCompletableFuture()::join)
          .hasCauseInstanceOf(ProblemException.class);
    }
    await().untilAsserted(() -> assertThat(search("new")).containsExactlyInAnyOrder(2L, 3L, 4L));
  }

  @Test
  void shouldDetectABackupFromBeforeTheClientsEpoch() throws Exception {
    database.backUp(Method.BASE_BACKUP);
    database.restart();
    send(room, "lost");
    new Device("stopped").close();

    database.restore(Method.BASE_BACKUP);
    send(room, "new one");
    database.restart();
    send(room, "new two");

    try (Device stopped = new Device("stopped")) {
      stopped.awaitMessages("new one", "new two");
      assertThat(stopped.restored).containsEntry(room, 1L);
    }
  }

  @Test
  void shouldReloadNothingAfterAFailoverAndARestartThatLostNothing() throws Exception {
    new Device("stopped").close();
    try (Device connected = new Device("connected")) {
      database.backUp(Method.PROMOTED_STANDBY);
      database.restore(Method.PROMOTED_STANDBY);
      send(room, "second");
      database.server().stop();
      var queued = connected.client.send(NewPost.to(room, "third"));
      database.server().start();
      queued.toCompletableFuture().join();

      connected.awaitMessages("second", "third");
      assertThat(connected.restored).isEmpty();
      assertThat(connected.connects).hasValue(1);
    }
    send(room, "fourth");

    try (Device connected = new Device("connected");
        Device stopped = new Device("stopped")) {
      connected.awaitMessages("fourth");
      stopped.awaitMessages("second", "third", "fourth");
      assertThat(connected.restored).isEmpty();
      assertThat(stopped.restored).isEmpty();
    }
  }

  private static String createRoom() {
    String id = ann.createGroup("Plans", List.of()).roomId();
    send(id, "first");
    return id;
  }

  /** Waits for the database to accept each message, and then for its commit. */
  private static void send(String roomId, String... texts) {
    for (String text : texts) {
      NewPost post = NewPost.to(roomId, text);
      await().ignoreException(ProblemException.class).untilAsserted(() -> ann.send(post));
      await().ignoreException(ProblemException.class).until(() -> history(roomId).contains(text));
    }
  }

  private static List<String> history(String roomId) {
    return contents(ann.posts().read(roomId, PostRange.newest()).posts());
  }

  private static List<String> contents(List<Post> posts) {
    return posts.stream().map(post -> post.message().content()).toList();
  }

  private List<Long> search(String word) {
    return ann.posts().search(PostSearch.of(word)).messages().stream()
        .map(FoundPost::message)
        .filter(post -> post.roomId().equals(room))
        .map(Post::seq)
        .toList();
  }

  /** A client that shows the room, and keeps its cursors in a file. */
  private final class Device implements KodamaListener, AutoCloseable {
    final Map<String, Long> restored = new ConcurrentHashMap<>();
    final List<Post> received = new CopyOnWriteArrayList<>();
    final AtomicInteger connects = new AtomicInteger();
    final KodamaClient client;
    final Timeline timeline;

    Device(String name) {
      client =
          KodamaClient.builder(URI.create(server.url()), TokenSupplier.fixed(token), name)
              .cursors(FileCursors.open(folder.resolve(name + room)))
              .backoff(new Backoff(Duration.ofMillis(20), Duration.ofMillis(200)))
              .changes()
              .listener(this)
              .connect();
      timeline = client.timeline(room, () -> {});
      await().until(() -> !timeline.posts().isEmpty());
    }

    void awaitMessages(String... texts) {
      await()
          .ignoreException(ProblemException.class)
          .untilAsserted(
              () -> {
                assertThat(contents(received)).containsExactly(texts);
                assertThat(contents(timeline.posts())).isEqualTo(history(room));
              });
    }

    @Override
    public void onPost(Post post) {
      if (post.roomId().equals(room)) {
        received.add(post);
      }
    }

    @Override
    public void onRestored(String roomId, long lastSeq) {
      restored.put(roomId, lastSeq);
    }

    @Override
    public void onState(ConnectionState state) {
      if (state instanceof ConnectionState.Online) {
        connects.incrementAndGet();
      }
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
