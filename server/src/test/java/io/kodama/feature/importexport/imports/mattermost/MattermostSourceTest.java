package io.kodama.feature.importexport.imports.mattermost;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.feature.importexport.imports.ImportBundle;
import io.kodama.feature.importexport.imports.RecordingImportSink;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.feature.importexport.imports.SourceMessage;
import io.kodama.feature.importexport.imports.SourceRoom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MattermostSourceTest {

  private static final List<String> LINES =
      List.of(
          """
          {"type":"version","version":1}""",
          """
          {"type":"team","team":{"name":"a","display_name":"Alder"}}""",
          """
          {"type":"channel","channel":{"team":"a","name":"all","display_name":"All","type":"O"}}""",
          """
          {"type":"channel","channel":{"team":"b","name":"all","display_name":"All","type":"P"}}""",
          """
          {"type":"user","user":{"username":"yuzu","first_name":"ゆず","last_name":"森野","teams":[{"name":"a","channels":[{"name":"all"}]}]}}""",
          """
          {"type":"post","post":{"team":"a","channel":"all","user":"yuzu","message":"@yuzu `@yuzu` a@yuzu :+1:","create_at":1777600000000,"reactions":null,"replies":[{"user":"maru","message":"earlier","create_at":1777599999000}]}}""",
          """
          {"type":"post","post":{"team":"a","channel":"all","user":"yuzu","type":"system_join_channel","message":"joined","create_at":1777600000001}}""",
          """
          {"type":"direct_post","direct_post":{"channel_members":["yuzu","maru"],"user":"maru","message":"for two","create_at":1777600000002,"attachments":[{"path":"../secret"}]}}""",
          """
          {"type":"direct_channel","direct_channel":{"members":["maru","yuzu"]}}""",
          """
          {"type":"playbook","playbook":{}}""",
          """
          {"type":"post","post":{"team":""",
          "");

  @TempDir private Path above;
  private Path folder = Path.of("");

  @BeforeEach
  void makeFolder() throws IOException {
    folder = Files.createDirectory(above.resolve("export"));
  }

  private RecordingImportSink read(List<String> lines) {
    try {
      Files.writeString(above.resolve("secret"), "not theirs");
      Path file = Files.write(folder.resolve("export.jsonl"), lines);
      return RecordingImportSink.from(
          new MattermostSource(ImportBundle.ofFile(file, StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void shouldReadLinesInAnyOrder() {
    SeededProperty.check(
        random -> {
          List<String> lines = new ArrayList<>(LINES);
          Collections.shuffle(lines, random);

          RecordingImportSink sink = read(lines);

          assertThat(sink.texts())
              .containsExactlyInAnyOrder("@yuzu `@yuzu` a@yuzu 👍", "earlier", "for two");
          assertThat(sink.rooms.values())
              .extracting(SourceRoom::name)
              .containsExactlyInAnyOrder("All (Alder)", "All (b)", null);
          assertThat(sink.skipReasons)
              .containsExactlyInAnyOrder(
                  SkipReason.SYSTEM, SkipReason.UNKNOWN_TYPE, SkipReason.BROKEN);
        });
  }

  @Test
  void shouldOrderReplyAfterItsRoot() {
    RecordingImportSink sink = read(LINES);

    SourceMessage reply =
        sink.messages.stream().filter(m -> m.text().equals("earlier")).findFirst().orElseThrow();
    assertThat(reply.order()).isEqualTo(1_777_600_000_000L);
    assertThat(reply.atMillis()).isEqualTo(1_777_599_999_000L);
  }

  @Test
  void shouldKeepChannelAdminsAndHeaders() {
    String lines =
        """
        {"type":"channel","channel":{"team":"a","name":"all","header":"Top","purpose":"Why"}}
        {"type":"user","user":{"username":"yuzu","teams":[{"name":"a","channels":[{"name":"all","roles":"channel_user channel_admin"}]}]}}
        {"type":"direct_channel","direct_channel":{"members":["maru","yuzu"],"header":"Ours"}}""";

    assertThat(read(List.of(lines)).rooms.values())
        .extracting(room -> String.join("\n", room.description()) + room.admins())
        .containsExactly("Top\nWhy[mattermost:yuzu]", "Ours[]");
  }

  @Test
  void shouldIgnoreFilesOutsideExport() {
    assertThat(read(LINES).messages)
        .flatExtracting(SourceMessage::files)
        .singleElement()
        .satisfies(file -> assertThat(file.path()).isNull());
  }

  @Test
  void shouldResolveFilesNextToExport() throws IOException {
    Files.createDirectories(folder.resolve("data/a"));
    Files.writeString(folder.resolve("data/a/plan.txt"), "plan");
    String post =
        """
        {"type":"post","post":{"team":"a","channel":"all","user":"yuzu","message":"","create_at":1,"attachments":[{"path":"a/plan.txt"}]}}""";

    assertThat(read(List.of(post)).messages)
        .flatExtracting(SourceMessage::files)
        .extracting(SourceFile::path)
        .containsExactly("data/a/plan.txt");
  }
}
