package io.kodama.core.store.postgres;

import io.kodama.core.presence.OnlineFilter;
import io.kodama.core.store.MessageChangeRules;
import io.kodama.core.store.postgres.columns.MessageDetailsCodec;
import io.kodama.model.Mention;
import io.kodama.model.Mentions;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Resolves the mentions in a batch of texts. Candidate names are collected first and then looked up
 * in one query. Texts without {@code @} cost nothing. Single use.
 */
final class MentionResolver {
  /** The lookup. {@link #bind} binds its parameters and {@link #read} consumes its result. */
  static final Sql RESOLVE_MENTIONS = Sql.of("resolve_mentions");

  private static final Sql INSERT_GROUP_RECIPIENTS = Sql.of("insert_group_recipients");

  /** A name as one author uses it in a room. Its meaning depends on the author's rights. */
  private record Candidate(RoomId room, UserId author, String text) {}

  /** What a name refers to. */
  private sealed interface Target {
    /** Returns false if it addresses more users than the author may mention. */
    boolean allowed();
  }

  /** One member, or all members if {@code user} is null. */
  private record Members(@Nullable UserId user, boolean allowed) implements Target {}

  private record Group(long id, List<UserId> recipients, boolean byAdmin) implements Target {
    @Override
    public boolean allowed() {
      return byAdmin || recipients.size() <= MessageChangeRules.MAX_MENTIONED_USERS;
    }
  }

  private record Match(int from, int to, Target target) {}

  private record GroupRecipient(Message message, long groupId, UserId user) {
    @Nullable Instant noteEditedAt() {
      return message.extras().note() == null ? null : message.revision().editedAt();
    }
  }

  private final OnlineFilter presence;
  private final Set<Candidate> candidates = new LinkedHashSet<>();
  private final Map<Candidate, Target> targets = new HashMap<>();
  private final List<GroupRecipient> groupRecipients = new ArrayList<>(0);

  MentionResolver(OnlineFilter presence) {
    this.presence = presence;
  }

  /** Collects the candidate names of a text. */
  void add(RoomId room, UserId author, String text) {
    for (Mentions.Candidate token : Mentions.findCandidates(text)) {
      token.names().forEach(name -> candidates.add(new Candidate(room, author, name.text())));
    }
  }

  /** Returns whether no text can contain a mention. */
  boolean isEmpty() {
    return candidates.isEmpty();
  }

  void bind(Query statement) {
    statement.setLongs("named_rooms", candidates, name -> name.room().value());
    statement.setLongs("writers", candidates, name -> name.author().value());
    statement.setTexts("names", candidates, Candidate::text);
    statement.set("max_named", MessageChangeRules.MAX_MENTIONED_USERS);
  }

  void read(Query.Results results) throws SQLException {
    List<Candidate> queried = new ArrayList<>(candidates);
    // A member named "here" takes precedence.
    results.next(
        row ->
            targets.merge(
                queried.get(row.getInt(1) - 1),
                readTarget(row),
                (first, second) -> first instanceof Members ? first : second));
    removeOfflineRecipients();
  }

  private static Target readTarget(ResultSet row) throws SQLException {
    Long user = SqlValues.longOrNull(row, 2);
    Long group = SqlValues.longOrNull(row, 4);
    return group == null
        ? new Members(user == null ? null : new UserId(user), row.getBoolean(3))
        : new Group(
            group,
            Arrays.stream(MessageDetailsCodec.readLongArray(row, 5)).map(UserId::new).toList(),
            row.getBoolean(3));
  }

  private void removeOfflineRecipients() {
    Set<UserId> members = new HashSet<>();
    for (Target target : targets.values()) {
      if (target instanceof Group group && group.id() == GroupMention.HERE) {
        members.addAll(group.recipients());
      }
    }
    if (!members.isEmpty()) {
      Set<UserId> online = presence.filterOnline(members);
      targets.replaceAll(
          (_, target) ->
              target instanceof Group(long id, var all, boolean byAdmin) && id == GroupMention.HERE
                  ? new Group(id, all.stream().filter(online::contains).toList(), byAdmin)
                  : target);
    }
  }

  /** Returns the allowed mentions of one member or all members in a collected text. */
  List<Mention> resolve(RoomId room, UserId author, String text) {
    return toMentions(match(room, author, text), Target::allowed);
  }

  /**
   * Like {@link #resolve}, but a name keeps the user that it mentioned before the edit, even if
   * another user has it now.
   */
  List<Mention> resolveEdit(Message before, UserId editor, String text) {
    return toMentions(
        match(
            before.roomId(),
            editor,
            text,
            Mentions.usersByName(before.ownText(), before.mentions())),
        target -> isAllowedIn(before, target));
  }

  /** Any editor may keep the mentions that a note already has. */
  private static boolean isAllowedIn(Message before, Target target) {
    if (target.allowed() || before.extras().note() == null) {
      return target.allowed();
    }
    return switch (target) {
      case Members _ -> before.mentions().stream().anyMatch(mention -> mention.userId() == null);
      case Group group ->
          before.extras().groupMentions().stream()
              .anyMatch(mention -> mention.groupId() == group.id());
    };
  }

  private static List<Mention> toMentions(List<Match> matches, Predicate<Target> isAllowed) {
    List<Mention> mentions = new ArrayList<>(0);
    for (Match match : matches) {
      if (match.target() instanceof Members members && isAllowed.test(members)) {
        mentions.add(new Mention(match.from(), match.to(), members.user()));
      }
    }
    return List.copyOf(mentions);
  }

  /**
   * Returns a message with the allowed group mentions of its collected text. Records their
   * recipients, except for groups that the message mentioned before an edit.
   */
  Message withGroupMentions(Message message, String text) {
    return withGroupMentions(message, text, true);
  }

  /** Unless {@code mayAdd} is set, ignores the groups that the message did not mention before. */
  Message withGroupMentions(Message message, String text, boolean mayAdd) {
    if (targets.isEmpty() && message.extras().isEmpty()) {
      return message;
    }
    Set<Long> recorded = new HashSet<>();
    message.extras().groupMentions().forEach(mention -> recorded.add(mention.groupId()));
    List<GroupMention> mentions = new ArrayList<>(0);
    for (Match match : match(message.roomId(), message.writer(), text)) {
      if (match.target() instanceof Group group
          && isAllowedIn(message, group)
          && (mayAdd || recorded.contains(group.id()))) {
        mentions.add(new GroupMention(match.from(), match.to(), group.id()));
        if (recorded.add(group.id())) {
          group
              .recipients()
              .forEach(user -> groupRecipients.add(new GroupRecipient(message, group.id(), user)));
        }
      }
    }
    return message.with(message.extras().withGroupMentions(List.copyOf(mentions)));
  }

  /** Stores the recorded recipients. Call it before writing the messages' details. */
  void writeGroupRecipients(Connection connection) throws SQLException {
    if (!groupRecipients.isEmpty()) {
      INSERT_GROUP_RECIPIENTS
          .on(connection)
          .setLongs("room_ids", groupRecipients, one -> one.message().roomId().value())
          .setLongs("seqs", groupRecipients, one -> one.message().seq())
          .setLongs("revs", groupRecipients, one -> one.message().revision().rev())
          .setLongs("writer_ids", groupRecipients, one -> one.message().writer().value())
          .setTimes("note_edits", groupRecipients, GroupRecipient::noteEditedAt)
          .setLongs("group_ids", groupRecipients, GroupRecipient::groupId)
          .setLongs("user_ids", groupRecipients, one -> one.user().value())
          .update();
    }
  }

  /** Returns whether a collected text mentions more users than its author is allowed to. */
  boolean exceedsMentionLimit(RoomId room, UserId author, String text) {
    return match(room, author, text).stream().anyMatch(match -> !match.target().allowed());
  }

  boolean exceedsMentionLimit(Message before, UserId editor, String text) {
    return match(before.roomId(), editor, text).stream()
        .anyMatch(match -> !isAllowedIn(before, match.target()));
  }

  /** Finds the longest known name at each position. */
  private List<Match> match(RoomId room, UserId author, String text) {
    return match(room, author, text, Map.of());
  }

  private List<Match> match(RoomId room, UserId author, String text, Map<String, UserId> kept) {
    if (targets.isEmpty() && kept.isEmpty()) {
      return List.of();
    }
    List<Match> matches = new ArrayList<>(0);
    for (Mentions.Candidate token : Mentions.findCandidates(text)) {
      for (Mentions.Name name : token.names()) {
        Target target = targets.get(new Candidate(room, author, name.text()));
        UserId user = kept.get(name.text());
        if (user != null && !(target instanceof Group)) {
          target = new Members(user, true);
        }
        if (target != null) {
          matches.add(new Match(token.from(), name.to(), target));
          break;
        }
      }
    }
    return matches;
  }
}
