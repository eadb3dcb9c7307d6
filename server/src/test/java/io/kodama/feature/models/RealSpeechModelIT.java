package io.kodama.feature.models;

import static java.util.Comparator.comparingInt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.feature.attachments.TestVoiceMessages;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the API with whisper.cpp. No assertion depends on which words the model recognizes. */
@Tag("long")
@Requires({Program.WHISPER, Program.WEIGHTS, Program.SPEECH})
class RealSpeechModelIT {
  @AutoClose private static RealModelServer whisper;

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final RoomId room = api.createGroup(ann);
  private final Map<String, String> settings =
      Map.of("model.speech-url", whisper.url(), "model.speech-name", "whisper-tiny");

  @BeforeAll
  static void startServer(@TempDir Path folder) throws IOException {
    whisper = RealModelServer.whisper(folder);
  }

  @AfterEach
  void disconnect() {
    api.resetConfig();
  }

  @Test
  void shouldPassTheConnectionTest() {
    TestResponse result = api.admin().post("/admin/model/test", Map.of("values", settings));

    assertThat(result.text("ok")).as(result.body()).isEqualTo("true");
    assertThat(result.fieldValues("steps", "name")).containsExactly("speech");
  }

  /** The formats are those that browsers record. */
  @ParameterizedTest
  @CsvSource({
    "voice-message-1.weba, -c:a libopus -f webm",
    "voice-message-1.m4a, -c:a aac -movflags frag_keyframe+empty_moov -f mp4"
  })
  void shouldFindSpeechByItsTranscript(String name, String format, @TempDir Path folder)
      throws IOException {
    String record =
        "espeak-ng -s 140 -w speech.wav 'Good morning. Please call the customer before Friday.'"
            + " && ffmpeg -nostdin -i speech.wav %s %s".formatted(format, name);
    RealModelServer.run(new ProcessBuilder("sh", "-c", record).directory(folder.toFile()));
    FileId file = TestVoiceMessages.send(ann, room, name, Files.readAllBytes(folder.resolve(name)));

    String text = transcribe(file).text("text");

    assertThat(text).isNotBlank();
    String word = Stream.of(text.split("\\P{L}+")).max(comparingInt(String::length)).orElseThrow();
    await()
        .untilAsserted(
            () ->
                assertThat(
                        ann.get("/search?close=true&q=" + word).json().findValues("file_matches"))
                    .map(matches -> matches.at("/0/file_id").asText())
                    .contains(file.toString()));
  }

  private TestResponse transcribe(FileId file) {
    api.runtimeSettings().updateAsOperator(settings);
    TestResponse response =
        await()
            .atMost(Duration.ofMinutes(5))
            .until(
                () -> ann.post("/files/" + file + "/transcript"),
                one -> !one.json().path("status").asText().equals("pending"));
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response;
  }
}
