package io.kodama.feature.slack.messages;

import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * A bot, and the users who will see its content.
 *
 * @param room the room that shows the content, if any
 * @param reader the only user who sees it; null for all current and future members of the room
 */
public record SlackAudience(UserId bot, @Nullable RoomId room, @Nullable UserId reader) {
  public static SlackAudience of(Membership bot) {
    return new SlackAudience(bot.userId(), bot.room().roomId(), null);
  }

  /** Returns whether all of these users are members of another room. Blocks. */
  boolean isWithin(RoomId other, RoomStore rooms) {
    if (other.equals(room)) {
      return true;
    }
    if (reader != null) {
      return rooms.findMembership(other, reader).isPresent();
    }
    // Only a direct room cannot gain members.
    return room != null
        && rooms.find(room).filter(found -> found.type() == RoomType.DIRECT).isPresent()
        && rooms.listMembers(room, null, 2).items().stream()
            .allMatch(member -> rooms.findMembership(other, member.userId()).isPresent());
  }
}
