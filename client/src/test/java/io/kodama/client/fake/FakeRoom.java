package io.kodama.client.fake;

import io.kodama.client.frame.Changes;
import io.kodama.client.frame.Message;
import io.kodama.client.frame.Post;
import io.kodama.client.frame.PostPage;
import io.kodama.client.frame.Reaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The current messages of one room, as seen by {@link FakeServer#ME}. Guarded by the server's lock.
 */
final class FakeRoom {

  private static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

  private final String roomId;
  private final List<Post> log = new ArrayList<>();

  /** The users who reacted, by message and reaction, oldest first. */
  private final Map<Long, Map<String, List<String>>> reactors = new LinkedHashMap<>();

  /** The revision at which the user's own reactions last changed, by message. */
  private final Map<Long, Long> ownRevs = new HashMap<>();

  private long rev;

  FakeRoom(String roomId) {
    this.roomId = roomId;
  }

  List<Post> log() {
    return log;
  }

  long rev() {
    return rev;
  }

  /** Appends a message, or returns null if it is a duplicate. */
  @Nullable Post add(String userId, String clientId, String content, String type) {
    if (log.stream()
        .map(Post::message)
        .anyMatch(m -> m.userId().equals(userId) && m.clientId().equals(clientId))) {
      return null;
    }
    long seq = log.size() + 1L;
    Post post =
        Post.of(
                new Message(
                    roomId, seq, Long.toString(1000 + seq), userId, clientId, content, type, TIME))
            .build();
    log.add(post);
    return post;
  }

  /** Simulates restoring a backup taken at this position. */
  void restore(int lastSeq, long lastRev) {
    log.subList(lastSeq, log.size()).clear();
    log.replaceAll(post -> post.rev() <= lastRev ? post : Post.of(post.message()).build());
    rev = Math.min(rev, lastRev);
  }

  Post get(long seq) {
    return log.get((int) seq - 1);
  }

  void edit(long seq, String content) {
    change(
        seq,
        post ->
            post.isDeleted()
                ? post
                : post.toBuilder()
                    .message(withContent(post.message(), content, post.message().messageType()))
                    .editedAt(TIME)
                    .build());
  }

  void delete(long seq) {
    reactors.remove(seq);
    change(
        seq,
        post ->
            post.isDeleted()
                ? post
                : Post.of(withContent(post.message(), Post.DELETED_CONTENT, Post.DELETED_TYPE))
                    .rev(post.rev())
                    .build());
  }

  void pin(long seq, boolean on) {
    change(seq, post -> post.toBuilder().pinnedAt(on ? TIME : null).build());
  }

  void react(long seq, String userId, String reaction, boolean on) {
    if (get(seq).isDeleted()) {
      return;
    }
    Map<String, List<String>> all = reactors.computeIfAbsent(seq, s -> new LinkedHashMap<>());
    List<String> users = all.computeIfAbsent(reaction, r -> new ArrayList<>());
    if (on && !users.contains(userId)) {
      users.add(userId);
    } else if (!on) {
      users.remove(userId);
    }
    if (users.isEmpty()) {
      all.remove(reaction);
    }
    change(
        seq,
        post ->
            post.toBuilder()
                .reactions(
                    all.entrySet().stream().map(e -> reaction(e.getKey(), e.getValue())).toList())
                .build());
    if (userId.equals(FakeServer.ME)) {
      ownRevs.put(seq, rev);
    }
  }

  private static Reaction reaction(String name, List<String> users) {
    return new Reaction(
        name,
        users.size(),
        users.reversed().stream().limit(3).toList(),
        users.contains(FakeServer.ME));
  }

  /** Applies a change. A change without effect gets no new {@code rev}. */
  private void change(long seq, UnaryOperator<Post> update) {
    Post before = get(seq);
    Post after = update.apply(before);
    if (!after.equals(before)) {
      log.set((int) seq - 1, after.toBuilder().rev(++rev).build());
    }
  }

  private static Message withContent(Message message, String content, String type) {
    return new Message(
        message.roomId(),
        message.seq(),
        message.messageId(),
        message.userId(),
        message.clientId(),
        content,
        type,
        message.timestamp());
  }

  Changes changes(long afterRev, long minSeq, int limit) {
    List<Post> changed =
        log.stream()
            .filter(post -> post.rev() > afterRev && post.seq() >= minSeq)
            .sorted(Comparator.comparingLong(Post::rev))
            .toList();
    boolean hasMore = changed.size() > limit;
    List<Post> page = hasMore ? changed.subList(0, limit) : changed;
    return new Changes(roomId, afterRev, hasMore ? page.getLast().rev() : rev, page, hasMore);
  }

  /** Returns the changes to push. They mark the user's own reactions only where those changed. */
  Changes pushedChanges(long afterRev) {
    Changes all = changes(afterRev, 0, Integer.MAX_VALUE);
    List<Post> posts =
        all.posts().stream()
            .map(
                post ->
                    ownRevs.getOrDefault(post.seq(), 0L) > afterRev
                        ? post
                        : withoutOwnReactionFlags(post))
            .toList();
    return new Changes(roomId, afterRev, all.rev(), posts, false);
  }

  private static Post withoutOwnReactionFlags(Post post) {
    return post.toBuilder()
        .reactions(
            post.reactions().stream()
                .map(one -> new Reaction(one.reaction(), one.count(), one.userIds(), null))
                .toList())
        .build();
  }

  PostPage after(long seq, int limit) {
    int from = (int) Math.min(log.size(), seq);
    int to = Math.min(log.size(), from + limit);
    return new PostPage(log.subList(from, to), rev, to < log.size(), from > 0, to < log.size());
  }

  PostPage before(long seq, int limit) {
    int to = (int) Math.min(log.size(), seq - 1);
    int from = Math.max(0, to - limit);
    return new PostPage(log.subList(from, to), rev, from > 0, from > 0, to < log.size());
  }
}
