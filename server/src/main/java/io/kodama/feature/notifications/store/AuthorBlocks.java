package io.kodama.feature.notifications.store;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The blocks against the authors of some messages.
 *
 * @param noticeTypes the message types that no block hides
 */
public record AuthorBlocks(Set<Block> blocks, Set<String> noticeTypes) {
  public static final AuthorBlocks NONE = new AuthorBlocks(Set.of(), Set.of());
  private static final Sql LIST = Sql.of("list_blocks_of_authors");

  public record Block(UserId user, UserId author) {}

  public static AuthorBlocks load(Collection<Message> messages, ChatDatabase database) {
    if (messages.isEmpty()) {
      return NONE;
    }
    List<UserId> authors = messages.stream().map(Message::userId).distinct().toList();
    return new AuthorBlocks(
        Set.copyOf(
            database
                .query(LIST)
                .setLongs("authors", authors, UserId::value)
                .all(row -> new Block(new UserId(row.getLong(1)), new UserId(row.getLong(2))))),
        database.noticeTypes());
  }

  /** Returns whether a block hides a message from a user. */
  public boolean hides(Message message, UserId user) {
    return !blocks.isEmpty()
        && !noticeTypes.contains(message.messageType())
        && blocks.contains(new Block(user, message.userId()));
  }
}
