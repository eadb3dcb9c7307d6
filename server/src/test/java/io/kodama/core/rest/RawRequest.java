package io.kodama.core.rest;

import io.kodama.app.api.TestResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends raw bytes that no HTTP client would send, and reads the server's response. */
public final class RawRequest implements AutoCloseable {

  private final Socket socket;

  private RawRequest(URI server) throws IOException {
    socket = new Socket(server.getHost(), server.getPort());
    socket.setSoTimeout(60_000);
  }

  public static RawRequest to(URI server, String text) {
    try {
      RawRequest request = new RawRequest(server);
      request.send(text);
      return request;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void send(String text) {
    try {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      socket.getOutputStream().flush();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Ends the request early and waits until the server has closed the connection. */
  void abort() throws IOException {
    socket.shutdownOutput();
    readAll();
  }

  public void skip(int bytes) {
    try {
      socket.getInputStream().skipNBytes(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads until the server closes the connection. */
  public String readAll() {
    ByteArrayOutputStream received = new ByteArrayOutputStream();
    try {
      socket.getInputStream().transferTo(received);
    } catch (SocketException e) {
      // The server reset the connection instead of closing it. Keep the bytes received so far.
      received.writeBytes("\n(reset)".getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return received.toString(StandardCharsets.UTF_8);
  }

  /** Reads the status line and headers, up to the first empty line. */
  public String readHead() {
    StringBuilder head = new StringBuilder();
    try {
      while (head.indexOf("\r\n\r\n") < 0) {
        int next = socket.getInputStream().read();
        if (next < 0) {
          break;
        }
        head.append((char) next);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return head.toString();
  }

  /** Reads the only response of a connection that the server then closes. */
  public TestResponse readResponse() {
    String text = readAll();
    close();
    int bodyAt = text.indexOf("\r\n\r\n");
    List<String> lines = List.of(text.substring(0, bodyAt).split("\r\n", -1));
    Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String line : lines.subList(1, lines.size())) {
      String[] header = line.split(": ?", 2);
      headers.computeIfAbsent(header[0], name -> new ArrayList<>()).add(header[1]);
    }
    return new TestResponse(
        Integer.parseInt(lines.getFirst().split(" ", 3)[1]),
        HttpHeaders.of(headers, (name, value) -> true),
        text.substring(bodyAt + 4));
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
