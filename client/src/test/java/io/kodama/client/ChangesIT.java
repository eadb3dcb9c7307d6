package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.Behaviour;
import io.kodama.client.fake.FakeConnection;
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
class ChangesIT extends LiveClientFixture {

  /** A listener that stores the current state of each message. */
  private static final class Keeper implements KodamaListener {

    final Map<Long, Post> kept = new ConcurrentSkipListMap<>();
    final List<Change> refused = new CopyOnWriteArrayList<>();

    @Override
    public void onPost(Post post) {
      kept.put(post.seq(), post);
    }

    @Override
    public void onChanges(Changes changes) {
      for (Post state : changes.posts()) {
        kept.compute(state.seq(), (seq, post) -> post == null ? state : post.updated(state));
      }
    }

    @Override
    public void onRestored(String roomId, long lastSeq) {
      kept.clear();
    }

    @Override
    public void onRefused(Change change, ProblemException reason) {
      refused.add(change);
    }
  }

  @TempDir Path folder;

  private final Keeper keeper = new Keeper();

  private KodamaClient.Builder keeping() {
    return builder().listener(keeper).start(Start.FIRST).changes();
  }

  private void awaitTheSameAsAFreshRead(Timeline timeline) {
    await()
        .untilAsserted(
            () -> {
              List<Post> shown = timeline.posts();
              assertThat(shown).isNotEmpty();
              assertThat(unlikeAFreshRead(shown, shown.getFirst().seq())).isEmpty();
              assertThat(unlikeAFreshRead(keeper.kept.values(), 1)).isEmpty();
            });
  }

  /**
   * Returns the missing, extra and outdated messages from {@code firstSeq} on, compared with the
   * server.
   */
  private Set<Post> unlikeAFreshRead(Collection<Post> held, long firstSeq) {
    Set<Post> unlike = new HashSet<>(held);
    for (Post post : server.posts("a")) {
      if (post.seq() >= firstSeq && !unlike.remove(post)) {
        unlike.add(post);
      }
    }
    return unlike;
  }

  @Test
  void shouldHaveWhatWasChangedDuringAnAbsence() {
    server.postUntold("a", 3);
    Timeline timeline = online(keeping()).timeline("a", () -> {});
    awaitTheSameAsAFreshRead(timeline);

    server.edit("a", 1, "live");
    awaitTheSameAsAFreshRead(timeline);
    assertThat(server.requests()).noneMatch(line -> line.contains("/changes"));

    whileDisconnected(
        () -> {
          server.edit("a", 1, "meanwhile");
          server.delete("a", 2);
          server.react("a", 3, "other", "👍", true);
        });
    awaitTheSameAsAFreshRead(timeline);
    assertThat(server.requests()).filteredOn(line -> line.contains("/changes")).hasSize(1);
  }

  @Test
  void shouldGoOnWhereItWasInAnEarlierLife() {
    server.postUntold("a", 3);
    Path cursors = folder.resolve("cursors");
    KodamaClient first = online(keeping().cursors(FileCursors.open(cursors)));
    await().untilAsserted(() -> assertThat(keeper.kept).hasSize(3));
    server.edit("a", 3, "heard");
    await().untilAsserted(() -> assertThat(server.posts("a")).containsAll(keeper.kept.values()));
    first.close();

    server.edit("a", 1, "meanwhile");
    server.post("a", "new");
    Timeline timeline =
        online(keeping().cursors(FileCursors.open(cursors))).timeline("a", () -> {});

    awaitTheSameAsAFreshRead(timeline);
    assertThat(server.requests())
        .filteredOn(line -> line.contains("/changes"))
        .containsExactly("GET /api/v1/rooms/a/changes?after_rev=1&min_seq=1&limit=200 HTTP/1.1");
  }

  @Test
  void shouldAskOnlyForWhatIsKept() {
    server.postUntold("a", 5);
    Timeline timeline = online(builder().changes(room -> 4)).timeline("a", () -> {});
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
  void shouldReadAnewAfterABackupWasRestored() {
    server.postUntold("a", 3);
    Timeline timeline = online(keeping()).timeline("a", () -> {});
    server.edit("a", 1, "lost");
    awaitTheSameAsAFreshRead(timeline);

    server.restore("a", 3, 0);
    server.connection().drop();

    await().untilAsserted(() -> assertThat(timeline.posts()).isEqualTo(server.posts("a")));
    assertThat(timeline.posts().getFirst().rev()).isZero();
  }

  @Test
  void shouldLoadOlderMessages() {
    server.postUntold("a", 250);
    Timeline timeline = online(builder().changes()).timeline("a", () -> {});
    await().untilAsserted(() -> assertThat(timeline.posts()).hasSize(100));

    while (timeline.hasBefore()) {
      timeline.loadBefore();
    }

    assertThat(timeline.posts()).isEqualTo(server.posts("a"));
  }

  // --- outgoing changes

  private List<String> shown(Timeline timeline) {
    return timeline.posts().stream().map(post -> post.message().content()).toList();
  }

  private static Behaviour offline() {
    return new Behaviour() {
      @Override
      public int upgrade(int connection) {
        return 503;
      }

      @Override
      public int http(String requestLine) {
        return 503;
      }
    };
  }

  @Test
  void shouldShowChangesAtOnceAndMakeThemWhenTheConnectionIsBack() {
    KodamaClient client = online(keeping());
    done(client.send("a", "mine"));
    server.post("a", "theirs");
    Timeline timeline = client.timeline("a", () -> {});
    await().untilAsserted(() -> assertThat(timeline.posts()).hasSize(2));
    behave(offline());
    server.connection().drop();

    CompletionStage<Void> edit = client.change(Change.edit(timeline.posts().getFirst(), "better"));
    CompletionStage<Void> again = client.change(Change.edit(timeline.posts().getFirst(), "best"));
    CompletionStage<Void> reaction = client.change(Change.react("a", 2, "👍"));
    CompletionStage<Void> refused = client.change(Change.edit("a", 2, "not mine"));

    assertThat(shown(timeline)).containsExactly("best", "not mine");
    assertThat(timeline.posts().getLast().reactions()).hasSize(1);
    server.react("a", 1, "other", "了解", true);
    assertThat(server.log("a")).extracting(Message::content).containsExactly("mine", "theirs");

    behave(new Behaviour() {});
    done(edit);
    done(again);
    done(reaction);
    assertThat(failure(refused))
        .isInstanceOfSatisfying(
            ProblemException.class, reason -> assertThat(reason.status()).isEqualTo(403));
    assertThat(shown(timeline)).containsExactly("best", "theirs");
    awaitTheSameAsAFreshRead(timeline);
    await()
        .untilAsserted(
            () -> assertThat(keeper.refused).extracting(Change::text).containsExactly("not mine"));
  }

  @Test
  void shouldTellOfAMessageThatWasChangedMeanwhile() {
    KodamaClient client = online(keeping());
    done(client.send("a", "mine"));
    Post before = server.posts("a").getFirst();
    server.edit("a", 1, "from my phone");

    Throwable reason = failure(client.change(Change.edit(before, "better")));

    assertThat(((ProblemException) reason).present()).isEqualTo(server.posts("a").getFirst());
  }

  @Test
  void shouldMakeChangesOfAnEarlierLife() {
    server.postUntold("a", 1);
    Path changes = folder.resolve("changes");
    behave(offline());
    KodamaClient first = connect(builder().changeStore(FileChanges.open(changes)));
    CompletionStage<Void> reaction = first.change(Change.react("a", 1, "了解"));
    first.close();
    assertThat(failure(reaction)).isInstanceOf(ClosedException.class);

    behave(new Behaviour() {});
    online(builder().changeStore(FileChanges.open(changes)));

    await().untilAsserted(() -> assertThat(server.posts("a").getFirst().reactions()).hasSize(1));
  }

  // --- random faults

  @ParameterizedTest
  @ValueSource(longs = {8, 24, 28, 33})
  void shouldHoldWhatAFreshReadGivesWhateverIsLost(long seed) {
    Random dice = new Random(seed);
    server.postUntold("a", 120);
    Faults faults = new Faults(new Random(seed + 1000));
    behave(faults);
    KodamaClient client = online(keeping().random(new Random(seed + 2000)));
    List<CompletionStage<Void>> wanted = new ArrayList<>();
    Timeline timeline = client.timeline("a", () -> {});

    for (int i = 0; i < 200; i++) {
      long seq = 1L + dice.nextInt(server.posts("a").size());
      String reaction = List.of("👍", "了解", "🎉").get(dice.nextInt(3));
      switch (dice.nextInt(20)) {
        case 0 -> server.connection().drop();
        case 1, 2, 3 -> server.post("a", "live " + i);
        case 4, 5, 6 -> server.react("a", seq, "other", reaction, dice.nextBoolean());
        case 7, 8, 9 -> wanted.add(client.change(Change.react("a", seq, reaction)));
        case 10 -> wanted.add(client.change(Change.unreact("a", seq, reaction)));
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
      LockSupport.parkNanos(dice.nextLong(3_000_000));
    }
    faults.stopped = true;
    wanted.forEach(LiveClientFixture::done);
    server.connection().drop();

    awaitTheSameAsAFreshRead(timeline);
  }

  /** Randomly drops or duplicates pushed frames and fails requests. */
  private static final class Faults implements Behaviour {

    private final Random dice;
    private volatile boolean stopped;

    Faults(Random dice) {
      this.dice = dice;
    }

    private synchronized int roll(int sides) {
      return stopped ? sides - 1 : dice.nextInt(sides);
    }

    @Override
    public Push push(FakeConnection connection, Message message) {
      return roll(8) == 0 ? Push.LOSE : Push.PASS;
    }

    @Override
    public Push push(FakeConnection connection, Changes changes) {
      return switch (roll(6)) {
        case 0, 1 -> Push.LOSE;
        case 2 -> Push.TWICE;
        default -> Push.PASS;
      };
    }

    @Override
    public int http(String requestLine) {
      return roll(8) == 0 ? 503 : 0;
    }

    @Override
    public boolean frame(FakeConnection connection, ClientFrame frame) {
      return !(frame instanceof ClientFrame.Sync) || roll(10) != 0 || busy(connection);
    }

    private static boolean busy(FakeConnection connection) {
      connection.error("busy", 5);
      return false;
    }
  }
}
