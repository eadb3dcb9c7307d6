package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Discussion;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The followers of the threads of some messages, with each follower's read position. */
record Followed(Map<Discussion, Map<UserId, Long>> readSeqs) {

  /** Loads the followers with one query, or none if no message is in a thread. */
  static Followed in(Collection<Message> messages, NoticeStore store) {
    Set<Discussion> threads =
        messages.stream()
            .map(Followed::thread)
            .flatMap(Optional::stream)
            .collect(Collectors.toSet());
    return new Followed(threads.isEmpty() ? Map.of() : store.followers(threads));
  }

  private static Optional<Discussion> thread(Message message) {
    return Optional.ofNullable(message.placement().threadSeq())
        .map(seq -> new Discussion(message.roomId(), seq));
  }

  /** Returns true if the message is an unread reply in a thread that the user follows. */
  boolean by(UserId user, Message message) {
    return thread(message)
        .map(thread -> readSeqs.getOrDefault(thread, Map.of()).get(user))
        .filter(readSeq -> readSeq < message.seq())
        .isPresent();
  }
}
