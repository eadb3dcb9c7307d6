package io.kodama.core.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.permissions.TeamPermission;
import io.kodama.docs.GeneratedPage;
import io.kodama.model.EventPublishers;
import io.kodama.model.MessageExtras;
import io.kodama.model.PostsFrom;
import io.kodama.model.Role;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generates the table in docs/reference/room-rules.md from the decisions of the policy. */
class RoomRulesReferenceTest {
  private static final String WORD = "plonk";
  private static final UserId USER = new UserId(1);

  private record Row(String title, RoomAction action) {}

  private static final List<Row> ROWS =
      List.of(
          new Row("Send, forward or schedule a message; start a stream", new RoomAction.Post(WORD)),
          new Row(
              "Reply only in a thread",
              new RoomAction.Post(WORD, false, List.of(), MessageExtras.NONE)),
          new Row("Edit a message; finish a stream", new RoomAction.Edit(WORD, List.of(), null)),
          new Row(
              "Send an ephemeral message, a bot status or a piece of a stream",
              new RoomAction.ShowEphemeral(WORD)),
          new Row(
              "Get a link preview",
              new RoomAction.PreviewLink(new MessageExtras.Link("", WORD, null, null, null))),
          new Row("Override a webhook's sender name", new RoomAction.OverrideSender(WORD)),
          new Row("Upload a file", new RoomAction.Upload(WORD)),
          new Row("React", new RoomAction.React(WORD)),
          new Row("Vote, confirm, press a button, run a command", new RoomAction.Respond()),
          new Row("Delete or withdraw your own content; close your poll", new RoomAction.Retract()),
          new Row("Delete another member's message; close their poll", new RoomAction.Moderate()),
          new Row("Pin your own message or a thread reply", new RoomAction.Pin(true)),
          new Row("Pin another message", new RoomAction.Pin(false)),
          new Row("Unpin", new RoomAction.Unpin()),
          new Row("Send a typing indicator", new RoomAction.Typing()),
          new Row("Publish a live event", new RoomAction.PublishEvent(EventPublishers.ADMINS)),
          new Row("Watch a channel's live events", new RoomAction.Watch()),
          new Row("Start a call or a meeting", new RoomAction.StartCall()),
          new Row("Join a call", new RoomAction.JoinCall()),
          new Row("Open a direct room", new RoomAction.OpenDirect(USER)),
          new Row("Edit your profile, status or avatar", new RoomAction.EditProfile()),
          new Row("Create a group", new RoomAction.CreateRoom(RoomType.GROUP, WORD, List.of(USER))),
          new Row(
              "Create a channel", new RoomAction.CreateRoom(RoomType.CHANNEL, WORD, List.of(USER))),
          new Row("Join a channel", new RoomAction.Join(false)),
          new Row("Join a channel as a bot", new RoomAction.Join(true)),
          new Row("Leave", new RoomAction.Leave()),
          new Row("Add a member", new RoomAction.AddMember(USER)),
          new Row("Create an invitation", new RoomAction.Invite()),
          new Row("Remove or ban a member", new RoomAction.RemoveMember(Role.MEMBER)),
          new Row("Remove or ban a room admin", new RoomAction.RemoveMember(Role.ADMIN)),
          new Row("Remove or ban the owner", new RoomAction.RemoveMember(Role.OWNER)),
          new Row("Make a membership direct", new RoomAction.SetDirectSource(true)),
          new Row(
              "Remove the direct source of a member whom you can remove",
              new RoomAction.SetDirectSource(false)),
          new Row("Change a role; transfer ownership", new RoomAction.ChangeRole()),
          new Row("Set the topic", new RoomAction.SetTopic(WORD)),
          new Row("Set the name or purpose", new RoomAction.Describe(WORD)),
          new Row(
              "Set slow mode, `posts_from`, `members_manage` or `events_from`",
              new RoomAction.Configure()),
          new Row("Add or confirm a webhook", new RoomAction.AddWebhook(WORD)),
          new Row("List or remove incoming webhooks", new RoomAction.RemoveWebhook()),
          new Row(
              "List or remove bans and outgoing webhooks; retry deliveries",
              new RoomAction.Administer()),
          new Row("Export the room", new RoomAction.Export()),
          new Row("Set retention, if the server allows it", new RoomAction.SetRetention()),
          new Row("Archive", new RoomAction.Archive()),
          new Row("Unarchive", new RoomAction.Unarchive()),
          new Row("Make a channel private", new RoomAction.MakePrivate()),
          new Row("Delete the room", new RoomAction.DeleteRoom()));

  @Test
  void shouldHaveARowForEveryAction() {
    assertThat(ROWS.stream().<Class<?>>map(row -> row.action().getClass()))
        .contains(RoomAction.class.getPermittedSubclasses());
    assertThat(ROWS).allSatisfy(row -> assertThat(RoomPolicy.rulesFor(row.action())).isSorted());
  }

  @Test
  void shouldDocumentEveryDecision() throws Exception {
    List<String> columns =
        Stream.of(Rule.values()).map(rule -> cellOf(rule).column()).distinct().toList();
    StringBuilder table = new StringBuilder("\n| Action | " + String.join(" | ", columns) + " |\n");
    table.append("|---".repeat(columns.size() + 1)).append("|\n");
    for (Row row : ROWS) {
      Map<String, String> cells = new HashMap<>();
      Stream.of(Rule.values())
          .filter(rule -> restricts(rule, row.action()))
          .map(RoomRulesReferenceTest::cellOf)
          .forEach(cell -> cells.put(cell.column(), cell.text() + " "));
      if (isOpenedByMembersManage(row.action())) {
        cells.merge("Role", "or `members_manage` ", String::concat);
      }
      table.append("| ").append(row.title()).append(' ');
      columns.forEach(column -> table.append("| ").append(cells.getOrDefault(column, "")));
      table.append("|\n");
    }
    GeneratedPage.assertCurrent("room-rules.md", table.toString());
  }

  @Test
  void shouldApplyEveryRuleOfDirectRoomsToGroupMessages() {
    RoomFacts direct = factsFor(Rule.DIRECT_ROOM, ActingAs.USER);
    RoomFacts group = factsFor(Rule.EQUAL_RIGHTS, ActingAs.USER);

    assertThat(ROWS)
        .filteredOn(
            row ->
                RoomPolicy.allows(row.action(), direct) != RoomPolicy.allows(row.action(), group))
        .extracting(Row::action)
        .containsExactly(
            new RoomAction.Join(true), // A private room is hidden from non-members.
            new RoomAction.Leave(),
            new RoomAction.AddMember(USER),
            new RoomAction.SetDirectSource(false), // It needs a linked user group.
            new RoomAction.SetTopic(WORD),
            new RoomAction.Describe(WORD),
            new RoomAction.RemoveWebhook(),
            new RoomAction.Unarchive());
  }

  @Test
  void shouldDenyGuestsEveryActionOfTheOwner() {
    assertThat(ROWS)
        .filteredOn(row -> restricts(Rule.OWNER_ONLY, row.action()))
        .isNotEmpty()
        .allMatch(row -> restricts(Rule.GUEST, row.action()));
  }

  @Test
  void shouldReserveEveryActionOfRoomAdminsForTheBackendOfAManagedRoom() {
    RoomFacts bot = factsFor(Rule.MANAGED_ROOM, ActingAs.MANAGING_BOT);

    assertThat(ROWS)
        .filteredOn(
            row ->
                restricts(Rule.ADMINS_ONLY, row.action())
                    || restricts(Rule.OWNER_ONLY, row.action()))
        .isNotEmpty()
        .allMatch(row -> RoomPolicy.decide(row.action(), bot) == Rule.MANAGED_ROOM);
  }

  @Test
  void shouldOpenOnlyPinsTheTopicAndAddingMembersWithMembersManage() {
    assertThat(ROWS)
        .extracting(Row::action)
        .filteredOn(RoomRulesReferenceTest::isOpenedByMembersManage)
        .containsExactly(
            new RoomAction.Pin(true),
            new RoomAction.Pin(false),
            new RoomAction.Unpin(),
            new RoomAction.AddMember(USER),
            new RoomAction.SetTopic(WORD));
  }

  @ParameterizedTest
  @EnumSource(names = {"GUEST", "MANAGED_ROOM", "ANNOUNCEMENT", "ARCHIVED"})
  void shouldIgnoreMembersManage(Rule condition) {
    RoomFacts facts = factsFor(condition, ActingAs.USER);

    assertThat(ROWS).noneMatch(row -> isOpenedByMembersManage(row.action(), facts));
  }

  private static boolean isOpenedByMembersManage(RoomAction action) {
    return isOpenedByMembersManage(action, factsFor(Rule.ADMINS_ONLY, ActingAs.USER));
  }

  private static boolean isOpenedByMembersManage(RoomAction action, RoomFacts facts) {
    return !RoomPolicy.allows(action, inChannel(facts, false))
        && RoomPolicy.allows(action, inChannel(facts, true));
  }

  private static RoomFacts inChannel(RoomFacts facts, boolean membersManage) {
    return new RoomFacts(
        RoomType.CHANNEL,
        facts.archived(),
        facts.managed(),
        membersManage,
        facts.rules(),
        facts.actor(),
        facts.users(),
        facts.words(),
        facts.permissions());
  }

  private record Cell(String column, String text) {}

  private static Cell cellOf(Rule rule) {
    return switch (rule) {
      case DIRECT_ROOM -> new Cell("Direct room", "no");
      case EQUAL_RIGHTS -> new Cell("Equal rights", "no");
      case MANAGED_ROOM -> new Cell("[Managed](../develop/managed-rooms.md) room", "backend");
      case MANAGED_USER -> new Cell("Managed user", "backend");
      case ADMINS_ONLY -> new Cell("Role", "admin");
      case OWNER_ONLY -> new Cell("Role", "owner");
      case OWNER_PROTECTED -> new Cell("Role", "nobody");
      case EVENT_PUBLISHERS -> new Cell("Role", "`events_from`");
      case CHANNEL_PINS -> new Cell("Role", "admin in a channel");
      case GUEST -> new Cell("Guest", "no");
      case COLLEAGUES_ONLY -> new Cell("Added guest or bot", "admin");
      case TEAM_PERMISSION -> new Cell("[Permission](../admin/permissions.md)", "required");
      case ARCHIVED -> new Cell("Archived", "no");
      case BLOCKED_ROOM, BLOCKED_USER -> new Cell("Block", "no");
      case BANNED -> new Cell("Ban", "no");
      case ANNOUNCEMENT -> new Cell("Announcement room", "admin");
      case BLOCKED_WORD -> new Cell("Blocked word", "no");
      case SLOW_MODE -> new Cell("Slow mode", "wait");
    };
  }

  /** Returns whether the rule stops a member or the owner when only its own condition holds. */
  private static boolean restricts(Rule rule, RoomAction action) {
    return Stream.of(ActingAs.USER, ActingAs.OWNER)
        .map(actor -> factsFor(rule, actor))
        .anyMatch(
            facts ->
                RoomPolicy.decide(action, facts) == rule
                    || !RoomPolicy.slowMode(action, facts).isZero());
  }

  private static RoomFacts factsFor(Rule rule, ActingAs actor) {
    return new RoomFacts(
        rule == Rule.DIRECT_ROOM
            ? RoomType.DIRECT
            : rule == Rule.CHANNEL_PINS ? RoomType.CHANNEL : RoomType.GROUP,
        rule == Rule.ARCHIVED,
        rule == Rule.MANAGED_ROOM,
        rule == Rule.COLLEAGUES_ONLY,
        new RoomRules(
            rule == Rule.BLOCKED_ROOM,
            Duration.ofSeconds(rule == Rule.SLOW_MODE ? 1 : 0),
            PostsFrom.of(rule == Rule.ANNOUNCEMENT),
            Set.of()),
        actor,
        new RoomFacts.UserFacts(
            rule == Rule.GUEST,
            rule == Rule.BLOCKED_USER,
            false,
            rule == Rule.BANNED,
            false,
            rule == Rule.EQUAL_RIGHTS,
            rule == Rule.MANAGED_USER,
            rule == Rule.COLLEAGUES_ONLY),
        rule == Rule.BLOCKED_WORD ? new BlockedWords(List.of(WORD)) : BlockedWords.NONE,
        rule == Rule.TEAM_PERMISSION ? Set.of() : Set.of(TeamPermission.values()));
  }
}
