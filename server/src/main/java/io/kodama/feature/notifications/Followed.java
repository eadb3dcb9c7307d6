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

/** Who follows the threads in which messages stand, and up to which answer they have read them. */
record Followed(Map<Discussion, Map<UserId, Long>> readSeqs) {

  /** Asks the store once, or not at all where nothing stands in a thread. */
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

  /** Whether it is an answer that somebody wants to hear of and has not read. */
  boolean by(UserId user, Message message) {
    return thread(message)
        .map(thread -> readSeqs.getOrDefault(thread, Map.of()).get(user))
        .filter(readSeq -> readSeq < message.seq())
        .isPresent();
  }
}
