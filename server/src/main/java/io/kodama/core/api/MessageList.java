package io.kodama.core.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.store.ListedMessage;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.Viewer;
import io.kodama.model.Message;
import io.kodama.platform.db.Slice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of messages from several rooms, as seen by one user. */
public record MessageList(
    List<Message> messages,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {

  /** Returns as much of the slice as fits into a response. */
  public static MessageList of(
      Slice<ListedMessage> slice, Viewer reader, MessageChangeStore changes) {
    List<ListedMessage> items = slice.items();
    List<Message> fitting =
        MessagePageLimit.first(
            items.stream().map(ListedMessage::message).toList(), MessagePageLimit.MAX_BYTES);
    return new MessageList(
        changes.withOwnReactions(reader, fitting),
        fitting.size() < items.size()
            ? items.get(fitting.size() - 1).cursor()
            : slice.nextCursor());
  }
}
