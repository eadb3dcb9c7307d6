package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.fake.FakeConnection;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.file.FileCursors;
import io.kodama.client.file.FileOutbox;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.Message;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests restarting a client whose state is stored on disk. */
class ClientRestartIT extends ClientFixture {

  @TempDir Path folder;

  @Test
  void shouldResumeAfterRestart() {
    server.withBehaviour(
        new FakeServerBehaviour() {
          @Override
          public SendOutcome onSend(FakeConnection connection, ClientFrame.Send send) {
            return send.content().equals("1") ? SendOutcome.ACK : SendOutcome.SWALLOW;
          }
        });
    KodamaClient first = connectAndAwaitOnline(onDisk());
    awaitResult(first.send("a", "1"));
    assertThat(first.send("a", "2").toCompletableFuture()).isNotDone();
    assertThat(first.send("a", "3").toCompletableFuture()).isNotDone();
    await().untilAsserted(() -> assertThat(recorder.seqs("a")).containsExactly(1L));
    first.close();
    server.post("a", "while it was away");
    server.withBehaviour(new FakeServerBehaviour() {});

    KodamaClient second = connectAndAwaitOnline(onDisk());
    await().untilAsserted(() -> assertThat(second.pending()).isZero());
    await().untilAsserted(() -> assertThat(recorder.seqs("a")).containsExactly(1L, 2L, 3L, 4L));
    assertThat(server.log("a"))
        .extracting(Message::content)
        .containsExactly("1", "while it was away", "2", "3");
  }

  private KodamaClient.Builder onDisk() {
    return builder()
        .outbox(FileOutbox.open(folder.resolve("outbox")))
        .cursors(FileCursors.open(folder.resolve("cursors")));
  }
}
