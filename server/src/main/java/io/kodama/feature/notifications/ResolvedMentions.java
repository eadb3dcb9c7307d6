package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Member;
import io.kodama.feature.notifications.store.PendingNotificationStore.MentionName;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.MessageId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The usernames that messages mention. At each position, the longest username of a member applies.
 */
record ResolvedMentions(Map<MessageId, Set<String>> names) {

  /** Resolves the mentions of users and of groups, each with at most one query. */
  static ResolvedMentions in(Collection<Message> messages, PendingNotificationStore store) {
    Map<Message, List<List<String>>> candidates = new HashMap<>();
    Set<MentionName> possible = new HashSet<>();
    for (Message message : messages) {
      List<List<String>> inMessage =
          Mentions.findCandidates(message.ownText()).stream()
              .filter(candidate -> !isGroupMention(message, candidate))
              .map(candidate -> candidate.names().stream().map(Mentions.Name::text).toList())
              .toList();
      if (!inMessage.isEmpty()) {
        candidates.put(message, inMessage);
        inMessage.forEach(names -> names.forEach(name -> possible.add(name(message, name))));
      }
    }
    Map<MentionName, String> known = possible.isEmpty() ? Map.of() : store.findKnownNames(possible);
    Map<MessageId, Set<String>> mentioned = new HashMap<>(store.findGroupRecipients(messages));
    candidates.forEach(
        (message, inMessage) -> {
          for (List<String> names : inMessage) {
            names.stream()
                .flatMap(name -> Stream.ofNullable(known.get(name(message, name))))
                .findFirst()
                .ifPresent(
                    name ->
                        mentioned
                            .computeIfAbsent(message.messageId(), _ -> new HashSet<>())
                            .add(name));
          }
        });
    return new ResolvedMentions(mentioned);
  }

  private static boolean isGroupMention(Message message, Mentions.Candidate candidate) {
    return message.extras().groupMentions().stream()
        .anyMatch(mention -> mention.from() == candidate.from());
  }

  private static MentionName name(Message message, String name) {
    return new MentionName(message.roomId(), message.writer(), name);
  }

  boolean in(Message message, Member member) {
    Set<String> mentioned = names.getOrDefault(message.messageId(), Set.of());
    return mentioned.contains(member.name()) || mentioned.contains(Mentions.ALL);
  }
}
