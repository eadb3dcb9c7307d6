package io.kodama.core.gateway;

import io.kodama.core.store.ChangeStore.OwnReaction;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Per-user variants of a message frame, for users who reacted to one of its messages. A variant
 * marks that user's own reactions and is encoded lazily, for the user's first connection.
 * Thread-safe.
 */
final class OwnFrames {

  /** No variants: all users receive the same frame. */
  static final OwnFrames NONE = new OwnFrames(List.of(), List.of(), _ -> new byte[0]);

  private final List<Message> messages;
  private final Map<UserId, List<OwnReaction>> own;
  private final Function<List<Message>, byte[]> encoding;
  private final Map<UserId, byte[]> encoded = new ConcurrentHashMap<>(0);

  /**
   * @param own may include reactions to other messages
   */
  OwnFrames(
      List<Message> messages, List<OwnReaction> own, Function<List<Message>, byte[]> encoding) {
    this.messages = messages;
    this.encoding = encoding;
    Set<Long> seqs = messages.stream().map(Message::seq).collect(Collectors.toSet());
    this.own =
        own.stream()
            .filter(reaction -> seqs.contains(reaction.seq()))
            .collect(Collectors.groupingBy(OwnReaction::userId));
  }

  boolean isEmpty() {
    return own.isEmpty();
  }

  /**
   * @param others the frame for users without a variant
   */
  byte[] of(UserId user, byte[] others) {
    List<OwnReaction> theirs = own.get(user);
    return theirs == null
        ? others
        : encoded.computeIfAbsent(
            user, _ -> encoding.apply(messages.stream().map(m -> seen(m, theirs)).toList()));
  }

  private static Message seen(Message message, List<OwnReaction> own) {
    List<OwnReaction> here = own.stream().filter(o -> o.seq() == message.seq()).toList();
    return here.isEmpty()
        ? message
        : message.withReactions(
            message.revision().reactions().stream().map(r -> seen(r, here)).toList());
  }

  private static Reaction seen(Reaction reaction, List<OwnReaction> own) {
    return own.stream()
        .filter(o -> o.reaction().equals(reaction.reaction()))
        .findFirst()
        .map(o -> reaction.withMine(o.on()))
        .orElse(reaction);
  }
}
