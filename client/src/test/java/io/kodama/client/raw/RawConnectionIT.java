package io.kodama.client.raw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kodama.client.fake.FakeServer;
import io.kodama.client.fake.FakeServerBehaviour;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RawConnectionIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final FakeServer server = new FakeServer().room("a");

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void shouldSendAndAwaitFrames() throws IOException {
    try (RawConnection connection = RawConnection.open(server.uri())) {
      assertThat(connection.hello("t", "d").rooms()).hasSize(1);
      connection.send(new ClientFrame.Send("c", "a", "x", "text"));
      assertThat(connection.await(ServerFrame.Live.class, TIMEOUT).message().content())
          .isEqualTo("x");
      assertThat(connection.await(ServerFrame.Ack.class, TIMEOUT).clientId()).isEqualTo("c");
      assertThat(connection.texts()).hasSize(3);
      assertThatThrownBy(() -> connection.await(ServerFrame.Pong.class, Duration.ofMillis(20)))
          .isInstanceOf(AssertionError.class);

      server.connection().ping("p");
      await().untilAsserted(() -> assertThat(server.connection().pongs()).hasSize(1));
      server.connection().close(4409);
      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(4409);
      assertThat(connection.isClosed()).isTrue();
      assertThatThrownBy(() -> connection.await(ServerFrame.Pong.class, TIMEOUT))
          .hasMessageContaining("4409");
    }
  }

  @Test
  void shouldReportAbnormalCloseWhenServerDrops() throws IOException {
    try (RawConnection connection = RawConnection.open(server.uri())) {
      connection.hello("t", "d");
      server.connection().drop();

      assertThat(connection.awaitClose(TIMEOUT)).isEqualTo(RawConnection.ABNORMAL);
    }
  }

  @Test
  void shouldReportRejectedUpgrade() {
    server.withBehaviour(
        new FakeServerBehaviour() {
          @Override
          public int onUpgrade(int connection) {
            return 503;
          }
        });

    assertThatThrownBy(() -> RawConnection.open(server.uri(), List.of()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("503");
  }

  @Test
  void shouldPauseAndResumeReading() throws IOException {
    try (RawConnection connection = RawConnection.open(server.uri())) {
      connection.hello("t", "d");
      connection.pauseReading();
      server.post("a", "may be read, since it may have been awaited already");
      server.post("a", "not read");
      server.post("a", "not read");
      connection.send(new ClientFrame.Ping());
      await()
          .untilAsserted(
              () ->
                  assertThat(server.connection().receivedFrames(ClientFrame.Ping.class))
                      .hasSize(1));
      assertThat(connection.texts()).hasSizeLessThanOrEqualTo(2);

      connection.resumeReading();
      connection.await(ServerFrame.Pong.class, TIMEOUT);
      assertThat(connection.texts()).hasSize(5);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 125, 126, 65_535, 65_536})
  void shouldRoundTripMaskedAndUnmaskedFrames(int length) throws IOException {
    byte[] payload = new byte[length];
    new Random(length).nextBytes(payload);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FrameStream.write(bytes, new RawFrame(true, RawFrame.BINARY, payload));
    FrameStream.writeMasked(bytes, new RawFrame(false, RawFrame.TEXT, payload), new Random(1));
    ByteArrayInputStream in = new ByteArrayInputStream(bytes.toByteArray());

    RawFrame plain = FrameStream.read(in);
    assertThat(plain.fin()).isTrue();
    assertThat(plain.opcode()).isEqualTo(RawFrame.BINARY);
    assertThat(plain.payload()).isEqualTo(payload);
    RawFrame masked = FrameStream.read(in);
    assertThat(masked.fin()).isFalse();
    assertThat(masked.payload()).isEqualTo(payload);
    assertThatThrownBy(() -> FrameStream.read(in)).isInstanceOf(IOException.class);
  }

  @Test
  void shouldEncodeRfcExamples() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FrameStream.write(bytes, RawFrame.text("Hello"));

    assertThat(bytes.toByteArray())
        .isEqualTo("\u0081\u0005Hello".getBytes(StandardCharsets.ISO_8859_1));
    assertThat(RawFrame.close(1012, "bye").closeCode()).isEqualTo(1012);
    assertThat(RawFrame.close(1012, "bye").closeReason()).isEqualTo("bye");
    assertThat(new RawFrame(true, RawFrame.CLOSE, new byte[0]).closeCode()).isEqualTo(1005);
  }
}
