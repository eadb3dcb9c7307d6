package io.kodama.platform.mail.smtp;

import io.kodama.LocalhostCertificate;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** An SMTP server with scripted replies. Supports one STARTTLS per connection. */
final class MailServerStub implements AutoCloseable {

  private final ServerSocket port;
  private final SSLContext tls;
  private final Map<String, String> replies;

  /** The commands received. Those received over TLS are prefixed with {@code *}. */
  final List<String> commands = new CopyOnWriteArrayList<>();

  /** The decoded XOAUTH2 responses, which are accepted only on a separate line. */
  final List<String> credentials = new CopyOnWriteArrayList<>();

  /** Every line received, including message headers and bodies. */
  final List<String> lines = new CopyOnWriteArrayList<>();

  /**
   * @param replies the replies, keyed by the first word of the command; an empty reply sends
   *     nothing
   */
  MailServerStub(LocalhostCertificate certificate, Map<String, String> replies) throws Exception {
    this.tls = certificate.serverContext();
    this.replies = replies;
    port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  int port() {
    return port.getLocalPort();
  }

  private void accept() {
    while (true) {
      try (Socket socket = port.accept()) {
        serve(socket, "");
      } catch (IOException e) {
        if (port.isClosed()) {
          return;
        }
      }
    }
  }

  private void serve(Socket socket, String mark) throws IOException {
    BufferedReader in =
        new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    if (mark.isEmpty()) {
      reply(socket, "220 ready");
    }
    boolean inData = false;
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      lines.add(line);
      if (inData) {
        inData = !line.equals(".");
        if (!inData) {
          reply(socket, "250 taken");
        }
        continue;
      }
      String word = line.split("[ :]", 2)[0];
      commands.add(mark + word);
      if (word.equals("STARTTLS")) {
        reply(socket, "220 go on");
        SSLSocket secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, null, true);
        serve(secure, "*");
        return;
      }
      if (line.equals("AUTH XOAUTH2")) {
        reply(socket, "334 ");
        credentials.add(
            new String(Base64.getDecoder().decode(in.readLine()), StandardCharsets.UTF_8));
        if (replies.getOrDefault(word, "").startsWith("5")) {
          reply(socket, "334 e30="); // Error details, which the client must acknowledge.
          in.readLine();
        }
      }
      inData = word.equals("DATA");
      String defaultReply =
          inData ? "354 go on" : word.equals("EHLO") ? "250-stub\r\n250 STARTTLS" : "250 fine";
      reply(socket, replies.getOrDefault(word, defaultReply));
    }
  }

  private static void reply(Socket socket, String line) throws IOException {
    if (!line.isEmpty()) {
      OutputStream out = socket.getOutputStream();
      out.write((line + "\r\n").getBytes(StandardCharsets.UTF_8));
      out.flush();
    }
  }

  @Override
  public void close() throws IOException {
    port.close();
  }
}
