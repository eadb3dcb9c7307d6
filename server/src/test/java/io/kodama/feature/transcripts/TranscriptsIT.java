package io.kodama.feature.transcripts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.uploads.TestClamd;
import io.kodama.feature.attachments.TestVoiceMessages;
import io.kodama.feature.attachments.Transcript;
import io.kodama.feature.models.ModelsFeature;
import io.kodama.feature.models.StubModelServer;
import io.kodama.feature.models.StubModelServer.Response;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.version.Release;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who can make and read a transcript, and how often the model is called. */
class TranscriptsIT {
  private static final String TEXT = "The wisteria arrives on Friday.";

  private final ApiFixture api = ApiFixture.shared();
  @AutoClose private final StubModelServer model = new StubModelServer().connect(api);
  private final ApiUser ann = api.createUser();
  private final ApiUser ben = api.createUser();
  private final RoomId room = api.createChannel(api.newUsername(), ann, ben);
  private final FileId file = TestVoiceMessages.send(ann, room);
  private final String path = pathOf(file);

  @BeforeEach
  void scriptModel() {
    model.respond(_ -> Response.transcript(TEXT));
  }

  @AfterEach
  void resetConfig() {
    api.resetConfig();
  }

  private static String pathOf(Object file) {
    return "/files/" + file + "/transcript";
  }

  private static TestResponse transcribe(ApiUser user, String path) {
    return await().until(() -> user.post(path), response -> !response.body().contains("pending"));
  }

  private static CompletableFuture<TestResponse> startTranscription(ApiUser user, String path) {
    return CompletableFuture.supplyAsync(() -> transcribe(user, path), Thread::startVirtualThread);
  }

  private boolean linkHasTranscript(ApiUser user) {
    Map<String, ?> request = Map.of("file_ids", List.of(file.toString()), "preview", true);
    return user.post("/files/links", request).json().at("/links/0/has_transcript").asBoolean();
  }

  private void setStoredSize(long size) {
    api.database
        .query(Sql.parse("UPDATE files SET size = " + size + " WHERE file_id = " + file))
        .update();
  }

  private String forwardTo(RoomId target) {
    Map<String, Object> message = new HashMap<>(ApiFixture.newMessage("FYI"));
    message.put("forward", Map.of("room_id", room.toString(), "seq", 1));
    String messages = "/rooms/" + target + "/messages";
    ben.post(messages, message);
    return await()
        .until(() -> ben.get(messages).json().findValue("file_id"), Objects::nonNull)
        .asText();
  }

  @Test
  void shouldCallTheModelOnceForAllReadersAndOnlyOnRequest() {
    assertThat(ben.get(path).status()).isEqualTo(404);
    assertThat(linkHasTranscript(ben)).isFalse();
    assertThat(model.requests()).isEmpty();

    model.hang();
    var readers = List.of(startTranscription(ann, path), startTranscription(ben, path));
    await().until(() -> !model.requests().isEmpty());
    model.release();

    assertThat(readers).map(reader -> reader.join().text("text")).containsExactly(TEXT, TEXT);
    assertThat(ben.post(path).text("host")).isEqualTo("127.0.0.1");
    assertThat(model.requests()).hasSize(1);
    assertThat(model.requests().getFirst().body())
        .contains(new String(TestVoiceMessages.wav(), ISO_8859_1));
  }

  @Test
  @Tag("system")
  void shouldReportASlowModelAsPending() {
    model.hang();
    assertThat(ann.post(path).body()).isEqualTo("{\"status\":\"pending\"}");
    model.release();

    assertThat(transcribe(ann, path).text("text")).isEqualTo(TEXT);
    assertThat(model.requests()).hasSize(1);
  }

  @Test
  void shouldReturnAStoredTranscriptWithoutAModel() {
    transcribe(ann, path);
    api.resetConfig();

    assertThat(linkHasTranscript(ben)).isTrue();
    assertThat(ben.get(path).text("text")).isEqualTo(TEXT);
    assertThat(ben.post(path).text("text")).isEqualTo(TEXT);
    assertThat(ben.post(pathOf(TestVoiceMessages.send(ann, room))).text("reason"))
        .isEqualTo("model_not_connected");
  }

  @ParameterizedTest
  @ValueSource(strings = {" \n", " [BLANK_AUDIO]\n [BLANK_AUDIO]\n"})
  void shouldStoreSilence(String answer) {
    model.respond(_ -> Response.transcript(answer));

    assertThat(transcribe(ann, path).text("text")).isEmpty();
    assertThat(ben.post(path).text("status")).isEqualTo("done");
    assertThat(model.requests()).hasSize(1);
  }

  @Test
  void shouldStoreNoFailure() {
    model.respond(_ -> Response.error(500, "out of memory"));
    assertThat(transcribe(ann, path).text("reason")).isEqualTo("model_unavailable");
    model.respond(_ -> Response.transcript("a".repeat(Transcript.MAX_CHARS + 1)));
    assertThat(transcribe(ann, path).text("reason")).isEqualTo("model_bad_answer");

    model.respond(_ -> Response.transcript(TEXT));
    assertThat(transcribe(ann, path).text("text")).isEqualTo(TEXT);
  }

  @Test
  void shouldStoreNothingForAMessageThatIsDeletedMeanwhile() {
    model.hang();
    var reader = startTranscription(ben, path);
    await().until(() -> !model.requests().isEmpty());
    ann.delete("/rooms/" + room + "/messages/1");
    model.release();

    assertThat(reader.join().status()).isEqualTo(404);
    assertThat(
            api.database
                .query(Sql.parse("SELECT FROM file_texts WHERE file_id = " + file))
                .exists())
        .isFalse();
  }

  @Test
  void shouldNotSendAQueuedCallAfterTheRoomForbidsTheModel() {
    List<FileId> files = Stream.generate(() -> TestVoiceMessages.send(ann, room)).limit(4).toList();
    model.hang();
    var readers = files.stream().map(each -> startTranscription(ben, pathOf(each))).toList();
    model.awaitQueuedCall(api);

    ann.put("/rooms/" + room + "/model", Map.of("allowed", false));
    model.release();

    assertThat(readers).map(reader -> reader.join().status()).contains(403);
    assertThat(model.requests()).hasSize(3);
  }

  @Test
  void shouldShowATranscriptOnlyToReadersOfTheFile() {
    ApiUser outsider = api.createUser();
    assertThat(outsider.post(path + "?preview=true").status()).isEqualTo(404);
    assertThat(model.requests()).isEmpty();
    transcribe(ann, path);

    assertThat(outsider.get(path).status()).isEqualTo(404);
    assertThat(outsider.post(path).status()).isEqualTo(404);
    assertThat(outsider.get(path + "?preview=true").text("text")).isEqualTo(TEXT);
    assertThat(linkHasTranscript(outsider)).isTrue();
    assertThat(api.createGuest().get(path + "?preview=true").status()).isEqualTo(404);
  }

  @Test
  void shouldLetAGuestReadButNotMakeATranscript() {
    ApiUser guest = api.createGuest();
    RoomId group = api.createGroup(ann, guest, ben);
    String inGroup = pathOf(TestVoiceMessages.send(ann, group));

    assertThat(guest.post(inGroup).text("reason")).isEqualTo("model_not_allowed");
    transcribe(ann, inGroup);
    assertThat(guest.get(inGroup).text("text")).isEqualTo(TEXT);
    ben.delete("/rooms/" + group + "/members/" + ben.id());
    assertThat(ben.get(inGroup + "?preview=true").status()).isEqualTo(404);
  }

  @Test
  void shouldShareNoTranscriptWithAForwardOrAnIdenticalUpload() {
    transcribe(ann, path);
    RoomId target = api.createGroup(ben);
    String forward = pathOf(forwardTo(target));
    assertThat(ben.get(forward).status()).isEqualTo(404);
    assertThat(ben.get(pathOf(TestVoiceMessages.send(ben, room))).status()).isEqualTo(404);

    ben.put("/rooms/" + target + "/model", Map.of("allowed", false));
    assertThat(ben.post(forward).text("reason")).isEqualTo("model_not_allowed");
    ben.put("/rooms/" + target + "/model", Map.of("allowed", true));
    assertThat(transcribe(ben, forward).text("text")).isEqualTo(TEXT);
    assertThat(model.requests()).hasSize(2);
  }

  @Test
  void shouldRejectOtherFilesBeforeCallingTheModel() {
    byte[] wav = TestVoiceMessages.wav();
    String unsent =
        ann.post("/rooms/" + room + "/files?name=" + TestVoiceMessages.NAME, wav).text("file_id");
    FileId song = TestVoiceMessages.send(ann, room, "song.wav", wav);
    assertThat(ann.post(pathOf(unsent)).status()).isEqualTo(404);
    assertThat(ann.post(pathOf(song)).status()).isEqualTo(422);

    setStoredSize(TranscriptRoutes.MAX_BYTES + 1);
    try {
      assertThat(ann.post(path).status()).isEqualTo(413);
    } finally {
      setStoredSize(wav.length);
    }
    assertThat(model.requests()).isEmpty();
  }

  @Test
  @Tag("system")
  @Requires(Program.CLAMD)
  void shouldScanTheFileLikeADownload(@TempDir Path folder) throws IOException {
    try (TestClamd clamd = new TestClamd(folder, true)) {
      transcribe(ann, path);
      String untranscribed = pathOf(TestVoiceMessages.send(ann, room));
      api.configure("uploads.clamd", folder + "/stopped");
      assertThat(ben.get(path).text("reason")).isEqualTo("scanner_unavailable");
      assertThat(ben.post(untranscribed).text("reason")).isEqualTo("scanner_unavailable");

      api.configure("uploads.clamd", clamd.socket());
      clamd.restart("WAVEfmt ");
      assertThat(ben.get(path).text("reason")).isEqualTo("malware");
      assertThat(ben.post(untranscribed).text("reason")).isEqualTo("malware");
      assertThat(model.requests()).hasSize(1);

      clamd.restart(TestClamd.MARKER);
      assertThat(ben.get(path).text("text")).isEqualTo(TEXT);
    }
  }

  @Test
  void shouldMakeNoTranscriptDuringARollingUpgrade() {
    api.database.versions().setOldest(Release.PREVIOUS);
    try {
      assertThat(ann.post(path).text("detail")).contains(ModelsFeature.GATE.action());
      assertThat(model.requests()).isEmpty();
    } finally {
      api.database.versions().setOldest(Release.CURRENT);
    }
  }

  @Test
  void shouldFindATranscriptUntilItsMessageIsDeleted() {
    transcribe(ann, path);

    JsonNode match = await().until(this::searchForTranscript, found -> !found.isMissingNode());
    assertThat(match.path("file_id").asText()).isEqualTo(file.toString());
    assertThat(match.path("excerpt").asText()).isEqualTo(TEXT);
    ann.delete("/rooms/" + room + "/messages/1");
    assertThat(searchForTranscript().isMissingNode()).isTrue();
  }

  private JsonNode searchForTranscript() {
    return ben.get("/search?q=wisteria&close=true").json().at("/close_matches/0/file_matches/0");
  }
}
