package io.kodama.client.ws;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The client side of the WebSocket opening handshake (RFC 6455, 4.1). */
final class WebSocketHandshake {

  static final String PROTOCOL = "kodama.v1";

  private static final String GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

  /** Maximum size of the response headers. */
  private static final int MAX_HEADER_BYTES = 16 * 1024;

  private final Target target;
  private final String key;

  WebSocketHandshake(Target target, RandomGenerator random) {
    byte[] nonce = new byte[16];
    random.nextBytes(nonce);
    this.target = target;
    this.key = Base64.getEncoder().encodeToString(nonce);
  }

  void sendRequest(OutputStream out) throws IOException {
    String request =
        "GET "
            + target.path()
            + " HTTP/1.1\r\nHost: "
            + target.server().getRawAuthority()
            + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13"
            + "\r\nSec-WebSocket-Protocol: "
            + PROTOCOL
            + "\r\nSec-WebSocket-Key: "
            + key
            + "\r\n\r\n";
    out.write(request.getBytes(StandardCharsets.US_ASCII));
    out.flush();
  }

  /**
   * Reads and verifies the response, consuming nothing past its end.
   *
   * @throws HandshakeException if the response does not accept this upgrade
   */
  void verifyResponse(InputStream in) throws IOException {
    String[] lines = readHead(in).split("\r?\n");
    int status = parseStatus(lines[0]);
    Map<String, String> headers = parseHeaders(lines);
    if (status != 101) {
      throw rejection("upgrade refused: " + lines[0], status, headers);
    }
    if (!acceptKey(key).equals(headers.get("sec-websocket-accept"))) {
      throw rejection("invalid Sec-WebSocket-Accept header", status, headers);
    }
    String protocol = headers.get("sec-websocket-protocol");
    if (protocol != null && !protocol.equals(PROTOCOL)) {
      throw rejection("unexpected subprotocol: " + protocol, status, headers);
    }
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder(256);
    while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - 4)) < 0) {
      int c = in.read();
      if (c < 0) {
        throw new EOFException("closed during the upgrade");
      }
      if (head.append((char) c).length() > MAX_HEADER_BYTES) {
        throw new HandshakeException("the upgrade response headers are too long", 0, null);
      }
    }
    return head.toString();
  }

  private static int parseStatus(String line) {
    String[] words = line.split(" ", 3);
    return words.length > 1 && words[0].startsWith("HTTP/1.") && words[1].matches("\\d{3}")
        ? Integer.parseInt(words[1])
        : 0;
  }

  private static Map<String, String> parseHeaders(String[] lines) {
    Map<String, String> headers = new HashMap<>();
    for (int i = 1; i < lines.length; i++) {
      int colon = lines[i].indexOf(':');
      if (colon > 0) {
        headers.put(
            lines[i].substring(0, colon).toLowerCase(Locale.ROOT),
            lines[i].substring(colon + 1).strip());
      }
    }
    return headers;
  }

  private static HandshakeException rejection(
      String message, int status, Map<String, String> headers) {
    String value = headers.getOrDefault("retry-after", "");
    @Nullable Duration retryAfter =
        value.matches("\\d{1,9}") ? Duration.ofSeconds(Long.parseLong(value)) : null;
    return new HandshakeException(message, status, retryAfter);
  }

  /** Returns the expected {@code Sec-WebSocket-Accept} value for a key. */
  static String acceptKey(String key) {
    try {
      byte[] sha1 =
          MessageDigest.getInstance("SHA-1")
              .digest((key + GUID).getBytes(StandardCharsets.US_ASCII));
      return Base64.getEncoder().encodeToString(sha1);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-1 is not available", e);
    }
  }
}
