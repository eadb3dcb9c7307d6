package io.kodama.client.ws;

import io.kodama.client.fake.FakeServer;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ServerSocketFactory;

/** Accepts one connection and runs a test script on it. */
final class ScriptedServer implements AutoCloseable {

  /** Handles the connection after the request has been read. */
  interface Script {
    void run(List<String> request, InputStream in, OutputStream out) throws IOException;
  }

  private final ServerSocket serverSocket;
  private final CompletableFuture<List<String>> request = new CompletableFuture<>();

  ScriptedServer(Script script) {
    this(ServerSocketFactory.getDefault(), script);
  }

  ScriptedServer(ServerSocketFactory factory, Script script) {
    try {
      serverSocket = factory.createServerSocket(0, 5, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().start(() -> serve(script));
  }

  /** Returns a server that accepts the upgrade before running the script. */
  static ScriptedServer upgrading(Script script) {
    return new ScriptedServer(
        (request, in, out) -> {
          acceptUpgrade(request, out);
          script.run(request, in, out);
        });
  }

  static void acceptUpgrade(List<String> request, OutputStream out) throws IOException {
    write(
        out,
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: upgrade\r\n"
            + "sec-websocket-accept:"
            + FakeServer.accept(header(request, "Sec-WebSocket-Key"))
            + "\r\n\r\n");
  }

  static void write(OutputStream out, String ascii) throws IOException {
    out.write(ascii.getBytes(StandardCharsets.ISO_8859_1));
    out.flush();
  }

  static String header(List<String> request, String name) {
    return request.stream()
        .filter(line -> line.startsWith(name + ": "))
        .map(line -> line.substring(name.length() + 2))
        .findFirst()
        .orElse("");
  }

  private void serve(Script script) {
    try (Socket socket = serverSocket.accept()) {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      StringBuilder head = new StringBuilder();
      while (!head.toString().endsWith("\r\n\r\n")) {
        int c = in.read();
        if (c < 0) {
          return;
        }
        head.append((char) c);
      }
      request.complete(head.toString().lines().toList());
      script.run(head.toString().lines().toList(), in, socket.getOutputStream());
    } catch (IOException e) {
      request.completeExceptionally(e);
    }
  }

  List<String> request() {
    return request.join();
  }

  URI uri(String scheme) {
    return URI.create(scheme + "://localhost:" + serverSocket.getLocalPort());
  }

  @Override
  public void close() {
    try {
      serverSocket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
