package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.frame.LiveEvent;
import io.kodama.client.frame.NewPost;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.ProblemException;
import io.kodama.client.http.StreamState;
import io.kodama.client.http.StubServer;
import io.kodama.client.http.StubServer.StubResponse;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how stream writers and readers handle failures. */
@Tag("system")
class StreamRecoveryIT {

  private static final StubResponse OK =
      StubResponse.json(
          200,
          """
          {"room_id":"5","seq":1,"message_id":"9","user_id":"2","client_id":"c","content":"a",
           "timestamp":"2026-05-01T12:00:00.123Z"}
          """);

  private final StubServer server = new StubServer();

  @AfterEach
  void close() {
    server.close();
  }

  private StreamWriter start(String text, StubResponse... firstResponses) {
    Queue<StubResponse> responses = new ConcurrentLinkedQueue<>(List.of(firstResponses));
    server.respondWith(request -> Objects.requireNonNullElse(responses.poll(), OK));
    return StreamWriter.start(KodamaApi.at(server.uri()), NewPost.to("5", text));
  }

  private void awaitPieces(String... expected) {
    await()
        .untilAsserted(
            () ->
                assertThat(server.requests())
                    .filteredOn(request -> request.target().endsWith("/append"))
                    .map(
                        request ->
                            request.body().get("offset") + request.body().get("text").asText())
                    .containsExactly(expected));
  }

  @Test
  void shouldRetryAndResendTextThatServerHasLost() {
    StubResponse busy = StubResponse.problem(503, "busy", "");
    StreamWriter writer =
        start(
            "a" + "🌸".charAt(0),
            busy,
            OK,
            busy,
            OK,
            StubResponse.problem(409, "offset_mismatch", ""));
    awaitPieces("0a", "0a");
    writer.append("🌸".substring(1));
    awaitPieces("0a", "0a", "1🌸", "0a🌸");
    assertThat(server.requests().get(1)).isEqualTo(server.requests().get(0));
  }

  @Test
  void shouldFinishInterruptedStreamWithAllAcceptedText() {
    StreamWriter writer = start("a", OK, StubResponse.problem(409, "closed", ""));
    awaitPieces("0a");
    writer.append("b");
    assertThatIllegalArgumentException().isThrownBy(() -> writer.append("木".repeat(11_000)));
    writer.finish();
    assertThat(server.requests().getLast().body().get("content").asText()).isEqualTo("ab");
  }

  @Test
  void shouldReportRejectionOnLaterAppend() {
    StreamWriter writer = start("a", OK, StubResponse.problem(409, "deleted", ""));
    await()
        .untilAsserted(
            () -> assertThatThrownBy(() -> writer.append("")).hasMessageContaining("deleted"));
  }

  @Test
  void shouldFetchLostPieceAndEndWithoutAccess() {
    AtomicReference<Supplier<StreamState>> source =
        new AtomicReference<>(() -> new StreamState("a", true));
    List<StreamState> states = new CopyOnWriteArrayList<>();
    try (StreamReader reader = new StreamReader("5", 1, () -> source.get().get(), states::add)) {
      Thread thread = Thread.startVirtualThread(reader::run);
      await().until(() -> !states.isEmpty());
      String piece = "{\"seq\":1,\"offset\":2,\"text\":\"c\"}";
      reader
          .eventListener()
          .onEvent(new LiveEvent("5", "$stream", piece, null, "2", null, null, 0));
      source.set(() -> new StreamState("ab", true));
      await().until(() -> states.size() == 2);
      source.set(
          () -> {
            throw new ProblemException(404, "not_found", "no such room", null);
          });
      reader.refresh();
      await().until(() -> !thread.isAlive());
    }
    assertThat(states)
        .containsExactly(
            new StreamState("a", true),
            new StreamState("abc", true),
            new StreamState("abc", false));
  }
}
