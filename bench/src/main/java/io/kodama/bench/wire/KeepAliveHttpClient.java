package io.kodama.bench.wire;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * A minimal keep-alive HTTP connection for sequential requests by one user. It uses little CPU
 * because the generator competes with the server. Not thread-safe.
 */
public final class KeepAliveHttpClient implements AutoCloseable {

  private static final int TIMEOUT_MS = 30_000;

  private final URI api;
  private final String headers;
  private Socket socket;
  private InputStream in;
  private byte[] body = {};

  public KeepAliveHttpClient(URI api, String token) throws IOException {
    this.api = api;
    this.headers =
        " HTTP/1.1\r\nHost: " + api.getRawAuthority() + "\r\nAuthorization: Bearer " + token;
    connect();
  }

  private void connect() throws IOException {
    socket = new Socket(api.getHost(), api.getPort() > 0 ? api.getPort() : 80);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MS);
    in = new BufferedInputStream(socket.getInputStream(), 64 * 1024);
  }

  /**
   * Sends a GET request and returns the response body.
   *
   * @throws IOException on an I/O error or if the server rejects the request
   */
  public byte[] get(String path) throws IOException {
    int status = execute("GET " + path + headers + "\r\n\r\n");
    if (status != 200) {
      throw new IOException(status + " " + new String(body, StandardCharsets.UTF_8));
    }
    return body;
  }

  /**
   * Sends a PATCH request and returns the status code.
   *
   * @param json the body, in ASCII
   */
  public int patch(String path, String json) throws IOException {
    return send("PATCH", path, json);
  }

  /** Sends a POST request and returns the status code. */
  public int post(String path, String json) throws IOException {
    return send("POST", path, json);
  }

  /** Sends a POST request and returns the whole response. */
  public HttpReply postForReply(String path, String json) throws IOException {
    return sendForReply("POST", path, json);
  }

  /** Sends a request and returns the whole response. The body is empty for GET. */
  public HttpReply sendForReply(String method, String path, String json) throws IOException {
    int status = send(method, path, json);
    return new HttpReply(status, false, body);
  }

  private int send(String method, String path, String json) throws IOException {
    return execute(
        method
            + " "
            + path
            + headers
            + "\r\nContent-Type: application/json\r\nContent-Length: "
            + json.getBytes(StandardCharsets.UTF_8).length
            + "\r\n\r\n"
            + json);
  }

  private int execute(String request) throws IOException {
    if (socket.isClosed()) {
      connect();
    }
    socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
    int status = Integer.parseInt(readLine().split(" ", 3)[1]);
    int length = 0;
    boolean closes = false;
    boolean chunked = false;
    for (String header = readLine(); !header.isEmpty(); header = readLine()) {
      if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
        length = Integer.parseInt(header.substring(header.indexOf(':') + 1).strip());
      }
      closes |= header.equalsIgnoreCase("Connection: close");
      chunked |= header.equalsIgnoreCase("Transfer-Encoding: chunked");
    }
    body = chunked ? readChunks() : in.readNBytes(length);
    if (closes) {
      socket.close();
    }
    return status;
  }

  private byte[] readChunks() throws IOException {
    ByteArrayOutputStream chunks = new ByteArrayOutputStream();
    int size;
    do {
      size = Integer.parseInt(readLine(), 16);
      chunks.write(in.readNBytes(size));
      readLine();
    } while (size > 0);
    return chunks.toByteArray();
  }

  private String readLine() throws IOException {
    StringBuilder line = new StringBuilder(64);
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new IOException("the server closed the connection");
      }
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return line.toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
