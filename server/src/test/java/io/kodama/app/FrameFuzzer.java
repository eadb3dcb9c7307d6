package io.kodama.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.InputMutator;
import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.client.raw.RawFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends WebSocket frames, most with malformed JSON, and periodically checks that the connection
 * still responds. A frame that must close the connection is always the last one sent on it, and the
 * close code must match. This ensures that the server reads every counted frame. Blocks.
 */
final class FrameFuzzer {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int FRAMES_PER_PING = 50;
  private static final int FRAMES_PER_CONNECTION = 1_000;
  private static final int MAX_FRAME_BYTES = 256 * 1024;
  private static final int NORMAL = 1000;
  private static final int NOT_AUTHENTICATED = 4401;

  /**
   * The acceptable close codes. No input may cause an internal error (1011) or a disconnect without
   * a close frame.
   */
  private static final Set<Integer> ALLOWED_CLOSE_CODES =
      Set.of(NORMAL, 1002, 1003, 1007, 1009, NOT_AUTHENTICATED);

  private final FuzzTarget target;
  private final Random random;
  private final List<String> examples;
  private final String device;
  private String last = "";

  FrameFuzzer(FuzzTarget target, Random random) {
    this.target = target;
    this.random = random;
    this.examples = target.frames();
    this.device = "fuzzer-" + random.nextInt(1_000_000);
  }

  Void run(AtomicLong remaining) throws IOException {
    while (remaining.get() > 0) {
      try (RawConnection connection = RawConnection.open(target.server())) {
        try {
          talk(connection, remaining);
        } catch (IOException | AssertionError e) {
          throw new AssertionError("after " + last, e);
        }
        for (String text : connection.texts()) {
          if (text.contains("\"code\":\"internal\"")) {
            throw new AssertionError(text + " after " + last);
          }
        }
      }
    }
    return null;
  }

  private void talk(RawConnection connection, AtomicLong remaining) throws IOException {
    if (random.nextInt(100) == 0) {
      if (remaining.getAndDecrement() > 0) {
        sendLast(connection, text(), ALLOWED_CLOSE_CODES);
      }
      return;
    }
    connection.hello(target.caller().token(), device);
    for (int i = 1; i <= FRAMES_PER_CONNECTION && remaining.getAndDecrement() > 0; i++) {
      if (random.nextInt(100) == 0) {
        sendBroken(connection, text());
        return;
      }
      byte[] text = text();
      Set<Integer> codes = expectedCloseCodes(text);
      while (!codes.isEmpty() && random.nextInt(10) > 0) {
        // Most frames should reach an open connection.
        text = text();
        codes = expectedCloseCodes(text);
      }
      if (!codes.isEmpty()) {
        sendLast(connection, text, codes);
        return;
      }
      send(connection, new RawFrame(true, RawFrame.TEXT, text));
      if (i % FRAMES_PER_PING == 0) {
        awaitPong(connection);
      }
    }
    awaitPong(connection);
  }

  private static void awaitPong(RawConnection connection) throws IOException {
    connection.send(new ClientFrame.Ping());
    connection.await(ServerFrame.Pong.class, TIMEOUT);
  }

  private void send(RawConnection connection, RawFrame frame) throws IOException {
    byte[] payload = frame.payload();
    last = new String(payload, 0, Math.min(payload.length, 2_000), UTF_8);
    connection.sendFrame(frame);
    target.count("frame");
  }

  /** Sends a possibly invalid WebSocket frame. The server may wait for the rest of it. */
  private void sendBroken(RawConnection connection, byte[] text) throws IOException {
    byte[] payload = InputMutator.mutateBytes(random, text);
    awaitPong(connection);
    send(connection, new RawFrame(random.nextBoolean(), random.nextInt(16), payload));
    closeAndCheckCode(connection, ALLOWED_CLOSE_CODES);
  }

  private void sendLast(RawConnection connection, byte[] text, Set<Integer> codes)
      throws IOException {
    send(connection, new RawFrame(true, RawFrame.TEXT, text));
    closeAndCheckCode(connection, codes);
  }

  private void closeAndCheckCode(RawConnection connection, Set<Integer> codes) {
    try {
      connection.sendFrame(RawFrame.close(NORMAL, ""));
    } catch (IOException e) {
      // The server closed first and has sent its close code.
    }
    int code = connection.awaitClose(TIMEOUT);
    target.count("close " + code);
    if (!codes.contains(code)) {
      throw new AssertionError("closed with " + code + " instead of one of " + codes);
    }
  }

  /**
   * Returns the close codes that this frame may cause on an open connection. Empty for most frames.
   */
  private Set<Integer> expectedCloseCodes(byte[] text) {
    if (text.length > MAX_FRAME_BYTES) {
      return Set.of(1009);
    }
    String read;
    try {
      read = UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString();
    } catch (CharacterCodingException e) {
      return Set.of(1007);
    }
    boolean isForeignHello =
        read.contains("\"hello\"")
            && !(read.contains('"' + target.caller().token() + '"')
                && read.contains('"' + device + '"'));
    // The frame may also be malformed, which causes an error response instead.
    return isForeignHello ? Set.of(NORMAL, NOT_AUTHENTICATED) : Set.of();
  }

  private byte[] text() {
    String room = random.nextInt(4) == 0 ? target.closedRoom() : target.openRoom();
    String example =
        target
            .withRealIds(examples.get(random.nextInt(examples.size())), room)
            .replaceFirst("0b8a9b6c-3c56-4b5e-9d5e-0d6f7a3c1e2f", uuid())
            .replace("phone-1", device);
    return random.nextInt(5) == 0
        ? example.getBytes(UTF_8)
        : InputMutator.mutateJson(random, example);
  }

  private String uuid() {
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }
}
