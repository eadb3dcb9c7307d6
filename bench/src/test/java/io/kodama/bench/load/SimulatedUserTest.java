package io.kodama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.bench.wire.ClientIdCodec;
import io.kodama.bench.wire.SendTemplate;
import io.kodama.bench.wire.WebSocketConnector;
import io.kodama.client.frame.FrameCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class SimulatedUserTest {

  private static final String EMPTY_PAGE =
      "{\"type\":\"sync\",\"room_id\":\"7\",\"messages\":[],\"has_more\":true}";
  private static final String ERROR =
      "{\"type\":\"error\",\"code\":\"internal\",\"message\":\"no\",\"room_id\":\"7\"}";

  private final ClientIdCodec ids = new ClientIdCodec(UUID.randomUUID());
  private final MessageLedger ledger = new MessageLedger(ids);

  /** A server that announces history but gives the same response to every sync request. */
  private static final class FixedResponseServer implements AutoCloseable {
    private final ServerSocket serverSocket =
        new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final AtomicInteger syncRequests = new AtomicInteger();

    FixedResponseServer(String response) throws IOException {
      Thread.ofVirtual()
          .start(
              () -> {
                try (Socket socket = serverSocket.accept()) {
                  serve(socket, response);
                } catch (IOException e) {
                  // The test has finished.
                }
              });
    }

    private void serve(Socket socket, String response) throws IOException {
      DataInputStream in = new DataInputStream(socket.getInputStream());
      OutputStream out = socket.getOutputStream();
      StringBuilder head = new StringBuilder();
      while (head.indexOf("\r\n\r\n") < 0) {
        head.append((char) in.readUnsignedByte());
      }
      out.write("HTTP/1.1 101 Yes\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      while (true) {
        String frame = read(in);
        if (frame.contains("\"hello\"")) {
          write(
              out,
              "{\"type\":\"welcome\",\"user_id\":\"1\",\"device_id\":\"bench\",\"session_id\":\"s\","
                  + "\"server_id\":\"x\",\"heartbeat_ms\":30000,\"max_content\":4000,"
                  + "\"rooms\":[{\"room_id\":\"7\",\"last_seq\":5,\"read_seq\":0}]}");
        } else if (frame.contains("\"sync\"")) {
          syncRequests.incrementAndGet();
          write(out, response);
        }
      }
    }

    private static String read(DataInputStream in) throws IOException {
      in.readUnsignedByte();
      int length = in.readUnsignedByte() & 0x7F;
      length = length == 126 ? in.readUnsignedShort() : length;
      in.readInt(); // the masking key is zero
      return new String(in.readNBytes(length), StandardCharsets.UTF_8);
    }

    private static void write(OutputStream out, String text) throws IOException {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      out.write(0x81);
      if (bytes.length < 126) {
        out.write(bytes.length);
      } else {
        out.write(126);
        out.write(bytes.length >> 8);
        out.write(bytes.length);
      }
      out.write(bytes);
      out.flush();
    }

    @Override
    public void close() throws IOException {
      serverSocket.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {EMPTY_PAGE, ERROR})
  void shouldRetrySyncWithBackoff(String response) throws Exception {
    SimulatedRoom room =
        new SimulatedRoom(0, "7", new SendTemplate(ids, new FrameCodec(), "7", "x"), 1);
    try (FixedResponseServer server = new FixedResponseServer(response);
        WebSocketConnector sockets = new WebSocketConnector(1, ids)) {
      record Retry(Runnable task, long delayMillis) {}
      BlockingQueue<Retry> retries = new LinkedBlockingQueue<>();
      SimulatedUser member =
          new SimulatedUser(
              0,
              "1",
              "token",
              ledger,
              sockets,
              List.of(room),
              null,
              (loop, task, delayMillis) -> retries.add(new Retry(task, delayMillis)));
      URI uri = URI.create("http://127.0.0.1:" + server.serverSocket.getLocalPort());
      member.connect(List.of(uri)).get(60, TimeUnit.SECONDS);

      long waitedMillis = 0;
      for (int requests = 1; requests < 12; requests++) {
        await().until(() -> !retries.isEmpty());
        Retry retry = retries.remove();
        assertThat(server.syncRequests).hasValue(requests);
        waitedMillis += retry.delayMillis();
        member.loop().execute(retry.task());
      }

      // The delays are random. The probability that eleven add up to a second or less is below
      // 1e-9.
      assertThat(waitedMillis).as("delay before the twelfth request").isGreaterThan(1_000);
      member.disconnect();
    }
  }

  @Test
  void shouldEncodeMessageNumberInClientId() {
    assertThat(ids.parse(ids.format(0xABC))).isEqualTo(0xABC);
  }
}
