package io.kodama.feature.slack.directory;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.Right;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.feature.integrations.bots.BotGrant;
import io.kodama.feature.rooms.MembershipService;
import io.kodama.feature.slack.api.SlackChannels;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Joins and leaves rooms, and invites and removes users. */
record MembershipMethods(
    SlackChannels channels,
    ConversationStore store,
    BotRooms botRooms,
    MembershipService memberships)
    implements SlackMethods {
  private static final int MAX_INVITED_USERS = 1_000;

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("conversations.join", BotGrant.JOIN_CHANNELS, this::join)
            .audited(Action.MEMBER_ADDED, Action.MEMBER_SOURCE_CHANGED),
        SlackMethod.of("conversations.leave", Right.WRITE, this::leave)
            .audited(Action.MEMBER_REMOVED, Action.MEMBER_ROLE_CHANGED),
        SlackMethod.of("conversations.kick", BotGrant.ROOMS, this::kick)
            .audited(Action.MEMBER_REMOVED),
        SlackMethod.of("conversations.invite", BotGrant.ROOMS, this::invite)
            .audited(Action.MEMBER_ADDED, Action.ROOM_HANDED_OVER));
  }

  private ObjectNode join(SlackRequest request) {
    Conversation before = requireChannel(request, new RoomAction.Join(true));
    if (before.joined()) {
      return before.toResponse(request).put("warning", "already_in_channel");
    }
    memberships.join(before.room().roomId(), request.userId());
    return store.require(request.userId(), before.room().roomId()).toResponse(request);
  }

  private ObjectNode leave(SlackRequest request) {
    Conversation conversation = requireChannel(request, new RoomAction.Leave());
    if (!conversation.joined()) {
      return SlackJson.ok().put("not_in_channel", true);
    }
    memberships.leave(conversation.room().roomId(), request.userId());
    return SlackJson.ok();
  }

  /** Removes an ordinary member. Only the owner can remove a room admin. */
  private ObjectNode kick(SlackRequest request) {
    Room room = channels.requireManaged(request, new RoomAction.RemoveMember(Role.MEMBER));
    UserId user = request.user("user");
    if (user.equals(request.userId())) {
      throw new SlackException("cant_kick_self");
    }
    Role role =
        channels
            .rooms()
            .findMembership(room.roomId(), user)
            .orElseThrow(() -> new SlackException("not_in_channel"))
            .role();
    channels
        .access()
        .guard()
        .require(room, request.userId(), ActingAs.ADMIN, new RoomAction.RemoveMember(role));
    memberships.remove(room.roomId(), user, request.userId());
    return SlackJson.ok();
  }

  private Conversation requireChannel(SlackRequest request, RoomAction action) {
    Room room = channels.requireVisible(request, request.requiredText("channel"));
    channels.authorize(request, room, action);
    return store.require(request.userId(), room.roomId());
  }

  /**
   * An unknown user fails the whole call. A ban or a block fails it after the others were added.
   */
  private ObjectNode invite(SlackRequest request) {
    UserId bot = request.userId();
    Room managed = channels.requireManaged(request, new RoomAction.Invite());
    RoomId room = managed.roomId();
    List<UserProfile> users = botRooms.requireUsers(request, MAX_INVITED_USERS);
    List<UserId> ids = users.stream().map(user -> user.user().userId()).toList();
    if (ids.isEmpty() || ids.contains(bot)) {
      throw new SlackException(ids.isEmpty() ? "no_user" : "cant_invite_self");
    }
    // Adding a member again would demote a room admin.
    Set<UserId> members = Set.copyOf(channels.rooms().filterMembers(room, ids));
    if (members.containsAll(ids)) {
      throw new SlackException("already_in_channel");
    }
    List<String> rejected = new ArrayList<>();
    for (UserProfile user : users) {
      UserId id = user.user().userId();
      if (members.contains(id)) {
        continue;
      }
      if (!channels
          .access()
          .guard()
          .allows(managed, bot, ActingAs.MANAGING_BOT, new RoomAction.AddMember(id))) {
        rejected.add(SlackIds.user(id));
        continue;
      }
      switch (memberships.put(room, id, Role.MEMBER, bot)) {
        case ADDED -> botRooms.offerOwnership(request, room, user);
        case BANNED, UNKNOWN_USER -> rejected.add(SlackIds.user(id));
        case UNCHANGED, ROLE_CHANGED, OWNS_IT -> {}
      }
    }
    if (!rejected.isEmpty()) {
      throw new SlackException(
          "cant_invite",
          "These users are banned from the room or have blocked the bot, and were not added: "
              + String.join(", ", rejected));
    }
    return store.require(bot, room).toResponse(request);
  }
}
