package io.kodama.feature.importexport.imports.slack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.kodama.Fuzz;
import io.kodama.InputMutator;
import io.kodama.feature.importexport.imports.ImportArchive;
import io.kodama.feature.importexport.imports.ImportLimitException;
import io.kodama.feature.importexport.imports.RecordingImportSink;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.imports.SourceUser;
import io.kodama.platform.slack.EmojiNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests guests, bots, Enterprise Grid, and export content that Kodama does not support. */
@Tag("system")
class SlackExportTest {

  private static final String DAY = "general/2026-01-01.json";

  @TempDir private Path folder;

  private final Map<String, byte[]> files = new LinkedHashMap<>();

  SlackExportTest() {
    put("users.json", "[{'id':'U1','name':'ivy'}]");
    put("channels.json", "[{'id':'C1','name':'general'}]");
  }

  /** Adds a JSON file, written with single quotes in place of double quotes. */
  private void put(String name, String json) {
    files.put(name, json.replace('\'', '"').getBytes(UTF_8));
  }

  private RecordingImportSink read() throws IOException {
    Path zip = folder.resolve("export.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      for (var file : files.entrySet()) {
        out.putNextEntry(new ZipEntry(file.getKey()));
        out.write(file.getValue());
      }
    }
    return RecordingImportSink.from(new SlackSource(ImportArchive.open(zip, SlackLayout::isList)));
  }

  @Test
  void shouldDistinguishGuestsAndBotsFromMembers() throws IOException {
    put(
        "users.json",
        """
        [{'id':'U1','name':'ivy'}, {'id':'U2','name':'single','is_ultra_restricted':true},
         {'id':'U3','name':'multi','is_restricted':true}, {'id':'U4','name':'app','is_bot':true}]""");
    put(
        DAY,
        """
        [{'user':'U8','user_profile':{'name':'partner','is_restricted':true},'text':'a','ts':'1.1'},
         {'user':'U9','bot_id':'B9','bot_profile':{'name':'Jira'},'text':'b','ts':'1.2'},
         {'user':'USLACKBOT','text':'c','ts':'1.3'}]""");

    assertThat(read().users.values())
        .extracting(SourceUser::username, SourceUser::type)
        .containsExactly(
            tuple("ivy", SourceUser.Type.MEMBER),
            tuple("single", SourceUser.Type.GUEST),
            tuple("multi", SourceUser.Type.GUEST),
            tuple("app", SourceUser.Type.BOT),
            tuple("partner", SourceUser.Type.GUEST),
            tuple("Jira", SourceUser.Type.BOT),
            tuple("slackbot", SourceUser.Type.BOT));
  }

  @Test
  void shouldNameBotsAndTheAuthorsOfFileComments() throws IOException {
    put(
        DAY,
        """
        [{'subtype':'bot_message','bot_id':'B1','text':'pushed','ts':'1.1'},
         {'subtype':'bot_message','bot_id':'B2','text':'built','ts':'1.2'},
         {'subtype':'bot_message','bot_id':'B2','username':'ci','text':'built','ts':'1.3'},
         {'subtype':'file_comment','comment':{'user':'U1'},'text':'nice','ts':'1.4'},
         {'subtype':'bot_add','bot_id':'B1','user':'U1','ts':'1.5',
          'text':'added an integration to this channel: <https://x.example/services/B1|github>'}]""");

    RecordingImportSink sink = read();

    assertThat(sink.messages)
        .map(message -> sink.users.get(message.author()))
        .extracting(SourceUser::name, SourceUser::type)
        .containsExactly(
            tuple("github", SourceUser.Type.BOT),
            tuple("ci", SourceUser.Type.BOT),
            tuple("ci", SourceUser.Type.BOT),
            tuple("ivy", SourceUser.Type.MEMBER));
  }

  @Test
  void shouldReadTheTopicAndPurpose() throws IOException {
    put(
        "channels.json",
        """
        [{'id':'C1','name':'general','topic':{'value':':rocket: Q&amp;A with <@U1>'},
          'purpose':{'value':'See <https://w.example|the wiki>'}}]""");

    assertThat(read().rooms.values())
        .flatExtracting(SourceRoom::description)
        .containsExactly("🚀 Q&A with @ivy", "See the wiki (https://w.example)");
  }

  @Test
  void shouldLetMembersManageOnlyPublicChannels() throws IOException {
    put(
        "channels.json",
        "[{'id':'C1','name':'general'},{'id':'C2','name':'hr','is_private':true}]");
    put("groups.json", "[{'id':'G1','name':'board'}]");

    assertThat(read().rooms.values())
        .hasSize(3)
        .filteredOn(SourceRoom::membersManage)
        .extracting(SourceRoom::name)
        .containsExactly("general");
  }

  @Test
  void shouldKeepTheTextAndFilesOfAForwardedMessage() throws IOException {
    put(
        DAY,
        """
        [{'user':'U1','ts':'1.1','text':'see this','files':[{'id':'F1','name':'a.png'}],
          'attachments':[{'is_share':true,'from_url':'https://x.example/p1','text':'the decision',
            'files':[{'id':'F1','name':'a.png'},{'id':'F2','name':'b.pdf'}]}]}]""");
    put("general/attachments/F2-b.pdf", "bytes");

    RecordingImportSink sink = read();

    assertThat(sink.texts()).containsExactly("see this\n\n> the decision\n> https://x.example/p1");
    assertThat(sink.messages.getFirst().files())
        .extracting(SourceFile::name, SourceFile::path)
        .containsExactly(tuple("a.png", null), tuple("b.pdf", "general/attachments/F2-b.pdf"));
    assertThat(sink.skipped).isEmpty();
  }

  @Test
  void shouldReadEveryWorkspaceOfAnEnterpriseGridExport() throws IOException {
    files.clear();
    put("org_users.json", "[{'id':'U1','name':'ivy'},{'id':'U2','name':'ext'}]");
    put("channels.json", "[{'id':'C0','name':'shared'}]");
    put("teams/acme/users.json", "[{'id':'U2','name':'ext','is_restricted':true}]");
    put("teams/acme/channels.json", "[{'id':'C1','name':'general','is_archived':true}]");
    put("teams/acme/groups.json", "[{'id':'G1','name':'board'}]");
    put("teams/beta/channels.json", "[{'id':'C2','name':'general'}]");
    for (String room :
        List.of("shared", "teams/acme/general", "teams/beta/general", "teams/beta/shared")) {
      put(room + "/2026-01-01.json", "[{'user':'U1','text':'%s','ts':'1.1'}]".formatted(room));
    }

    RecordingImportSink sink = read();

    assertThat(sink.rooms.values())
        .extracting(SourceRoom::name, SourceRoom::kind, SourceRoom::archived)
        .containsExactly(
            tuple("shared", SourceRoom.Kind.GROUP, false),
            tuple("general (acme)", SourceRoom.Kind.GROUP, true),
            tuple("board", SourceRoom.Kind.GROUP, false),
            tuple("general (beta)", SourceRoom.Kind.GROUP, false),
            tuple("shared", SourceRoom.Kind.GROUP, false));
    assertThat(sink.messages)
        .extracting(SourceMessage::room)
        .containsExactly("slack:C0", "slack:C1", "slack:C2", "slack:teams/beta/shared");
    assertThat(sink.users.values())
        .extracting(SourceUser::type)
        .containsExactly(SourceUser.Type.MEMBER, SourceUser.Type.GUEST);
    assertThat(sink.skipped).isEmpty();
  }

  @Test
  void shouldCountAndListSkippedRecords() throws IOException {
    put("users.json", "[{'name':'no id'}]");
    put(
        DAY,
        "[{'user':'U1','text':'a','ts':'1.1','reactions':[{'name':'+1','users':['U1'],'count':2}]}]");
    put("FC:F0123:Plan/2026-01-01.json", "[{'user':'U1','text':'a comment','ts':'1.1'}]");
    put("canvases.json", "[{'id':'F0123','title':'Plan'}]");
    put("lists.json", "[]");
    put("general/2026-01-01 (1).json", "[]");

    RecordingImportSink sink = read();

    assertThat(sink.rooms).containsOnlyKeys("slack:C1");
    assertThat(sink.skipped)
        .satisfiesExactly(
            line -> assertThat(line).startsWith("PEOPLE: users.json, record 1"),
            line -> assertThat(line).startsWith("REACTIONS: " + DAY).contains(":+1:"),
            line ->
                assertThat(line).startsWith("MESSAGES: FC:F0123:Plan/2026-01-01.json, record 1"),
            line -> assertThat(line).startsWith("OTHER: canvases.json, record 1 (Plan)"),
            line -> assertThat(line).startsWith("OTHER: general/2026-01-01 (1).json"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"users.json", "channels.json", "emoji.json", "canvases.json", DAY})
  void shouldRejectOversizedRecordInAnyFile(String file) {
    put(file, "[{'a':[" + "0,".repeat(1_000_000) + "0]}]");

    assertThatThrownBy(this::read)
        .isInstanceOf(ImportLimitException.class)
        .hasMessageContaining(file);
  }

  @Test
  void shouldNotRepeatALongNameForEachMention() {
    put("users.json", "[{'id':'U1','name':'%s'}]".formatted("n".repeat(1_000_000)));
    put(DAY, "[{'user':'U1','ts':'1.1','text':'%s'}]".formatted("<@U1>".repeat(10_000)));

    Fuzz.runCapped("mentions", () -> assertThat(read().messages).hasSize(1));
  }

  @Test
  void shouldImportOrReportEveryMessageOfADamagedExport() {
    assertThat(EmojiNames.findEmoji("+1"))
        .isPresent(); // Loads the emoji table outside the resource caps.
    String message =
        """
        {"user":"U1","bot_id":"B1","text":"<@U1> :+1:","ts":"1.1","thread_ts":"1.0","edited":{"ts":"2"},
         "reactions":[{"name":"+1","users":["U1"],"count":1}],"files":[{"id":"F1","name":"a"}],
         "attachments":[{"is_share":true,"text":"b"}]}""";
    String room =
        "[{\"id\":\"C1\",\"name\":\"general\",\"members\":[\"U1\"],\"topic\":{\"value\":\"t\"}}]";
    Fuzz.forEachSeed(
        random -> {
          files.put(
              "users.json", InputMutator.mutateJson(random, "[{\"id\":\"U1\",\"profile\":{}}]"));
          files.put("channels.json", InputMutator.mutateJson(random, room));
          files.put("emoji.json", InputMutator.mutateJson(random, "{\"a\":\"alias:b\"}"));
          files.put(DAY, InputMutator.mutateJson(random, "[" + message + "]"));

          RecordingImportSink sink = read();

          long skipped = sink.skipped.stream().filter(line -> line.contains(DAY)).count();
          assertThat(sink.messages.size() + skipped).isPositive();
          assertThat(sink.messages)
              .allMatch(one -> sink.users.containsKey(one.author()))
              .allMatch(one -> sink.rooms.containsKey(one.room()));
        });
  }
}
