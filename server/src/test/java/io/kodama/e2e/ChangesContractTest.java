package io.kodama.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.client.Backoff;
import io.kodama.client.Change;
import io.kodama.client.Cursors;
import io.kodama.client.KodamaClient;
import io.kodama.client.KodamaListener;
import io.kodama.client.Start;
import io.kodama.client.Timeline;
import io.kodama.client.TokenSupplier;
import io.kodama.client.file.FileCursors;
import io.kodama.client.frame.Changes;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import io.kodama.client.http.PostApi;
import io.kodama.client.http.PostRange;
import io.kodama.e2e.Team.Person;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a client that reconnects converges to the result of a fresh read, regardless of what
 * changed while it was offline.
 */
@ExtendWith(Deployments.class)
abstract class ChangesContractTest {

  private static final long SEED = 7;
  private static final int MESSAGES = 40;

  private final Deployment deployment;

  @TempDir Path folder;

  ChangesContractTest(Deployment deployment) {
    this.deployment = deployment;
  }

  /** A listener that keeps the current state of each message. */
  private static final class Keeper implements KodamaListener {

    final Map<Long, Post> kept = new ConcurrentSkipListMap<>();

    @Override
    public void onPost(Post post) {
      kept.put(post.seq(), post);
    }

    @Override
    public void onChanges(Changes changes) {
      for (Post state : changes.posts()) {
        kept.computeIfPresent(state.seq(), (seq, post) -> post.updated(state));
      }
    }
  }

  private KodamaClient connect(Person person, Keeper keeper) {
    Cursors cursors = FileCursors.open(folder.resolve("cursors"));
    return KodamaClient.builder(deployment.api(), TokenSupplier.fixed(person.token()), "laptop")
        .listener(keeper)
        .cursors(cursors)
        .start(Start.FIRST)
        .changes()
        .backoff(new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1)))
        .connect();
  }

  @Test
  void shouldHoldWhatAFreshReadShowsAfterAnAbsence() {
    Team team = Team.of(deployment, 3);
    String room = team.group();
    PostApi reader = team.api(team.person(0)).posts();
    Random dice = new Random(SEED);
    for (int i = 0; i < MESSAGES; i++) {
      Person author = team.person(1 + i % 2);
      team.api(author).send(NewPost.to(room, "message " + i));
    }
    Keeper keeper = new Keeper();
    try (KodamaClient client = connect(team.person(0), keeper)) {
      await().untilAsserted(() -> assertThat(keeper.kept).hasSize(MESSAGES));
      change(team, room, dice, 30); // While connected.
      await().untilAsserted(() -> assertHeld(keeper, reader, room));
      client.change(Change.react(room, 1, "了解")).toCompletableFuture().join();
    }

    change(team, room, dice, 60); // While disconnected.
    team.api(team.person(1)).send(NewPost.to(room, "new"));

    try (KodamaClient client = connect(team.person(0), keeper)) {
      Timeline timeline = client.timeline(room, () -> {});
      await()
          .untilAsserted(
              () -> {
                assertHeld(keeper, reader, room);
                assertThat(timeline.posts()).isEqualTo(fresh(reader, room));
              });
    }
  }

  private static void assertHeld(Keeper keeper, PostApi reader, String room) {
    assertThat(List.copyOf(keeper.kept.values())).isEqualTo(fresh(reader, room));
  }

  private static List<Post> fresh(PostApi reader, String room) {
    return reader.read(room, PostRange.newest().limit(200)).posts();
  }

  /** Has the other two users randomly edit, delete, pin and react. */
  private static void change(Team team, String room, Random dice, int times) {
    for (int i = 0; i < times; i++) {
      int who = 1 + dice.nextInt(2);
      PostApi posts = team.api(team.person(who)).posts();
      long seq = 1L + dice.nextInt(MESSAGES);
      Post post = posts.get(room, seq);
      boolean isOwn = post.message().userId().equals(team.person(who).userId());
      if (post.isDeleted()) {
        continue;
      }
      switch (dice.nextInt(8)) {
        case 0 -> posts.pin(room, seq);
        case 1 -> posts.unreact(room, seq, "👍");
        case 2, 3 -> posts.react(room, seq, "👍");
        default -> {
          if (isOwn && dice.nextInt(5) == 0) {
            posts.delete(room, seq);
          } else if (isOwn) {
            posts.edit(room, seq, "edit " + i, null);
          }
        }
      }
    }
  }
}
