package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Member;
import io.kodama.feature.notifications.store.NoticeStore.Name;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The usernames that messages mention. At each position, the longest username of a member applies.
 */
record Named(Map<MessageId, Set<String>> names) {

  /** Resolves the mentions with one query, or none if there are no candidates. */
  static Named in(Collection<Message> messages, NoticeStore store) {
    Map<Message, List<List<String>>> places = new HashMap<>();
    Set<Name> possible = new HashSet<>();
    for (Message message : messages) {
      List<List<String>> inMessage =
          Mentions.in(message.content()).stream()
              .map(place -> place.names().stream().map(Mentions.Name::text).toList())
              .toList();
      if (!inMessage.isEmpty()) {
        places.put(message, inMessage);
        inMessage.forEach(names -> names.forEach(name -> possible.add(name(message, name))));
      }
    }
    Set<Name> known = possible.isEmpty() ? Set.of() : store.known(possible);
    Map<MessageId, Set<String>> named = new HashMap<>();
    places.forEach(
        (message, inMessage) -> {
          for (List<String> names : inMessage) {
            names.stream()
                .filter(name -> known.contains(name(message, name)))
                .findFirst()
                .ifPresent(
                    name ->
                        named.computeIfAbsent(message.messageId(), _ -> new HashSet<>()).add(name));
          }
        });
    return new Named(named);
  }

  private static Name name(Message message, String name) {
    return new Name(message.roomId(), message.userId(), name);
  }

  boolean in(Message message, Member member) {
    Set<String> named = names.getOrDefault(message.messageId(), Set.of());
    return named.contains(member.name()) || named.contains(Mentions.ALL);
  }
}
