package io.kodama.bench.workday;

import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.wire.ClientIdCodec;
import io.kodama.client.frame.Message;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that every post is acknowledged, stored once, and received by every member at the same
 * sequence number. Each member reports a room's messages in order and without gaps.
 */
final class PostLedger {

  private static final int MAX_PROBLEMS = 50;
  private static final int PAGE_SIZE = 200;

  private final ClientIdCodec ids;
  private final List<Post> posts = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();
  private final Map<String, Long> refusals = new TreeMap<>();
  private final Map<String, Long> events = new TreeMap<>();
  private long copiesDue;
  private long copiesDelivered;

  PostLedger(ClientIdCodec ids) {
    this.ids = ids;
  }

  ClientIdCodec ids() {
    return ids;
  }

  Post register(LiveRoom room, int author, long threadSeq, Operation operation) {
    Post post = new Post(posts.size(), room, author, threadSeq, operation);
    posts.add(post);
    copiesDue += room.stored.members().size();
    return post;
  }

  /**
   * Records that a member received the next message of a room.
   *
   * @return the post, or null if the message was not sent to this room
   */
  @Nullable Post recordDelivery(LiveRoom room, long seq, long number) {
    Post post = number >= 0 && number < posts.size() ? posts.get((int) number) : null;
    if (post == null || post.room != room) {
      recordProblem(room.path + " has a message at seq " + seq + " that was not sent to it");
      return null;
    }
    if (post.seq == 0 && room.received.putIfAbsent(seq, post) == null) {
      post.seq = seq;
    } else if (post.seq != seq) {
      recordProblem("the members of " + room.path + " disagree about the message at seq " + seq);
    }
    post.deliveries++;
    copiesDelivered++;
    return post;
  }

  void recordProblem(String problem) {
    if (problems.size() < MAX_PROBLEMS) {
      problems.add(problem);
    }
  }

  /** Counts something that the protocol allows and clients handle, such as a repeated frame. */
  void recordEvent(String name) {
    events.merge(name, 1L, Long::sum);
  }

  void recordRefusal(String code) {
    refusals.merge(code, 1L, Long::sum);
  }

  boolean isDrained() {
    return copiesDelivered >= copiesDue;
  }

  /** Compares the posts with each room's history. Call after the clients have stopped. */
  Reconciliation reconcile(KodamaApi api, Team team) {
    for (Post post : posts) {
      int members = post.room.stored.members().size();
      if (!post.acked) {
        recordProblem("post " + post.number + " has no ack");
      } else if (post.deliveries != members) {
        recordProblem(
            "post %d reached %d of %d members".formatted(post.number, post.deliveries, members));
      }
    }
    long stored = 0;
    for (List<Post> sent : posts.stream().collect(Collectors.groupingBy(p -> p.room)).values()) {
      Post first = sent.getFirst();
      KodamaApi member = api.as(team.users().get(first.author).accessToken());
      stored += checkHistory(member, first.room, sent.size());
    }
    long acked = posts.stream().filter(post -> post.acked).count();
    return new Reconciliation(
        posts.size(), acked, stored, copiesDue, copiesDelivered, refusals, events, problems);
  }

  /** Returns the number of messages that the room has stored in this run. */
  private long checkHistory(KodamaApi api, LiveRoom room, int sent) {
    long seq = room.stored.history();
    MessagePage page;
    do {
      page = api.messages(String.valueOf(room.stored.id()), seq, null, PAGE_SIZE);
      for (Message message : page.messages()) {
        Post post = room.received.get(++seq);
        if (message.seq() != seq || post == null || post.number != ids.parse(message.clientId())) {
          recordProblem(room.path + " did not deliver the message that it stored at seq " + seq);
        }
      }
    } while (page.hasMore());
    long stored = seq - room.stored.history();
    if (stored != sent) {
      recordProblem("%s stored %d of %d posts".formatted(room.path, stored, sent));
    }
    return stored;
  }
}
