package io.kodama.feature.importexport;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.store.MemoryRemoteMessageStore;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.ImportReport.Result;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Reaction;
import io.kodama.model.Revision;
import io.kodama.model.RoomId;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports rooms of several batches, which are written in parallel. */
class LargeImportIT {

  private static final List<String> ROOMS = List.of("one", "two", "three");
  private static final int USERS = 40;
  private static final int MESSAGES = 1_200;

  /** The replies follow their root, each by another user. The last thread spans two batches. */
  private static final Map<Integer, Integer> REPLIES_BY_ROOT =
      Map.of(100, 3, 200, 15, 300, 16, 400, 35, 998, 5);

  @TempDir private static Path folder;
  private static TestTeam team;
  private static Path export;
  private static ImportReport report;

  @BeforeAll
  static void importExport() throws Exception {
    String members = array(USERS, user -> "'U%d'".formatted(user));
    List<String> files = new ArrayList<>();
    files.add("users.json");
    files.add(array(USERS, user -> "{'id':'U%1$d','name':'user%1$d'}".formatted(user)));
    files.add("channels.json");
    files.add(
        array(
            ROOMS.size(),
            n -> "{'id':'C%d','name':'%s','members':%s}".formatted(n, ROOMS.get(n - 1), members)));
    for (String room : ROOMS) {
      files.add(room + "/2024-01-01.json");
      files.add(array(MESSAGES, LargeImportIT::message));
    }
    export =
        TestZips.write(
            folder, files.stream().map(text -> text.replace('\'', '"')).toArray(String[]::new));
    team = new TestTeam(folder);
    report = team.importFrom(export);
  }

  @AfterAll
  static void closeTeam() {
    team.close();
  }

  private static String array(int size, IntFunction<String> item) {
    return IntStream.rangeClosed(1, size).mapToObj(item).collect(joining(",", "[", "]"));
  }

  /** Every tenth message has a mention, an edit and reactions. */
  private static String message(int seq) {
    StringBuilder json = new StringBuilder();
    json.append("{'user':'U%d','ts':'%s'".formatted(seq % USERS + 1, ts(seq)));
    REPLIES_BY_ROOT.forEach(
        (root, replies) -> {
          if (seq > root && seq <= root + replies) {
            json.append(",'thread_ts':'%s'".formatted(ts(root)));
          }
        });
    if (seq % 10 != 0) {
      return json + ",'text':'%d'}".formatted(seq);
    }
    return json
        + ",'text':'<@U2> <@U2>','edited':{'ts':'%s'},".formatted(ts(seq + 1))
        + "'reactions':[{'name':'tada','users':['U3','U4','U3']}]}";
  }

  private static String ts(int seq) {
    return (1_704_067_200 + seq) + ".000000";
  }

  private static RoomId room(String name) {
    return new ExportStore(team.stores.database()).findRoomsByNameOrId(name).getFirst();
  }

  private static List<String> select(String query, String room) {
    return team.stores
        .database()
        .autocommit(
            "read the imported rows",
            connection -> {
              try (Statement statement = connection.createStatement();
                  ResultSet rows =
                      statement.executeQuery(query.replace(":room", room(room).toString()))) {
                List<String> values = new ArrayList<>();
                while (rows.next()) {
                  values.add(rows.getString(1));
                }
                return values;
              }
            });
  }

  @Test
  void shouldStoreEachRoomInOrderAndOnlyOnce() throws Exception {
    ImportReport again = team.importFrom(export);

    assertThat(report.count(Kind.MESSAGES, Result.IMPORTED)).isEqualTo(3L * MESSAGES);
    assertThat(again.count(Kind.MESSAGES, Result.THERE_ALREADY)).isEqualTo(3L * MESSAGES);
    for (String name : List.of("one", "two")) {
      List<Message> messages = team.messages(room(name));
      assertThat(messages).hasSize(MESSAGES).map(Message::timestamp).isSorted();
      assertThat(messages)
          .filteredOn(message -> message.seq() % 10 == 0)
          .allSatisfy(
              message -> {
                assertThat(message.mentions()).hasSize(2);
                assertThat(message.revision().editedAt())
                    .isEqualTo(message.timestamp().plusSeconds(1));
                assertThat(message.revision().reactions().getFirst().count()).isEqualTo(2);
              });
    }
  }

  @Test
  void shouldStoreTheSameHistoryWithAnExternalStore() throws Exception {
    try (TestTeam tiered = new TestTeam(folder)) {
      tiered.stores.database().useRemoteStore(new MemoryRemoteMessageStore(), true, Duration.ZERO);
      tiered.importFrom(export);
      RoomId room = new ExportStore(tiered.stores.database()).findRoomsByNameOrId("one").getFirst();

      assertThat(tiered.messages(room))
          .map(LargeImportIT::describe)
          .containsExactlyElementsOf(
              team.messages(room("one")).stream().map(LargeImportIT::describe).toList());
    }
  }

  /** Omits the IDs, which differ between servers. */
  private static String describe(Message message) {
    Revision revision = message.revision();
    ThreadSummary replies = revision.replies();
    return Arrays.asList(
            message.seq(),
            message.content(),
            message.placement(),
            message.mentions().size(),
            revision.editedAt(),
            revision.reactions().stream().map(Reaction::count).toList(),
            replies == null ? 0 : replies.count())
        .toString();
  }

  @Test
  void shouldWriteDetailsInTheTransactionOfTheirMessage() {
    assertThat(
            select(
                """
                SELECT seq FROM messages m JOIN message_changes c USING (room_id, seq)
                WHERE room_id = :room AND NOT m.xmin = c.xmin""",
                "one"))
        .containsExactly("998");
  }

  @Test
  void shouldLeaveNothingUnread() {
    assertThat(select("SELECT position FROM mentions WHERE room_id = :room", "one"))
        .hasSize(MESSAGES / 10)
        .containsOnly("0");
    assertThat(
            select(
                "SELECT cardinality(unread_threads(room_id, user_id)) FROM room_members WHERE room_id = :room",
                "one"))
        .hasSize(USERS)
        .containsOnly("0");
  }

  @Test
  void shouldGiveEachChangeARevisionOfTheRoom() {
    assertThat(
            select(
                """
                SELECT c.rev <= r.last_rev AND coalesce(e.rev <= c.rev, true) AND r.has_details
                FROM rooms r JOIN message_changes c USING (room_id) LEFT JOIN reactions e USING (room_id, seq)
                WHERE room_id = :room AND (c.reactions IS NOT NULL OR c.replies IS NOT NULL)""",
                "one"))
        .containsOnly("t");
  }

  @Test
  void shouldListTheFollowersOfLargeThreads() {
    assertThat(
            select(
                "SELECT thread_seq || ': ' || cardinality(follower_ids) FROM large_threads WHERE room_id = :room",
                "one"))
        .containsExactlyInAnyOrder("300: 17", "400: 36");
  }

  @Test
  void shouldCountOnlyLaterRepliesAsUnread() {
    UserId author = team.account("user30").userId();
    for (long root : List.of(100L, 998L)) {
      team.send(
          new DraftBuilder(room("three"), author, "later", team.now())
              .placement(new Placement(null, root, false, false))
              .build());
    }

    assertThat(
            select(
                "SELECT thread_seq || ': ' || unread_replies FROM thread_followers WHERE room_id = :room AND unread_replies > 0",
                "three"))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    Stream.generate(() -> "100: 1").limit(4),
                    Stream.generate(() -> "998: 1").limit(6))
                .toList());
  }
}
