package io.kodama.core.gateway.rooms;

import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Per-user variants of a message frame, for users who reacted to one of its messages. A variant
 * marks that user's own reactions and is encoded lazily, for the user's first connection.
 * Thread-safe.
 */
final class PersonalizedFrames {

  /** No variants: all users receive the same frame. */
  static final PersonalizedFrames NONE =
      new PersonalizedFrames(List.of(), List.of(), _ -> new byte[0]);

  private final List<Message> messages;
  private final Map<Long, Message> messagesBySeq;
  private final Map<UserId, List<OwnReaction>> own;
  private final Function<List<Message>, byte[]> encoder;
  private final Map<List<OwnReaction>, byte[]> encoded = new ConcurrentHashMap<>(0);

  /**
   * @param own may include reactions to other messages
   */
  PersonalizedFrames(
      List<Message> messages, List<OwnReaction> own, Function<List<Message>, byte[]> encoder) {
    this.messages = messages;
    this.encoder = encoder;
    this.messagesBySeq = messages.stream().collect(Collectors.toMap(Message::seq, m -> m));
    this.own =
        own.stream()
            .filter(reaction -> messagesBySeq.containsKey(reaction.seq()))
            .collect(Collectors.groupingBy(OwnReaction::userId));
  }

  boolean isEmpty() {
    return own.isEmpty();
  }

  /**
   * A hidden vote leaves no trace in the frame, because the totals that change with it would reveal
   * it.
   *
   * @param sharedFrame the frame for users without a variant
   */
  byte[] forViewer(Viewer viewer, byte[] sharedFrame) {
    List<OwnReaction> all = own.get(viewer.userId());
    if (all == null) {
      return sharedFrame;
    }
    List<OwnReaction> visible =
        all.stream()
            .filter(
                one ->
                    one.isVisibleTo(viewer, Objects.requireNonNull(messagesBySeq.get(one.seq()))))
            .toList();
    return visible.isEmpty()
        ? sharedFrame
        : encoded.computeIfAbsent(
            visible,
            _ -> encoder.apply(messages.stream().map(m -> personalize(m, visible)).toList()));
  }

  private static Message personalize(Message message, List<OwnReaction> own) {
    List<OwnReaction> messageReactions =
        own.stream().filter(o -> o.seq() == message.seq()).toList();
    return messageReactions.isEmpty()
        ? message
        : OwnReaction.markResponses(message, messageReactions)
            .withReactions(
                message.revision().reactions().stream()
                    .map(r -> personalize(r, messageReactions))
                    .toList());
  }

  private static Reaction personalize(Reaction reaction, List<OwnReaction> own) {
    return own.stream()
        .filter(o -> o.reaction().equals(reaction.reaction()))
        .findFirst()
        .map(o -> reaction.withMine(o.on()))
        .orElse(reaction);
  }
}
