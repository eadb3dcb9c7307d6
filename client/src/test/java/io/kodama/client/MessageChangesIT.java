package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.file.FileChanges;
import io.kodama.client.file.FileCursors;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import io.kodama.client.http.ProblemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests receiving and sending message changes. */
class MessageChangesIT extends ClientFixture {

  /** A listener that stores the current state of each message. */
  private static final class StoringListener implements KodamaListener {

    final Map<Long, Post> stored = new ConcurrentSkipListMap<>();
    final List<Change> rejected = new CopyOnWriteArrayList<>();

    @Override
    public void onPost(Post post) {
      stored.put(post.seq(), post);
    }

    @Override
    public void onChanges(Changes changes) {
      for (Post state : changes.posts()) {
        stored.compute(state.seq(), (seq, post) -> post == null ? state : post.updated(state));
      }
    }

    @Override
    public void onRestored(String roomId, long lastSeq) {
      stored.clear();
    }

    @Override
    public void onRefused(Change change, ProblemException reason) {
      rejected.add(change);
    }
  }

  @TempDir Path folder;

  private final StoringListener storingListener = new StoringListener();

  private KodamaClient.Builder storingBuilder() {
    return builder().listener(storingListener).start(Start.FIRST).changes();
  }

  private void awaitInSyncWithServer(Timeline timeline) {
    await()
        .untilAsserted(
            () -> {
              List<Post> shown = timeline.posts();
              assertThat(shown).isNotEmpty();
              assertThat(differencesFromServer(shown, shown.getFirst().seq())).isEmpty();
              assertThat(differencesFromServer(storingListener.stored.values(), 1)).isEmpty();
            });
  }

  /**
   * Returns the missing, extra and outdated messages from {@code firstSeq} on, compared with the
   * server.
   */
  private Set<Post> differencesFromServer(Collection<Post> held, long firstSeq) {
    Set<Post> differences = new HashSet<>(held);
    for (Post post : server.posts("a")) {
      if (post.seq() >= firstSeq && !differences.remove(post)) {
        differences.add(post);
      }
    }
    return differences;
  }

  @Test
  void shouldFetchChangesMissedWhileDisconnected() {
    server.postWithoutPush("a", 3);
    Timeline timeline = connectAndAwaitOnline(storingBuilder()).timeline("a", () -> {});
    awaitInSyncWithServer(timeline);

    server.edit("a", 1, "live");
    awaitInSyncWithServer(timeline);
    assertThat(server.requests()).noneMatch(line -> line.contains("/changes"));

    whileDisconnected(
        () -> {
          server.edit("a", 1, "meanwhile");
          server.delete("a", 2);
          server.react("a", 3, "other", "👍", true);
        });
    awaitInSyncWithServer(timeline);
    assertThat(server.requests()).filteredOn(line -> line.contains("/changes")).hasSize(1);
  }

  @Test
  void shouldResumeChangesFromStoredCursorAfterRestart() {
    server.postWithoutPush("a", 3);
    Path cursors = folder.resolve("cursors");
    KodamaClient first = connectAndAwaitOnline(storingBuilder().cursors(FileCursors.open(cursors)));
    await().untilAsserted(() -> assertThat(storingListener.stored).hasSize(3));
    server.edit("a", 3, "heard");
    await()
        .untilAsserted(
            () -> assertThat(server.posts("a")).containsAll(storingListener.stored.values()));
    first.close();

    server.edit("a", 1, "meanwhile");
    server.post("a", "new");
    Timeline timeline =
        connectAndAwaitOnline(storingBuilder().cursors(FileCursors.open(cursors)))
            .timeline("a", () -> {});

    awaitInSyncWithServer(timeline);
    assertThat(server.requests())
        .filteredOn(line -> line.contains("/changes"))
        .containsExactly("GET /api/v1/rooms/a/changes?after_rev=1&min_seq=1&limit=200 HTTP/1.1");
  }

  @Test
  void shouldFetchChangesOnlyForRetainedMessages() {
    server.postWithoutPush("a", 5);
    Timeline timeline = connectAndAwaitOnline(builder().changes(room -> 4)).timeline("a", () -> {});
    await().untilAsserted(() -> assertThat(timeline.posts()).hasSize(5));
    timeline.close();
    whileDisconnected(
        () -> {
          server.edit("a", 1, "nobody has it");
          server.edit("a", 5, "it is kept");
        });

    await()
        .untilAsserted(
            () ->
                assertThat(server.requests())
                    .contains(
                        "GET /api/v1/rooms/a/changes?after_rev=0&min_seq=4&limit=200 HTTP/1.1"));
  }

  @Test
  void shouldReloadTimelineAfterBackupRestore() {
    server.postWithoutPush("a", 3);
    Timeline timeline = connectAndAwaitOnline(storingBuilder()).timeline("a", () -> {});
    server.edit("a", 1, "lost");
    awaitInSyncWithServer(timeline);

    server.restore("a", 3, 0);
    server.connection().drop();

    await().untilAsserted(() -> assertThat(timeline.posts()).isEqualTo(server.posts("a")));
    assertThat(timeline.posts().getFirst().rev()).isZero();
  }

  @Test
  void shouldLoadOlderMessages() {
    server.postWithoutPush("a", 250);
    Timeline timeline = connectAndAwaitOnline(builder().changes()).timeline("a", () -> {});
    await().untilAsserted(() -> assertThat(timeline.posts()).hasSize(100));

    while (timeline.hasBefore()) {
      timeline.loadBefore();
    }

    assertThat(timeline.posts()).isEqualTo(server.posts("a"));
  }

  // --- outgoing changes

  private List<String> contents(Timeline timeline) {
    return timeline.posts().stream().map(post -> post.message().content()).toList();
  }

  private static FakeServerBehaviour offline() {
    return new FakeServerBehaviour() {
      @Override
      public int onUpgrade(int connection) {
        return 503;
      }

      @Override
      public int onHttpRequest(String requestLine) {
        return 503;
      }
    };
  }

  @Test
  void shouldPreviewChangesOfflineAndSendThemAfterReconnect() {
    KodamaClient client = connectAndAwaitOnline(storingBuilder());
    awaitResult(client.send("a", "mine"));
    server.post("a", "theirs");
    Timeline timeline = client.timeline("a", () -> {});
    await().untilAsserted(() -> assertThat(timeline.posts()).hasSize(2));
    setBehaviour(offline());
    server.connection().drop();

    CompletionStage<Void> edit = client.change(Change.edit(timeline.posts().getFirst(), "better"));
    CompletionStage<Void> again = client.change(Change.edit(timeline.posts().getFirst(), "best"));
    CompletionStage<Void> reaction = client.change(Change.react("a", 2, "👍"));
    CompletionStage<Void> rejected = client.change(Change.edit("a", 2, "not mine"));

    assertThat(contents(timeline)).containsExactly("best", "not mine");
    assertThat(timeline.posts().getLast().reactions()).hasSize(1);
    server.react("a", 1, "other", "了解", true);
    assertThat(server.log("a")).extracting(Message::content).containsExactly("mine", "theirs");

    setBehaviour(new FakeServerBehaviour() {});
    awaitResult(edit);
    awaitResult(again);
    awaitResult(reaction);
    assertThat(awaitFailure(rejected))
        .isInstanceOfSatisfying(
            ProblemException.class, reason -> assertThat(reason.status()).isEqualTo(403));
    assertThat(contents(timeline)).containsExactly("best", "theirs");
    awaitInSyncWithServer(timeline);
    await()
        .untilAsserted(
            () ->
                assertThat(storingListener.rejected)
                    .extracting(Change::text)
                    .containsExactly("not mine"));
  }

  @Test
  void shouldReportEditConflictWithCurrentMessage() {
    KodamaClient client = connectAndAwaitOnline(storingBuilder());
    awaitResult(client.send("a", "mine"));
    Post before = server.posts("a").getFirst();
    server.edit("a", 1, "from my phone");

    Throwable reason = awaitFailure(client.change(Change.edit(before, "better")));

    assertThat(((ProblemException) reason).present()).isEqualTo(server.posts("a").getFirst());
  }

  @Test
  void shouldSendStoredChangesAfterRestart() {
    server.postWithoutPush("a", 1);
    Path changes = folder.resolve("changes");
    setBehaviour(offline());
    KodamaClient first = connect(builder().changeStore(FileChanges.open(changes)));
    CompletionStage<Void> reaction = first.change(Change.react("a", 1, "了解"));
    first.close();
    assertThat(awaitFailure(reaction)).isInstanceOf(ClosedException.class);

    setBehaviour(new FakeServerBehaviour() {});
    connectAndAwaitOnline(builder().changeStore(FileChanges.open(changes)));

    await().untilAsserted(() -> assertThat(server.posts("a").getFirst().reactions()).hasSize(1));
  }

  // --- random faults

  @ParameterizedTest
  @ValueSource(longs = {8, 24, 28, 33})
  void shouldConvergeToServerStateUnderRandomFaults(long seed) {
    Random random = new Random(seed);
    server.postWithoutPush("a", 120);
    Faults faults = new Faults(new Random(seed + 1000));
    setBehaviour(faults);
    KodamaClient client = connectAndAwaitOnline(storingBuilder().random(new Random(seed + 2000)));
    List<CompletionStage<Void>> pending = new ArrayList<>();
    Timeline timeline = client.timeline("a", () -> {});

    for (int i = 0; i < 200; i++) {
      long seq = 1L + random.nextInt(server.posts("a").size());
      String reaction = List.of("👍", "了解", "🎉").get(random.nextInt(3));
      switch (random.nextInt(20)) {
        case 0 -> server.connection().drop();
        case 1, 2, 3 -> server.post("a", "live " + i);
        case 4, 5, 6 -> server.react("a", seq, "other", reaction, random.nextBoolean());
        case 7, 8, 9 -> pending.add(client.change(Change.react("a", seq, reaction)));
        case 10 -> pending.add(client.change(Change.unreact("a", seq, reaction)));
        case 11 -> server.delete("a", seq);
        case 12 -> {
          try {
            timeline.loadBefore();
          } catch (ProblemException e) {
            assertThat(e.status()).isEqualTo(503);
          }
        }
        default -> server.edit("a", seq, "edit " + i);
      }
      LockSupport.parkNanos(random.nextLong(3_000_000));
    }
    faults.stopped = true;
    pending.forEach(ClientFixture::awaitResult);
    server.connection().drop();

    awaitInSyncWithServer(timeline);
  }

  /** Randomly drops or duplicates pushed frames and fails requests. */
  private static final class Faults implements FakeServerBehaviour {

    private final Random random;
    private volatile boolean stopped;

    Faults(Random random) {
      this.random = random;
    }

    private synchronized int roll(int sides) {
      return stopped ? sides - 1 : random.nextInt(sides);
    }

    @Override
    public PushOutcome onPush(FakeConnection connection, Message message) {
      return roll(8) == 0 ? PushOutcome.LOSE : PushOutcome.PASS;
    }

    @Override
    public PushOutcome onPush(FakeConnection connection, Changes changes) {
      return switch (roll(6)) {
        case 0, 1 -> PushOutcome.LOSE;
        case 2 -> PushOutcome.TWICE;
        default -> PushOutcome.PASS;
      };
    }

    @Override
    public int onHttpRequest(String requestLine) {
      return roll(8) == 0 ? 503 : 0;
    }

    @Override
    public boolean onFrame(FakeConnection connection, ClientFrame frame) {
      return !(frame instanceof ClientFrame.Sync) || roll(10) != 0 || busy(connection);
    }

    private static boolean busy(FakeConnection connection) {
      connection.sendError("busy", 5);
      return false;
    }
  }
}
