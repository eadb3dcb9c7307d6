package io.kodama.core.rules;

import static io.kodama.core.rules.Rule.ADMINS_ONLY;
import static io.kodama.core.rules.Rule.ANNOUNCEMENT;
import static io.kodama.core.rules.Rule.ARCHIVED;
import static io.kodama.core.rules.Rule.BANNED;
import static io.kodama.core.rules.Rule.BLOCKED_ROOM;
import static io.kodama.core.rules.Rule.BLOCKED_USER;
import static io.kodama.core.rules.Rule.BLOCKED_WORD;
import static io.kodama.core.rules.Rule.CHANNEL_PINS;
import static io.kodama.core.rules.Rule.COLLEAGUES_ONLY;
import static io.kodama.core.rules.Rule.DIRECT_ROOM;
import static io.kodama.core.rules.Rule.EQUAL_RIGHTS;
import static io.kodama.core.rules.Rule.EVENT_PUBLISHERS;
import static io.kodama.core.rules.Rule.GUEST;
import static io.kodama.core.rules.Rule.MANAGED_ROOM;
import static io.kodama.core.rules.Rule.MANAGED_USER;
import static io.kodama.core.rules.Rule.OWNER_ONLY;
import static io.kodama.core.rules.Rule.OWNER_PROTECTED;
import static io.kodama.core.rules.Rule.SLOW_MODE;
import static io.kodama.core.rules.Rule.TEAM_PERMISSION;

import io.kodama.model.Role;
import io.kodama.model.RoomType;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a {@link RoomAction} is allowed, for every entry point. Pure and non-blocking.
 * docs/reference/room-rules.md shows the rules as a table.
 *
 * <p>The stores enforce only what needs the room's row lock: the state and author of a message, the
 * number of users that a mention addresses, and a ban that races with a join.
 */
public final class RoomPolicy {

  /** No room has {@code members_manage} until every process turns it off for a private channel. */
  public static final GatedFeature MEMBERS_MANAGE =
      new GatedFeature(
          "members_manage",
          Release.V0_6_0,
          "Letting members manage a room",
          "It leaves the setting on when it makes a channel private. New rooms therefore have the setting off, even if the request asks for it.");

  private static final List<Rule> POSTING =
      List.of(ARCHIVED, BLOCKED_ROOM, ANNOUNCEMENT, BLOCKED_WORD, SLOW_MODE);
  private static final List<Rule> REPLYING =
      List.of(ARCHIVED, BLOCKED_ROOM, BLOCKED_WORD, SLOW_MODE);
  private static final List<Rule> MANAGING =
      List.of(DIRECT_ROOM, EQUAL_RIGHTS, MANAGED_ROOM, ADMINS_ONLY);
  private static final List<Rule> OWNING =
      List.of(DIRECT_ROOM, EQUAL_RIGHTS, MANAGED_ROOM, OWNER_ONLY, GUEST);

  private RoomPolicy() {}

  /**
   * Returns the first rule that forbids an action, or null. An allowed action must still wait for
   * {@link #slowMode}.
   */
  public static @Nullable Rule decide(RoomAction action, RoomFacts facts) {
    for (Rule rule : rulesFor(action)) {
      if (forbids(rule, action, facts)) {
        return rule;
      }
    }
    return null;
  }

  public static boolean allows(RoomAction action, RoomFacts facts) {
    return decide(action, facts) == null;
  }

  /** Returns the minimum time between the actor's last post and an action, or zero. */
  public static Duration slowMode(RoomAction action, RoomFacts facts) {
    Duration interval = facts.rules().slowMode();
    return interval.isZero() || postsFreely(facts) || !rulesFor(action).contains(SLOW_MODE)
        ? Duration.ZERO
        : interval;
  }

  static boolean needsUserFacts(RoomAction action, ActingAs actor, boolean membersManage) {
    List<Rule> rules = rulesFor(action);
    return actor == ActingAs.MANAGING_BOT
        || (membersManage && rules.contains(CHANNEL_PINS))
        || rules.contains(MANAGED_USER)
        || rules.contains(ADMINS_ONLY)
        || rules.contains(GUEST)
        || rules.contains(BLOCKED_USER)
        || rules.contains(BANNED);
  }

  static List<Rule> rulesFor(RoomAction action) {
    return switch (action) {
      case RoomAction.Post post -> post.inRoom() ? POSTING : REPLYING;
      case RoomAction.StartCall() -> List.of(ARCHIVED, BLOCKED_ROOM, ANNOUNCEMENT, SLOW_MODE);
      case RoomAction.Edit _, RoomAction.ShowEphemeral _, RoomAction.Upload _, RoomAction.React _ ->
          List.of(ARCHIVED, BLOCKED_ROOM, BLOCKED_WORD);
      case RoomAction.Respond(), RoomAction.Typing(), RoomAction.JoinCall() ->
          List.of(ARCHIVED, BLOCKED_ROOM);
      case RoomAction.PreviewLink _, RoomAction.OverrideSender _ -> List.of(BLOCKED_WORD);
      case RoomAction.Retract() -> List.of(ARCHIVED);
      case RoomAction.Pin(boolean promotes) ->
          promotes
              ? List.of(ARCHIVED, CHANNEL_PINS, BLOCKED_ROOM, ANNOUNCEMENT)
              : List.of(ARCHIVED, CHANNEL_PINS, BLOCKED_ROOM);
      case RoomAction.Unpin() -> List.of(ARCHIVED, CHANNEL_PINS, ANNOUNCEMENT);
      case RoomAction.PublishEvent _ -> List.of(EVENT_PUBLISHERS, ARCHIVED, BLOCKED_ROOM);
      case RoomAction.Watch() -> List.of(BANNED);
      case RoomAction.OpenDirect _ -> List.of(MANAGED_USER, BLOCKED_USER);
      case RoomAction.EditProfile() -> List.of(MANAGED_USER);
      case RoomAction.CreateRoom _ -> List.of(GUEST, TEAM_PERMISSION, BLOCKED_USER, BLOCKED_WORD);
      case RoomAction.Join(boolean asBot) ->
          asBot ? List.of(DIRECT_ROOM, ARCHIVED, BANNED) : List.of(BANNED);
      case RoomAction.Leave() -> List.of(DIRECT_ROOM, MANAGED_ROOM);
      case RoomAction.AddMember _ ->
          List.of(
              DIRECT_ROOM,
              MANAGED_ROOM,
              ADMINS_ONLY,
              GUEST,
              COLLEAGUES_ONLY,
              ARCHIVED,
              BLOCKED_USER,
              BANNED);
      case RoomAction.RemoveMember(Role role) ->
          switch (role) {
            case MEMBER -> MANAGING;
            case ADMIN -> OWNING;
            case OWNER -> List.of(OWNER_PROTECTED);
          };
      case RoomAction.SetDirectSource(boolean on) ->
          on
              ? List.of(DIRECT_ROOM, EQUAL_RIGHTS, MANAGED_ROOM, ADMINS_ONLY, GUEST)
              : List.of(DIRECT_ROOM, GUEST);
      case RoomAction.SetTopic _, RoomAction.Describe _ ->
          List.of(DIRECT_ROOM, MANAGED_ROOM, ADMINS_ONLY, ARCHIVED, BLOCKED_WORD);
      case RoomAction.Configure(), RoomAction.Moderate() ->
          List.of(DIRECT_ROOM, EQUAL_RIGHTS, MANAGED_ROOM, ADMINS_ONLY, ARCHIVED);
      case RoomAction.Invite() ->
          List.of(DIRECT_ROOM, EQUAL_RIGHTS, MANAGED_ROOM, ADMINS_ONLY, GUEST, ARCHIVED);
      case RoomAction.AddWebhook _ ->
          List.of(
              DIRECT_ROOM,
              EQUAL_RIGHTS,
              MANAGED_ROOM,
              ADMINS_ONLY,
              GUEST,
              TEAM_PERMISSION,
              ARCHIVED,
              BLOCKED_WORD);
      case RoomAction.Export() -> List.of(TEAM_PERMISSION);
      case RoomAction.RemoveWebhook() -> List.of(DIRECT_ROOM, MANAGED_ROOM, ADMINS_ONLY);
      case RoomAction.Administer() -> MANAGING;
      case RoomAction.Unarchive() -> List.of(DIRECT_ROOM, MANAGED_ROOM, OWNER_ONLY, GUEST);
      case RoomAction.ChangeRole(),
          RoomAction.SetRetention(),
          RoomAction.Archive(),
          RoomAction.MakePrivate(),
          RoomAction.DeleteRoom() ->
          OWNING;
    };
  }

  private static boolean forbids(Rule rule, RoomAction action, RoomFacts facts) {
    return switch (rule) {
      case DIRECT_ROOM -> facts.type() == RoomType.DIRECT;
      case EQUAL_RIGHTS -> facts.users().equalRights();
      case MANAGED_ROOM -> facts.managed() && !facts.isBackend();
      case MANAGED_USER -> facts.users().managedUser() && !facts.isBackend();
      case ADMINS_ONLY ->
          facts.users().equalRights()
              ? facts.users().bot() || facts.users().guest()
              : !facts.isAdmin()
                  && !botManages(facts)
                  && !(isOpenToMembers(action) && memberManages(facts));
      case OWNER_ONLY ->
          facts.users().equalRights()
              ? facts.users().bot()
              : facts.actor() != ActingAs.OWNER && !facts.isBackend() && !botManages(facts);
      case OWNER_PROTECTED -> true;
      case EVENT_PUBLISHERS ->
          !(action instanceof RoomAction.PublishEvent event && publishes(event, facts));
      case GUEST -> facts.users().guest() && !facts.isBackend();
      case COLLEAGUES_ONLY -> facts.users().addsOutsider() && memberManages(facts);
      case TEAM_PERMISSION ->
          action.permission() != null && !facts.permissions().contains(action.permission());
      case ARCHIVED -> facts.archived();
      case CHANNEL_PINS ->
          facts.actor() == ActingAs.MANAGING_BOT
              ? facts.isAnnouncementRoom()
              : facts.type() == RoomType.CHANNEL && !facts.isAdmin() && !memberManages(facts);
      case BLOCKED_ROOM -> facts.rules().blocked();
      case BLOCKED_USER ->
          (facts.users().blocked() && !facts.isBackend())
              || (facts.users().blocking() && action instanceof RoomAction.OpenDirect);
      case BANNED -> facts.users().banned();
      case ANNOUNCEMENT -> facts.isAnnouncementRoom() && !postsFreely(facts);
      case BLOCKED_WORD ->
          !facts.words().isEmpty() && action.texts().anyMatch(facts.words()::occurIn);
      case SLOW_MODE -> false; // it only delays the action
    };
  }

  private static boolean postsFreely(RoomFacts facts) {
    return facts.isAdmin() || facts.actor() == ActingAs.INCOMING_WEBHOOK;
  }

  private static boolean botManages(RoomFacts facts) {
    return facts.actor() == ActingAs.MANAGING_BOT
        && !facts.isAnnouncementRoom()
        && !facts.users().guest();
  }

  /** Returns whether the actor has no role, but the rights that {@code members_manage} gives. */
  private static boolean memberManages(RoomFacts facts) {
    return facts.membersManage()
        && facts.actor() == ActingAs.USER
        && !facts.managed()
        && !facts.isAnnouncementRoom()
        && !facts.users().guest()
        && !facts.users().bot();
  }

  private static boolean isOpenToMembers(RoomAction action) {
    return action instanceof RoomAction.SetTopic || action instanceof RoomAction.AddMember;
  }

  private static boolean publishes(RoomAction.PublishEvent event, RoomFacts facts) {
    return switch (event.publishers()) {
      case MEMBERS -> true;
      case ADMINS -> facts.isAdmin();
      case BACKEND -> false;
    };
  }
}
