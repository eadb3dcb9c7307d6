package io.kodama.bench.workday;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The state of a room that all its members share during a run. */
final class LiveRoom {

  final TeamRoom stored;

  /** The path of the room, relative to the API's base. */
  final String path;

  /** The root of the most recent thread. */
  long newestThread;

  /** The users who follow each thread that got a reply in this run. */
  private final Map<Long, Set<Integer>> followers = new HashMap<>();

  /** The posts of this run that a member has received, by {@code seq}. */
  final Map<Long, Post> received = new HashMap<>();

  LiveRoom(TeamRoom stored) {
    this.stored = stored;
    this.path = "/rooms/" + stored.id();
    this.newestThread = TeamRoom.rootSeq(stored.threads() - 1);
  }

  /** Returns the user number of a message's author. */
  int author(long seq) {
    Post post = received.get(seq);
    return post == null ? stored.author(seq) : post.author;
  }

  /** Returns the users who follow a thread, or would after its first reply. */
  Set<Integer> followers(long root) {
    return followers.computeIfAbsent(root, this::initialFollowers);
  }

  private Set<Integer> initialFollowers(long root) {
    Post post = received.get(root);
    return new HashSet<>(post == null ? stored.followers(root) : Set.of(post.author));
  }
}
