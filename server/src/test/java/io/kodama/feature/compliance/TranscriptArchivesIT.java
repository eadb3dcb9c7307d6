package io.kodama.feature.compliance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.feature.attachments.TestVoiceMessages;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that deletion, holds and the personal archive cover the transcript of a voice message. */
class TranscriptArchivesIT {
  private static final String TEXT = "zqxspokenk ".repeat(200).strip();

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser owner = api.createUser();
  private final ApiUser speaker = api.createUser();
  private final RoomId room = api.createGroup(owner, speaker);
  private final FileId file = TestVoiceMessages.send(speaker, room);

  enum Removal {
    MESSAGE,
    ROOM,
    SPEAKER
  }

  @BeforeEach
  void transcribe() {
    new TranscriptStore(api.database).save(file, new Transcript(TEXT, "whisper.example"));
  }

  private void remove(Removal removal) {
    switch (removal) {
      case MESSAGE -> speaker.delete("/rooms/" + room + "/messages/1");
      case ROOM -> {
        owner.delete("/rooms/" + room);
        api.database.purgeDeletedRooms(room);
      }
      case SPEAKER -> api.admin().delete("/admin/users/" + speaker.id() + "?messages=delete");
    }
    await().until(() -> !isIn("files"));
  }

  private boolean isIn(String table) {
    return api.database
        .query(Sql.parse("SELECT FROM " + table + " WHERE file_id = " + file))
        .exists();
  }

  private void assertHasTranscript(DownloadedArchive archive) {
    JsonNode transcripts = archive.json("transcripts.json");
    assertThat(transcripts).hasSize(1);
    assertThat(transcripts.at("/0/file_id").asText()).isEqualTo(file.toString());
    assertThat(transcripts.at("/0/text").asText()).isEqualTo(TEXT);
    assertThat(transcripts.at("/0/host").asText()).isEqualTo("whisper.example");
    assertThat(transcripts.at("/0/made_by_model").asBoolean()).isTrue();
  }

  @Test
  void shouldExportATranscriptOnlyToItsSpeaker() {
    assertHasTranscript(DownloadedArchive.download(speaker, "/users/me/archive"));
    assertThat(DownloadedArchive.download(owner, "/users/me/archive").files())
        .doesNotContainKey("transcripts.json");
  }

  @ParameterizedTest
  @EnumSource
  void shouldDeleteATranscriptWithItsFile(Removal removal) {
    remove(removal);

    assertThat(isIn("file_texts") || isIn("held_files")).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void shouldHoldATranscript(Removal removal) {
    String hold =
        "/admin/holds/"
            + api.admin()
                .post("/admin/holds", Map.of("user_id", speaker.id(), "reason", "Case"))
                .text("hold_id");
    try {
      assertHasTranscript(DownloadedArchive.download(api.admin(), hold + "/archive"));
      remove(removal);

      assertThat(owner.get("/files/" + file + "/transcript").status()).isEqualTo(404);
      DownloadedArchive archive = DownloadedArchive.download(api.admin(), hold + "/archive");
      assertHasTranscript(archive);
      assertThat(archive.files()).containsKey("files/" + file + " " + TestVoiceMessages.NAME);
    } finally {
      api.admin().delete(hold);
    }
  }
}
