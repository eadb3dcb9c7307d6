package io.kodama.feature.notifications.push;

import io.kodama.core.user.UserStore;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The display names of the authors of some messages and of the users that they mention. */
public record DisplayNames(Map<UserId, String> names) {
  public static DisplayNames load(List<Message> messages, UserStore users) {
    Set<UserId> shown = new HashSet<>();
    for (Message message : messages) {
      shown.add(message.userId());
      message.mentions().stream().map(Mention::userId).filter(Objects::nonNull).forEach(shown::add);
    }
    Map<UserId, String> names = new HashMap<>();
    users.findAll(shown).forEach(user -> names.put(user.userId(), user.displayName()));
    return new DisplayNames(names);
  }

  public String author(Message message) {
    return names.getOrDefault(message.userId(), "?");
  }

  /** Returns the content with mentions as the room shows them. */
  public String content(Message message) {
    String content = message.content();
    int length = content.codePointCount(0, content.length());
    StringBuilder shown = new StringBuilder(content);
    for (Mention mention : message.mentions().reversed()) {
      String name = mention.userId() == null ? null : names.get(mention.userId());
      if (name != null && mention.to() <= length) {
        int from = content.offsetByCodePoints(0, mention.from());
        shown.replace(from, content.offsetByCodePoints(0, mention.to()), "@" + name);
      }
    }
    return shown.toString();
  }
}
