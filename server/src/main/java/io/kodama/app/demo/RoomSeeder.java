package io.kodama.app.demo;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.app.demo.DemoScript.DemoUser;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.room.DefaultChannels;
import io.kodama.core.room.RoomListReader;
import io.kodama.core.room.RoomSummary;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Right;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.CreateResult;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.rooms.RoomAdminStore;
import io.kodama.feature.scheduled.MessageScheduler;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.StartupException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Creates the demo's rooms. The bot and the stand-up are created together with their rooms, so a
 * restart does not restore them.
 *
 * @param people the demo users by username, without the bot
 */
record RoomSeeder(
    CoreServices core,
    BotService bots,
    MessageScheduler scheduler,
    DemoUser bot,
    Map<String, UserId> people) {

  private static final int MAX_ROOMS = 500;

  Room findOrCreate(Conversation conversation) throws StartupException {
    RoomStore rooms = core.stores().rooms();
    UserId owner = idOf(conversation.members().getFirst());
    if (conversation.type() == RoomType.DIRECT) {
      UserId peer = idOf(conversation.members().getLast());
      return publishIfNew(
          rooms.getOrCreateDirect(newRoomId(), owner, peer, core.clock().instant()));
    }
    Optional<Room> existing =
        new RoomListReader(core.stores().database())
            .list(owner, "", null, MAX_ROOMS).items().stream()
                .map(RoomSummary::room)
                .filter(
                    room ->
                        room.type() == conversation.type()
                            && Objects.equals(room.name(), conversation.name()))
                .findFirst();
    return existing.isPresent() ? existing.get() : create(conversation, owner);
  }

  /** Returns the demo accounts that are members of the room, including the bot, by username. */
  Map<String, UserId> currentMembers(Room room) {
    Map<String, UserId> members = new HashMap<>(people);
    findBot().ifPresent(id -> members.put(bot.username(), id));
    members
        .values()
        .retainAll(core.stores().rooms().filterMembers(room.roomId(), members.values()));
    return members;
  }

  private Room create(Conversation conversation, UserId owner) throws StartupException {
    List<UserId> members = new ArrayList<>();
    for (String username : conversation.members()) {
      if (username.equals(bot.username())) {
        findBot().or(this::createBot).ifPresent(members::add);
      } else {
        members.add(idOf(username));
      }
    }
    NewRoom room =
        new NewRoom(
            newRoomId(),
            conversation.type(),
            conversation.name(),
            owner,
            members,
            core.clock().instant());
    CreateResult created = core.stores().rooms().create(room);
    RoomAdminStore settings = new RoomAdminStore(core.database());
    settings.setTopic(room.roomId(), conversation.topic());
    settings.setMembersManage(room.roomId(), conversation.type() == RoomType.CHANNEL);
    if (conversation.standUp() != null) {
      scheduler.addOnWorkingDays(
          owner, room.roomId(), conversation.standUp(), "09:30", "Asia/Tokyo");
    }
    DefaultChannels defaults = new DefaultChannels(core.database());
    if ("general".equals(conversation.name()) && defaults.list().isEmpty()) {
      defaults.replace(Set.of(room.roomId()), room.now());
    }
    return publishIfNew(created);
  }

  private Optional<UserId> findBot() {
    return bots.list().stream()
        .filter(found -> found.username().equals(bot.username()))
        .map(BotStore.Bot::userId)
        .findFirst();
  }

  /** Discards the bot's token. Returns empty if a person has the username. */
  private Optional<UserId> createBot() {
    BotStore.Update settings =
        new BotStore.Update(null, null, Set.of(Right.READ, Right.WRITE), List.of());
    return bots.create(bot.username(), bot.displayName(), settings, Actor.OPERATOR)
        .map(created -> created.bot().userId());
  }

  private Room publishIfNew(CreateResult created) throws StartupException {
    return switch (created) {
      case CreateResult.New(Room room, List<UserId> members) -> {
        core.adapters().delivery().publishChange(new RoomChange.MembersAdded(room, members));
        yield room;
      }
      case CreateResult.Existing(Room room) -> room;
      case CreateResult.UnknownUsers(List<UserId> unknown) ->
          throw new IllegalStateException("These demo users no longer exist: " + unknown);
    };
  }

  private RoomId newRoomId() {
    return new RoomId(core.ids().getAsLong());
  }

  private UserId idOf(String username) {
    return Objects.requireNonNull(people.get(username));
  }
}
