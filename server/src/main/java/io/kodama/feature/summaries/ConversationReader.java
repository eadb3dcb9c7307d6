package io.kodama.feature.summaries;

import io.kodama.core.rest.ApiException;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessageSelection;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.Viewer;
import io.kodama.core.user.UserVisibility;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.model.summary.MessageSummary;
import io.kodama.platform.i18n.Languages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the current text of the messages to summarize, as their reader sees it. Blocks. */
record ConversationReader(MessageStore messages, UserVisibility visibility) {

  static final int MAX_MESSAGES = 2_000;
  static final int MAX_CHARACTERS = 400_000;

  private static final int PAGE_SIZE = 200;

  /**
   * @param entries one for each message that has text, oldest first
   * @param truncated whether older messages of the range were omitted because of a limit
   */
  record Conversation(List<Entry> entries, boolean truncated) {}

  /** Reads the room's timeline, which lacks the replies that appear only in their thread. */
  Conversation readRoom(Membership member, Viewer viewer, long afterSeq, long upToSeq) {
    List<Message> found = new ArrayList<>();
    boolean truncated = readBack(member, new MessageSelection.InRoom(), afterSeq, upToSeq, found);
    return new Conversation(toEntries(viewer, found.reversed()), truncated);
  }

  /** Reads a thread's root message, unless it has expired, and its replies. */
  Conversation readThread(Membership member, Viewer viewer, long rootSeq, long upToSeq) {
    if (rootSeq == 0 || rootSeq > member.head().seq()) {
      throw ApiException.notFound("message");
    }
    List<Message> root = new ArrayList<>();
    readBack(member, null, rootSeq - 1, Math.min(rootSeq, upToSeq), root);
    if (root.stream().anyMatch(message -> message.placement().threadSeq() != null)) {
      throw ApiException.invalid("thread_seq must be the first message of a thread, not a reply");
    }
    List<Message> found = new ArrayList<>();
    boolean truncated =
        readBack(member, new MessageSelection.InThread(rootSeq), rootSeq, upToSeq, found);
    found.addAll(root);
    return new Conversation(toEntries(viewer, found.reversed()), truncated);
  }

  /** Adds the messages to {@code found}, newest first. Returns true if it stopped at a limit. */
  private boolean readBack(
      Membership member,
      @Nullable MessageSelection selection,
      long afterSeq,
      long upToSeq,
      List<Message> found) {
    long after = Math.max(afterSeq, member.version().expiredSeq());
    long newest = upToSeq;
    long characters = 0;
    while (newest > after) {
      MessagePage page =
          messages.readPage(
              member.room().roomId(),
              selection,
              new PageRange.Before(newest + 1),
              (int) Math.min(PAGE_SIZE, newest - after),
              member.head(),
              MessageFields.CLIENT);
      for (Message message : page.messages().reversed()) {
        if (message.seq() <= after) {
          return false;
        }
        characters += message.content().length() + message.extras().forwardedText().length();
        if (found.size() == MAX_MESSAGES || characters > MAX_CHARACTERS) {
          return true;
        }
        found.add(message);
      }
      newest = page.hasMore() && !page.messages().isEmpty() ? found.getLast().seq() - 1 : after;
    }
    return false;
  }

  private List<Entry> toEntries(Viewer viewer, List<Message> found) {
    List<Message> readable =
        found.stream()
            .filter(message -> !message.isDeleted() && !message.extras().streaming())
            .map(viewer::restrict)
            .toList();
    Map<UserId, String> names = namesIn(viewer, readable);
    MessageSummary texts = new MessageSummary(names, Map.of());
    return readable.stream()
        .map(
            message ->
                Entry.ofMessage(
                    message.seq(),
                    names.getOrDefault(message.userId(), "?"),
                    texts.of(message, Languages.ENGLISH)))
        .filter(entry -> !entry.text().isEmpty())
        .toList();
  }

  /** Returns the display names of the authors and mentioned users that the viewer may see. */
  private Map<UserId, String> namesIn(Viewer viewer, List<Message> readable) {
    Set<UserId> users = new HashSet<>();
    for (Message message : readable) {
      users.add(message.userId());
      message.mentions().stream().map(Mention::userId).filter(Objects::nonNull).forEach(users::add);
    }
    Map<UserId, String> names = new HashMap<>();
    visibility
        .findProfiles(viewer.userId(), users)
        .forEach(profile -> names.put(profile.user().userId(), profile.user().displayName()));
    return names;
  }
}
