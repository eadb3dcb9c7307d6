package io.kodama.feature.notifications.store;

import io.kodama.model.Message;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The blocks against the authors of some messages. */
public record AuthorBlocks(Set<Block> blocks) {
  public static final AuthorBlocks NONE = new AuthorBlocks(Set.of());
  private static final Sql LIST = Sql.of("list_blocks_of_authors");

  public record Block(UserId user, UserId author) {}

  public static AuthorBlocks load(Collection<Message> messages, Database database) {
    if (messages.isEmpty()) {
      return NONE;
    }
    List<UserId> authors = messages.stream().map(Message::userId).distinct().toList();
    return new AuthorBlocks(
        Set.copyOf(
            database
                .query(LIST)
                .setLongs("authors", authors, UserId::value)
                .all(row -> new Block(new UserId(row.getLong(1)), new UserId(row.getLong(2))))));
  }

  /** Returns whether a user has blocked the author of a message. */
  public boolean hides(Message message, UserId user) {
    return !blocks.isEmpty() && blocks.contains(new Block(user, message.userId()));
  }
}
