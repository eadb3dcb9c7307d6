package io.kodama.core.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.protocol.PageSize;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.Listed;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of messages from several rooms, as seen by one user. */
public record MessageList(
    List<Message> messages,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {

  /** Returns as much of the slice as fits into a response. */
  public static MessageList of(Slice<Listed> slice, UserId reader, ChangeStore changes) {
    List<Listed> items = slice.items();
    List<Message> fitting =
        PageSize.first(items.stream().map(Listed::message).toList(), PageSize.MAX_BYTES);
    return new MessageList(
        changes.seenBy(reader, fitting),
        fitting.size() < items.size()
            ? items.get(fitting.size() - 1).cursor()
            : slice.nextCursor());
  }
}
