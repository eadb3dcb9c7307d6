package io.kodama.platform.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.TestServers;
import io.kodama.local.KodamaProcess;
import io.kodama.local.S3Server;
import io.kodama.local.ServerProgram;
import io.kodama.platform.blob.s3.TestS3Server;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Runs a server and an import that can reach their origins only through the manual's Squid. */
@EnabledIf("isRoot")
@Tag("system")
@Requires({Program.SQUID, Program.CADDY, Program.NAMESPACES})
class OutboundProxyIT {

  private static final String SETTINGS =
      """
      data.dir: data
      http.host: 0.0.0.0
      http.port: 443
      http.public-url: https://chat.test
      http.acme-domain: chat.test
      http.acme-directory: https://acme.origin.test/acme/local/directory
      outbound.proxy: http://kodama:p%40ss+word@10.64.0.1:3128
      outbound.proxy-exceptions: [direct.origin.test]
      outbound.allowed-networks: [10.64.0.1]
      files.s3.endpoint: https://s3.origin.test
      files.s3.prefix: proxied/
      files.s3.timeout: 1m
      openid.company.issuer: https://sso.origin.test
      openid.company.client-id: kodama
      openid.company.client-secret: secret
      mail.host: localhost
      mail.from: chat@chat.test
      mail.username: chat
      mail.oauth.token-url: https://mail.origin.test/token
      mail.oauth.client-id: kodama
      mail.oauth.client-secret: secret
      team.link-previews: true
      tracing.endpoint: http://traces.origin.test
      tracing.one-in: 1
      """;

  @TempDir private Path folder;

  static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  @Test
  void shouldSendEveryRequestThroughTheProxy() throws Exception {
    writeFiles();
    try (ServerSocketChannel s3 = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      s3.bind(UnixDomainSocketAddress.of(folder.resolve("s3.socket")));
      int port = TestS3Server.port();
      Thread.startVirtualThread(() -> relay(s3, port));
      assertThat(runScript())
          .as(read("script.log", "api.log", "server.log", "import.log", "access.log"))
          .isZero();
    }

    String requests = read("origin.log");
    for (String origin :
        List.of(
            "acme", "s3", "sso", "mail", "push", "hook", "bot", "page", "client", "traces", "files",
            "direct")) {
      // Squid connects from the origin's own address.
      String from = origin.equals("direct") ? "10.64.0.2" : "203.0.113.1";
      assertThat(requests.lines().filter(line -> line.contains("\"host\":\"" + origin + ".")))
          .as("%s%n%s", origin, read("import.log", "api.log"))
          .isNotEmpty()
          .allMatch(line -> line.contains("\"remote_ip\":\"" + from));
    }
    assertThat(requests)
        .doesNotContain("Proxy-Authorization", "\"host\":\"private", "\"host\":\"resolved");
    assertThat(requests.lines())
        .anyMatch(line -> line.contains("/plan.txt") && line.contains("\"Authorization\""));
    assertThat(read("access.log"))
        .containsPattern("TCP_DENIED/403 .* private.origin.test")
        .doesNotContain("/407", "resolved.origin.test", "CONNECT 10.65.0.1");
    assertThat(folder.resolve("received")).hasSameBinaryContentAs(folder.resolve("sent"));
    assertThat(read("import.log"))
        .contains("private.origin.test (HTTP 403)", "HTTP 407")
        .doesNotContain("plan.txt");
    assertThat(read("server.log", "import.log", "api.log")).doesNotContain("ss+word");
  }

  private void writeFiles() throws IOException {
    String manual = Files.readString(Path.of("../docs/admin/firewall.md"));
    write("squid/squid.conf", manual.replaceFirst("(?s).*```squid\n(.*?)```.*", "$1"));
    write(
        "kodama.yaml",
        SETTINGS
            + "files.s3.bucket: %s\nfiles.s3.access-key: %s\nfiles.s3.secret-key: %s\n"
                .formatted(S3Server.BUCKET, S3Server.ACCESS_KEY, S3Server.SECRET_KEY));
    write("slack/users.json", "[{\"id\": \"U1\", \"name\": \"bob\"}]");
    write("slack/channels.json", "[{\"id\": \"C1\", \"name\": \"plans\", \"members\": [\"U1\"]}]");
    write(
        "slack/plans/2020-09-13.json",
        """
        [{"type": "message", "user": "U1", "ts": "1600000000.000100", "text": "Files", "files": [
          {"id": "F1", "name": "plan.txt", "url_private": "https://files.origin.test/plan.txt"},
          {"id": "F2", "name": "private.txt", "url_private": "https://files.origin.test/private.txt"},
          {"id": "F3", "name": "challenge.txt", "url_private": "https://files.origin.test/challenge.txt"}]}]
        """);
    TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
  }

  private int runScript() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "unshare",
                "--net",
                "--mount",
                "--ipc",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "bash",
                "src/test/resources/outbound/behind-squid.sh",
                folder.toString()));
    command.addAll(KodamaProcess.javaCommand(ServerProgram.underTest(), "run", List.of()));
    Process script =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("script.log").toFile())
            .start();
    try {
      return script.waitFor(10, TimeUnit.MINUTES) ? script.exitValue() : -1;
    } finally {
      script.destroyForcibly();
    }
  }

  /** Connects the namespaces to the shared S3 server. A socket file is visible in all of them. */
  private static void relay(ServerSocketChannel listener, int port) {
    try {
      while (true) {
        SocketChannel client = listener.accept();
        SocketChannel store =
            SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        Thread.startVirtualThread(() -> copy(client, store));
        Thread.startVirtualThread(() -> copy(store, client));
      }
    } catch (IOException e) {
      // The test has closed the listener.
    }
  }

  private static void copy(SocketChannel from, SocketChannel to) {
    try (from;
        to) {
      Channels.newInputStream(from).transferTo(Channels.newOutputStream(to));
    } catch (IOException e) {
      // The other direction has closed both channels.
    }
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private String read(String... names) throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : names) {
      all.append(Files.exists(folder.resolve(name)) ? Files.readString(folder.resolve(name)) : "");
    }
    return all.toString();
  }
}
