package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.ThreadKey;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The followers of the threads of some messages, with each follower's read position. */
record ThreadFollowers(Map<ThreadKey, Map<UserId, Long>> readSeqs) {

  static final ThreadFollowers NONE = new ThreadFollowers(Map.of());

  /** Loads the followers among the given members with one query, or none if no message needs it. */
  static ThreadFollowers load(
      Collection<Message> messages,
      Map<RoomId, Set<UserId>> members,
      PendingNotificationStore store) {
    Set<ThreadKey> threads =
        messages.stream()
            .map(ThreadFollowers::thread)
            .flatMap(Optional::stream)
            .filter(thread -> members.containsKey(thread.roomId()))
            .collect(Collectors.toSet());
    return threads.isEmpty()
        ? NONE
        : new ThreadFollowers(store.findThreadFollowers(threads, members));
  }

  private static Optional<ThreadKey> thread(Message message) {
    return Optional.ofNullable(message.placement().threadSeq())
        .map(seq -> new ThreadKey(message.roomId(), seq));
  }

  /** Returns true if the message is an unread reply in a thread that the user follows. */
  boolean isUnreadFor(UserId user, Message message) {
    return thread(message)
        .map(thread -> readSeqs.getOrDefault(thread, Map.of()).get(user))
        .filter(readSeq -> readSeq < message.seq())
        .isPresent();
  }
}
