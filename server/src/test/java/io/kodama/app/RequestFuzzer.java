package io.kodama.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.regex.Pattern.CASE_INSENSITIVE;

import io.kodama.InputMutator;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests over one connection, most with a malformed path, query, header or body. Requests
 * that are also invalid HTTP use a separate connection. Blocks.
 */
final class RequestFuzzer {

  private static final int TIMEOUT_MILLIS = 60_000;
  private static final int REQUESTS_PER_ROOM = 50;

  /**
   * Matches responses after which the server closes the connection, such as to invalid HTTP or an
   * oversized request.
   */
  private static final Pattern CLOSING_RESPONSE =
      Pattern.compile("^HTTP/1.[01] (400|408|413|414|431)|\r\nconnection: close", CASE_INSENSITIVE);

  /** The response echoes the request's protocol, even an unknown one. */
  private static final Pattern STATUS = Pattern.compile("^\\S+/\\S+ (\\d{3})");

  /** Matches a known protocol at the end of the request line. */
  private static final Pattern KNOWN_PROTOCOL = Pattern.compile("\\A[^\\n]* HTTP/1[.][01]\\r?\\n");

  private static final Pattern LENGTH =
      Pattern.compile("\r\ncontent-length: (\\d+)", CASE_INSENSITIVE);
  private static final Pattern CHUNKED =
      Pattern.compile("transfer-encoding: *chunked", Pattern.CASE_INSENSITIVE);

  private static final Pattern ROOM_ID = Pattern.compile("\"room_id\":\"(\\d+)\"");

  private final FuzzTarget target;
  private final Random random;
  private final List<FuzzTarget.Example> examples;
  private String room = "1";

  RequestFuzzer(FuzzTarget target, Random random) {
    this.target = target;
    this.random = random;
    this.examples = target.requests();
  }

  Void run(AtomicLong remaining) throws IOException {
    while (remaining.get() > 0) {
      try (Socket socket = connect()) {
        InputStream in = new BufferedInputStream(socket.getInputStream());
        boolean open = true;
        for (int i = 0; open && remaining.getAndDecrement() > 0; i++) {
          if (i % REQUESTS_PER_ROOM == 0) {
            room = newRoom(socket, in);
          }
          byte[] request = request();
          if (random.nextInt(20) == 0) {
            exchangeOnNewConnection(InputMutator.mutateBytes(random, request));
          } else {
            open = exchange(socket, in, request) != null;
          }
        }
      }
    }
    return null;
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(target.server().getHost(), target.server().getPort());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.setTcpNoDelay(true);
    return socket;
  }

  /**
   * Creates a new room, so that later requests do not depend on what earlier ones did to the
   * previous room.
   */
  private String newRoom(Socket socket, InputStream in) throws IOException {
    byte[] body = "{\"room_type\":\"group\"}".getBytes(UTF_8);
    String response =
        exchange(socket, in, request("POST", "/api/v1/rooms", target.caller().token(), body));
    Matcher id = ROOM_ID.matcher(String.valueOf(response));
    if (!id.find()) {
      throw new AssertionError("the fuzzer can no longer create a room: " + response);
    }
    return id.group(1);
  }

  private byte[] request() {
    FuzzTarget.Example example = examples.get(random.nextInt(examples.size()));
    // Administrators can archive or delete any room, including the one that must stay undisturbed.
    boolean isAdminRoute = example.path().contains("/admin/");
    String in = random.nextInt(8) == 0 && !isAdminRoute ? target.closedRoom() : room;
    String path = target.withRealIds(example.path(), in);
    if (random.nextInt(4) == 0) {
      String[] parts = path.split("/", -1);
      parts[random.nextInt(parts.length)] = encoded(InputMutator.hostileText(random));
      path = "/" + String.join("/", parts).replaceFirst("^/+", "");
    }
    if (random.nextInt(3) == 0) {
      List<String> names =
          List.of("limit", "cursor", "query", "after_seq", "before_seq", "device_id", "after");
      String name = names.get(random.nextInt(names.size()));
      path += "?" + name + "=" + encoded(InputMutator.hostileText(random));
    }
    String token =
        switch (random.nextInt(12)) {
          case 0 -> "";
          case 1 -> encoded(InputMutator.hostileText(random));
          default -> isAdminRoute ? target.caller().apiKey() : target.caller().token();
        };
    String body = target.withRealIds(example.body(), in);
    if (example.path().endsWith("/admin/user-actions")) {
      // A deactivated caller would get only 401 responses for the rest of the run.
      body = body.replace(target.caller().userId(), target.otherUser());
    }
    return request(
        example.method(),
        path,
        token,
        body.isEmpty() || random.nextInt(5) == 0
            ? body.getBytes(UTF_8)
            : InputMutator.mutateJson(random, body));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text.substring(0, Math.min(text.length(), 300)), UTF_8);
  }

  private static byte[] request(String method, String path, String token, byte[] body) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(
        "%s %s HTTP/1.1\r\nHost: kodama\r\nAuthorization: Bearer %s\r\nContent-Length: %d\r\n\r\n"
            .formatted(method, path, token, body.length)
            .getBytes(ISO_8859_1));
    out.writeBytes(body);
    return out.toByteArray();
  }

  /** Returns the response body, or null if the server closes the connection after the response. */
  private @Nullable String exchange(Socket socket, InputStream in, byte[] request)
      throws IOException {
    try {
      socket.getOutputStream().write(request);
      String head = readHead(in);
      String body = new String(readBody(head, in), UTF_8);
      check(head + body, request);
      return CLOSING_RESPONSE.matcher(head).find() ? null : body;
    } catch (IOException e) {
      throw new AssertionError("no answer to " + describe(request), e);
    }
  }

  /**
   * Sends a possibly invalid request on a separate connection. The server may choose the response
   * but must not hang.
   */
  private void exchangeOnNewConnection(byte[] request) throws IOException {
    try (Socket socket = connect()) {
      try {
        socket.getOutputStream().write(request);
        socket.shutdownOutput();
        String response = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        if (!response.isEmpty()) {
          check(response, request);
        }
      } catch (SocketTimeoutException e) {
        throw new AssertionError("the connection stands still after " + describe(request), e);
      } catch (IOException e) {
        target.count("reset");
      }
    }
  }

  /**
   * Fails on a server error, and on an error that only the database detected. The latter means that
   * the server lacks a validation or that two requests conflicted.
   */
  private void check(String response, byte[] request) {
    Matcher line = STATUS.matcher(response);
    if (!line.find()) {
      throw new AssertionError("no HTTP: " + response + " to " + describe(request));
    }
    String status = line.group(1);
    target.count(status);
    boolean isUnknownProtocol =
        status.equals("501") && !KNOWN_PROTOCOL.matcher(describe(request)).find();
    boolean rejectedByStore = status.equals("422") && response.contains("cannot be stored");
    if ((status.startsWith("5") && !isUnknownProtocol) || rejectedByStore) {
      throw new AssertionError(response + " to " + describe(request));
    }
  }

  private static String describe(byte[] request) {
    String text = new String(request, ISO_8859_1);
    return text.substring(0, Math.min(text.length(), 2_000));
  }

  private static String readHead(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (!head.toString().endsWith("\r\n\r\n")) {
      int c = in.read();
      if (c < 0) {
        throw new IOException("closed in the middle of a head: " + head);
      }
      head.append((char) c);
    }
    return head.toString();
  }

  /** Reads a chunked body. Each chunk is preceded by its length, and the last one is empty. */
  private static byte[] readChunks(InputStream in) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    while (true) {
      StringBuilder line = new StringBuilder();
      for (int c = in.read(); c != '\n'; c = in.read()) {
        if (c < 0) {
          throw new IOException("closed in the middle of a chunk");
        }
        line.append((char) c);
      }
      int length = Integer.parseInt(line.toString().strip(), 16);
      body.writeBytes(in.readNBytes(length));
      in.readNBytes(2);
      if (length == 0) {
        return body.toByteArray();
      }
    }
  }

  private static byte[] readBody(String head, InputStream in) throws IOException {
    if (CHUNKED.matcher(head).find()) {
      return readChunks(in);
    }
    Matcher length = LENGTH.matcher(head);
    return length.find() ? in.readNBytes(Integer.parseInt(length.group(1))) : new byte[0];
  }
}
