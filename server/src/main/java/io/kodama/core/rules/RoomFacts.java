package io.kodama.core.rules;

import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.store.RoomStore.LiveEventAccess;
import io.kodama.model.PostsFrom;
import io.kodama.model.RoomType;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Everything that {@link RoomPolicy} knows besides the action. {@link SendingRules} creates it.
 *
 * @param type null outside a room, and on the message path, whose rules do not depend on it
 */
public record RoomFacts(
    @Nullable RoomType type,
    boolean archived,
    boolean managed,
    boolean membersManage,
    RoomRules rules,
    ActingAs actor,
    UserFacts users,
    BlockedWords words,
    Set<TeamPermission> permissions) {

  /** Creates the facts of an actor without permissions, in a room that is not managed. */
  RoomFacts(
      @Nullable RoomType type,
      boolean archived,
      RoomRules rules,
      ActingAs actor,
      UserFacts users,
      BlockedWords words) {
    this(type, archived, false, false, rules, actor, users, words, Set.of());
  }

  /**
   * The facts that need a query. No rule of a message depends on them.
   *
   * @param guest whether the actor is a guest
   * @param blocked whether an {@linkplain RoomAction#addedUsers added user} has blocked the actor
   * @param blocking whether the actor has blocked an added user
   * @param banned whether an added user, or else the actor, is banned from the room
   * @param bot whether the actor is a bot
   * @param equalRights whether the room began as a group message, and so has no owner
   * @param managedUser whether the actor is a managed user
   * @param addsOutsider whether an added user is a guest, a bot or a managed user
   */
  record UserFacts(
      boolean guest,
      boolean blocked,
      boolean blocking,
      boolean banned,
      boolean bot,
      boolean equalRights,
      boolean managedUser,
      boolean addsOutsider) {
    static final UserFacts NONE =
        new UserFacts(false, false, false, false, false, false, false, false);
  }

  /** Returns the facts for publishing or watching live events. */
  public static RoomFacts of(LiveEventAccess access) {
    boolean isMember = access.role() != null;
    return new RoomFacts(
        access.type(),
        access.archived(),
        new RoomRules(isMember && access.denied(), Duration.ZERO, PostsFrom.MEMBERS, Set.of()),
        ActingAs.of(access.role()),
        new UserFacts(
            false, false, false, !isMember && access.denied(), false, false, false, false),
        BlockedWords.NONE);
  }

  public RoomFacts withPermissions(Set<TeamPermission> granted) {
    return new RoomFacts(
        type, archived, managed, membersManage, rules, actor, users, words, granted);
  }

  boolean isAdmin() {
    return actor == ActingAs.ADMIN || actor == ActingAs.OWNER || isBackend();
  }

  boolean isBackend() {
    return actor == ActingAs.BACKEND;
  }

  boolean isAnnouncementRoom() {
    return rules.postsFrom() == PostsFrom.ADMINS;
  }
}
