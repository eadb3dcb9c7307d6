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
import io.kodama.e2e.TestUsers.TestUser;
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
@ExtendWith(DeploymentResolver.class)
abstract class MessageChangesContractTest {

  private static final long SEED = 7;
  private static final int MESSAGES = 40;

  private final Deployment deployment;

  @TempDir Path folder;

  MessageChangesContractTest(Deployment deployment) {
    this.deployment = deployment;
  }

  /** A listener that keeps the current state of each message. */
  private static final class PostCache implements KodamaListener {

    final Map<Long, Post> postsBySeq = new ConcurrentSkipListMap<>();

    @Override
    public void onPost(Post post) {
      postsBySeq.put(post.seq(), post);
    }

    @Override
    public void onChanges(Changes changes) {
      for (Post state : changes.posts()) {
        postsBySeq.computeIfPresent(state.seq(), (seq, post) -> post.updated(state));
      }
    }
  }

  private KodamaClient connect(TestUser person, PostCache cache) {
    Cursors cursors = FileCursors.open(folder.resolve("cursors"));
    return KodamaClient.builder(deployment.api(), TokenSupplier.fixed(person.token()), "laptop")
        .listener(cache)
        .cursors(cursors)
        .start(Start.FIRST)
        .changes()
        .backoff(new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1)))
        .connect();
  }

  @Test
  void shouldMatchFreshReadAfterReconnect() {
    TestUsers team = TestUsers.of(deployment, 3);
    String room = team.group();
    PostApi reader = team.api(team.user(0)).posts();
    Random random = new Random(SEED);
    for (int i = 0; i < MESSAGES; i++) {
      TestUser author = team.user(1 + i % 2);
      team.api(author).send(NewPost.to(room, "message " + i));
    }
    PostCache cache = new PostCache();
    try (KodamaClient client = connect(team.user(0), cache)) {
      await().untilAsserted(() -> assertThat(cache.postsBySeq).hasSize(MESSAGES));
      change(team, room, random, 30); // While connected.
      await().untilAsserted(() -> assertCacheIsCurrent(cache, reader, room));
      client.change(Change.react(room, 1, "了解")).toCompletableFuture().join();
    }

    change(team, room, random, 60); // While disconnected.
    team.api(team.user(1)).send(NewPost.to(room, "new"));

    try (KodamaClient client = connect(team.user(0), cache)) {
      Timeline timeline = client.timeline(room, () -> {});
      await()
          .untilAsserted(
              () -> {
                assertCacheIsCurrent(cache, reader, room);
                assertThat(timeline.posts()).isEqualTo(fresh(reader, room));
              });
    }
  }

  private static void assertCacheIsCurrent(PostCache cache, PostApi reader, String room) {
    assertThat(List.copyOf(cache.postsBySeq.values())).isEqualTo(fresh(reader, room));
  }

  private static List<Post> fresh(PostApi reader, String room) {
    return reader.read(room, PostRange.newest().limit(200)).posts();
  }

  /** Has the other two users randomly edit, delete, pin and react. */
  private static void change(TestUsers team, String room, Random random, int times) {
    for (int i = 0; i < times; i++) {
      int userIndex = 1 + random.nextInt(2);
      PostApi posts = team.api(team.user(userIndex)).posts();
      long seq = 1L + random.nextInt(MESSAGES);
      Post post = posts.get(room, seq);
      boolean isOwn = post.message().userId().equals(team.user(userIndex).userId());
      if (post.isDeleted()) {
        continue;
      }
      switch (random.nextInt(8)) {
        case 0 -> posts.pin(room, seq);
        case 1 -> posts.unreact(room, seq, "👍");
        case 2, 3 -> posts.react(room, seq, "👍");
        default -> {
          if (isOwn && random.nextInt(5) == 0) {
            posts.delete(room, seq);
          } else if (isOwn) {
            posts.edit(room, seq, "edit " + i, null);
          }
        }
      }
    }
  }
}
