package io.kodama.feature.importexport.imports.slack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kodama.SeededProperty;
import io.kodama.feature.importexport.imports.ImportArchive;
import io.kodama.feature.importexport.imports.RecordingImportSink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceRoom;
import io.kodama.feature.importexport.imports.SourceUser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests Slack exports, both original and repacked by users. */
class SlackSourceTest {

  @TempDir private Path folder;

  private final Map<String, String> files = new LinkedHashMap<>();

  @BeforeEach
  void write() {
    files.put(
        "users.json",
        """
        [{"id": "U1", "name": "yuzu", "profile": {"real_name": "森野 ゆず", "email": "yuzu@team.example"}},
         {"id": "U2", "name": "maru", "deleted": true, "profile": {"real_name": "Maru"}}]
        """);
    files.put(
        "channels.json",
        """
        [{"id": "C1", "name": "表参道-予定", "members": ["U1", "U2"], "creator": "U1"},
         {"id": "C2", "name": "ops/がんばる", "members": ["U1"], "is_archived": true}]
        """);
    files.put("dms.json", "[{\"id\": \"D1\", \"members\": [\"U1\", \"U2\"]}]");
    files.put(
        "表参道-予定/2026-05-01.json",
        """
        [{"user": "U1", "text": "<@U2> 十時に <#C2>", "ts": "1777600000.000100", "pinned_to": ["C1"]},
         {"user": "U2", "text": "はい", "ts": "1777600009.000200", "thread_ts": "1777600000.000100",
          "reactions": [{"name": "+1", "users": ["U1", "U2"]}], "edited": {"ts": "1777600010.000000"}},
         {"user": "U2", "text": "joined", "ts": "1777600011.0", "subtype": "channel_join"},
         {"user": "U1", "text": "no time"}]
        """);
    files.put(
        "ops/がんばる/2026-05-02.json",
        """
        [{"bot_id": "B1", "username": "ci", "text": "", "attachments": [{"fallback": "passed"}], "ts": "1777686400.1"},
         {"user": "U1", "text": "", "files": [{"id": "F1", "name": "図.png"}], "ts": "1777686401.1"},
         {"user": "U1", "text": "breaks""");
    files.put("__uploads/F1/図.png", "a picture");
    files.put(
        "D1/2026-05-03.json", "[{\"user\": \"U2\", \"text\": \"secret\", \"ts\": \"1777772800\"}]");
  }

  @SuppressWarnings("PreferCharsetOverload") // The Charset overload is private.
  private Path pack(Random random) {
    Path zip = folder.resolve("export.zip");
    boolean isWindows = random.nextBoolean();
    boolean isMac = !isWindows && random.nextBoolean();
    String top = random.nextBoolean() ? "つむぎ Slack export/" : "";
    try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(zip)) {
      out.setEncoding(isWindows ? "windows-31j" : "UTF-8");
      out.setUseLanguageEncodingFlag(!isWindows && random.nextBoolean());
      for (Map.Entry<String, String> file : files.entrySet()) {
        String name = top + file.getKey();
        put(
            out,
            isWindows
                ? name.replace('/', '\\')
                : isMac ? Normalizer.normalize(name, Normalizer.Form.NFD) : name,
            (random.nextInt(3) == 0 ? "\uFEFF" : "") + file.getValue());
      }
      if (isMac) {
        put(out, "__MACOSX/" + top + "._users.json", "\0\5\26\7");
        put(out, top + ".DS_Store", "Bud1");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return zip;
  }

  private static void put(ZipArchiveOutputStream out, String name, String text) throws IOException {
    out.putArchiveEntry(new ZipArchiveEntry(name));
    out.write(text.getBytes(StandardCharsets.UTF_8));
    out.closeArchiveEntry();
  }

  private RecordingImportSink read(Path zip) {
    try {
      return RecordingImportSink.from(
          new SlackSource(ImportArchive.open(zip, SlackLayout::isList)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldReadExportRegardlessOfZipTool() {
    SeededProperty.check(
        random -> {
          RecordingImportSink sink = read(pack(random));

          assertThat(sink.texts())
              .containsExactlyInAnyOrder("@maru 十時に #ops/がんばる", "はい", "passed", "", "secret");
          assertThat(sink.rooms.values())
              .extracting(SourceRoom::id, SourceRoom::kind, SourceRoom::archived)
              .containsExactlyInAnyOrder(
                  tuple("slack:C1", SourceRoom.Kind.CHANNEL, false),
                  tuple("slack:C2", SourceRoom.Kind.CHANNEL, true),
                  tuple("slack:D1", SourceRoom.Kind.DIRECT, false));
          assertThat(sink.skipReasons)
              .containsExactlyInAnyOrder(SkipReason.SYSTEM, SkipReason.NO_TIME, SkipReason.CUT_OFF);
        });
  }

  @Test
  void shouldImportMessageMetadata() {
    RecordingImportSink sink = read(pack(new Random(1)));

    assertThat(sink.messages)
        .filteredOn(message -> message.room().equals("slack:C1"))
        .satisfiesExactly(
            first -> assertThat(first.pinned()).isTrue(),
            reply -> {
              assertThat(reply.thread()).isEqualTo("1777600000.000100");
              assertThat(reply.reactions()).hasSize(2);
              assertThat(reply.editedMillis()).isEqualTo(1_777_600_010_000L);
            });
    assertThat(sink.messages)
        .flatExtracting(SourceMessage::files)
        .extracting(SourceFile::path)
        .containsExactly("__uploads/F1/図.png");
    assertThat(sink.users.values())
        .extracting(SourceUser::username, SourceUser::isActive)
        .containsExactlyInAnyOrder(tuple("yuzu", true), tuple("maru", false), tuple("ci", true));
  }

  @Test
  void shouldReadCustomEmojiAddedToExport() {
    files.put(
        "emoji.json",
        """
        {"ok": true, "emoji": {"party": "https://emoji.slack-edge.com/T1/party/a.png", "festa": "alias:party", "yes": "alias:+1"}}
        """);
    files.put("emojis/party.png", "its picture");

    assertThat(read(pack(new Random(1))).emoji)
        .extracting(SourceFile::name, SourceFile::path, SourceFile::url)
        .containsExactly(
            tuple("party", "emojis/party.png", "https://emoji.slack-edge.com/T1/party/a.png"),
            tuple("festa", "emojis/party.png", "https://emoji.slack-edge.com/T1/party/a.png"),
            tuple("yes", null, "alias:+1"));
  }
}
