package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.feature.attachments.TestVoiceMessages;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.TestZips;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the export and import of the transcripts of voice messages. */
@Tag("system")
class TranscriptExportIT {
  private static final Transcript ORIGINAL = new Transcript("<b>見積\nzqxspokenk", "a.example");
  private static final Transcript FORWARDED = new Transcript("zqxforwardedk", "b.example");
  private static final Transcript SILENCE = new Transcript("", "a.example");

  @TempDir private Path folder;
  @AutoClose private TestTeam team;

  @BeforeEach
  void createTeam() throws Exception {
    team = new TestTeam(folder);
    UserId ann = team.user("ann", "", false);
    RoomId room = team.room(RoomType.GROUP, "plans", List.of(ann));
    Message original = sendVoiceMessage(room, ann);
    save(original, ORIGINAL);
    MessageExtras forward = MessageExtras.NONE.withForwarded(Forwarded.of(original, false));
    save(
        team.send(new DraftBuilder(room, ann, "FYI", team.now()).build().asImported(forward)),
        FORWARDED);
    save(sendVoiceMessage(room, ann), SILENCE);
    sendVoiceMessage(room, ann);
  }

  private Message sendVoiceMessage(RoomId room, UserId user) {
    FileId file = team.file(room, user, TestVoiceMessages.NAME, TestVoiceMessages.wav());
    return team.send(room, user, "text", "Listen", file);
  }

  private void save(Message message, Transcript transcript) {
    new TranscriptStore(team.stores.database())
        .save(message.allFiles().getFirst().fileId(), transcript);
  }

  @Test
  void shouldRestoreTheTranscriptOfEachFile() throws Exception {
    Path zip = team.export(OutputFormat.KODAMA, ExportScope.SERVER);
    assertThat(TestZips.read(zip).toString()).contains("\"made_by_model\":true");
    try (TestTeam to = new TestTeam(folder)) {
      to.importFrom(zip);

      RoomId room = new ExportStore(to.stores.database()).findRoomsByNameOrId("plans").getFirst();
      TranscriptStore transcripts = new TranscriptStore(to.stores.database());
      assertThat(to.messages(room))
          .map(message -> transcripts.find(message.allFiles().getFirst()))
          .containsExactly(
              Optional.of(ORIGINAL),
              Optional.of(FORWARDED),
              Optional.of(SILENCE),
              Optional.empty());
    }
  }

  @Test
  void shouldLabelAndEscapeTranscriptsInHtml() throws Exception {
    assertThat(TestZips.read(team.export(OutputFormat.HTML, ExportScope.ROOMS)).toString())
        .contains(
            "&lt;b&gt;見積<br>zqxspokenk</p><small>Transcript made by a model, at a.example",
            "zqxforwardedk",
            "No speech was found.");
  }
}
