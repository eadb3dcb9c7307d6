package io.kodama.feature.importexport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.core.uploads.TestClamd;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The upload policy applies to imports and exports. */
@Tag("system")
@Tag("postgres-only")
@Requires(Program.CLAMD)
class ScannedTransferIT {

  @Test
  void shouldOmitRejectedFilesAndStopDuringAnOutage(@TempDir Path folder, @TempDir Path scanner)
      throws Exception {
    try (TestClamd clamd = new TestClamd(scanner, true);
        TestTeam from = new TestTeam(folder);
        TestTeam to = new TestTeam(folder)) {
      UserId ann = from.user("ann", "ann@example.com", true);
      RoomId room = from.room(RoomType.CHANNEL, "general", List.of(ann));
      from.send(
          room,
          ann,
          "text",
          "files",
          from.file(room, ann, "clean.txt", "meeting notes"),
          from.file(room, ann, "infected.txt", TestClamd.MARKER),
          from.file(room, ann, "run.bat", "echo hello"));
      Path unscanned = export(from);
      to.configure("uploads.allowed-types", "txt");

      List.of(from, to).forEach(team -> team.configure("uploads.clamd", scanner + "/stopped"));
      assertThatThrownBy(() -> export(from)).hasStackTraceContaining("scanner is unavailable");
      assertThatThrownBy(() -> to.importFrom(unscanned))
          .hasMessageContaining("scanner is unavailable");

      List.of(from, to).forEach(team -> team.configure("uploads.clamd", clamd.socket()));
      assertThat(String.valueOf(to.importFrom(unscanned).toJson()))
          .contains("found malware", "type is not allowed");
      assertThat(new FileStore(to.stores.database()).listAll(0, 10))
          .extracting(stored -> stored.file().name())
          .containsExactly("clean.txt");
      try (ZipFile zip = new ZipFile(export(from).toFile())) {
        assertThat(zip.stream().map(ZipEntry::getName))
            .anyMatch(name -> name.endsWith("clean.txt"))
            .noneMatch(name -> name.endsWith("infected.txt"));
        assertThat(zip.getInputStream(zip.getEntry("omitted.txt")))
            .asString(UTF_8)
            .contains("virus scan", "infected.txt");
      }
    }
  }

  private static Path export(TestTeam team) throws IOException {
    return team.export(OutputFormat.KODAMA, ExportScope.SERVER);
  }
}
