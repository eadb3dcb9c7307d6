package io.kodama.feature.notifications.push;

import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.core.user.UserVisibility;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.model.summary.MessageSummary;
import io.kodama.platform.i18n.Languages;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The authors and summaries of some messages, with the names that each recipient may see. Not
 * thread-safe.
 */
public final class MessageSummaries {

  /**
   * @param guest null for the recipients who see all users
   */
  private record Key(Message message, @Nullable UserId guest, String language) {}

  private final Map<UserId, String> names = new HashMap<>();
  private final Map<UserId, Map<UserId, String>> namesByGuest = new HashMap<>();
  private final Map<String, Optional<UserId>> usersByName = new HashMap<>();
  private final Map<Key, String> summaries = new HashMap<>();

  private MessageSummaries() {}

  /** Loads the names. Without mentions, this takes one query. */
  public static MessageSummaries load(
      List<Message> messages, Collection<UserId> recipients, UserStore users) {
    MessageSummaries loaded = new MessageSummaries();
    Set<UserId> mentioned = loaded.resolveMentions(messages, users);
    Set<UserId> shown = new HashSet<>(mentioned);
    messages.forEach(message -> shown.add(message.userId()));
    users.findAll(shown).forEach(user -> loaded.names.put(user.userId(), user.displayName()));
    if (!mentioned.isEmpty()) {
      UserVisibility visibility = new UserVisibility(users.database());
      for (UserId guest : visibility.filterGuests(recipients)) {
        loaded.namesByGuest.put(
            guest,
            visibility.findProfiles(guest, mentioned).stream()
                .map(profile -> profile.user())
                .collect(Collectors.toMap(User::userId, User::displayName)));
      }
    }
    return loaded;
  }

  private Set<UserId> resolveMentions(List<Message> messages, UserStore users) {
    Set<UserId> mentioned = new HashSet<>();
    Set<String> usernames = new HashSet<>();
    for (Message message : Set.copyOf(messages)) {
      message.mentions().stream()
          .map(Mention::userId)
          .filter(Objects::nonNull)
          .forEach(mentioned::add);
      usernames.addAll(MessageSummary.usernamesIn(message));
    }
    if (!usernames.isEmpty()) {
      users
          .findByUsernames(usernames)
          .forEach(
              (name, user) -> {
                usersByName.put(name, Optional.of(user.userId()));
                mentioned.add(user.userId());
              });
    }
    return mentioned;
  }

  public String author(Message message) {
    return names.getOrDefault(message.userId(), "?");
  }

  /** Returns the {@link MessageSummary}, which may be empty. */
  public String of(Message message, UserId recipient, String language) {
    return summaries.computeIfAbsent(
        new Key(message, namesByGuest.containsKey(recipient) ? recipient : null, language),
        _ ->
            new MessageSummary(namesByGuest.getOrDefault(recipient, names), usersByName)
                .of(message, Languages.match(language)));
  }
}
