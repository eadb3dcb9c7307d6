package io.kodama.feature.integrations.interactions;

import io.kodama.core.api.CoreStores;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore.Bot;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may use a bot outside the bot's rooms: its Home tab, shortcuts and commands. A user
 * may use every active Slack bot that they can see and have not blocked. A guest therefore needs a
 * room in common with it. Thread-safe and blocking.
 */
public record BotAccess(CoreStores stores, BotService bots) {

  private static final Sql FILTER_USABLE = Sql.of("filter_usable");

  public boolean mayUse(UserId user, UserId bot) {
    return !filter(user, List.of(bot), null).isEmpty();
  }

  public List<Bot> listWithShortcuts(UserId user) {
    return listUsable(user, null, bot -> !bot.features().shortcuts().isEmpty());
  }

  /** Returns the bots whose commands a member can run. The room's own bots come first. */
  public List<Bot> listForCommands(Membership member) {
    RoomId room = member.room().roomId();
    return Stream.concat(
            bots.listInRoom(room).stream(),
            listUsable(member.userId(), room, bot -> bot.features().globalCommands()).stream())
        .distinct()
        .toList();
  }

  /** Returns whether a bot and a member can interact in a room, unseen by its other members. */
  public boolean mayInteract(Bot bot, RoomId room, UserId user) {
    boolean leavesItsRooms =
        bot.features().globalCommands()
            || bot.features().homeTab()
            || !bot.features().shortcuts().isEmpty();
    return mayPost(bot, room)
        || (leavesItsRooms && !filter(user, List.of(bot.userId()), room).isEmpty());
  }

  /** Returns whether a bot can post in a room, and so receives the actions of its messages. */
  public boolean mayPost(Bot bot, RoomId room) {
    return isMember(bot.userId(), room)
        || stores.rooms().findOutsider(room, bot.userId()).isPresent();
  }

  public boolean isMember(UserId bot, RoomId room) {
    return stores.rooms().findMembership(room, bot).isPresent();
  }

  private List<Bot> listUsable(UserId user, @Nullable RoomId room, Predicate<Bot> isWanted) {
    List<Bot> wanted = bots.listGlobal().stream().filter(isWanted).toList();
    if (wanted.isEmpty()) {
      return wanted;
    }
    List<UserId> usable = filter(user, wanted.stream().map(Bot::userId).toList(), room);
    return wanted.stream().filter(bot -> usable.contains(bot.userId())).toList();
  }

  /** With a room, also omits the bots that are banned from it. */
  private List<UserId> filter(UserId user, List<UserId> candidates, @Nullable RoomId room) {
    return stores
        .database()
        .query(FILTER_USABLE)
        .set("viewer", user)
        .setLongs("bots", candidates, UserId::value)
        .set("room_id", room == null ? 0L : room.value())
        .all(row -> new UserId(row.getLong(1)));
  }
}
