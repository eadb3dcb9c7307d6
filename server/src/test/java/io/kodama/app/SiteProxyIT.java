package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.LocalhostCertificate;
import io.kodama.local.ClusterComponent;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests nginx in front of a single process, with the site configuration from {@code
 * docs/install/reverse-proxy.md}.
 */
@Tag("system")
@Requires(Program.NGINX)
class SiteProxyIT extends ProxyContractTest {

  private static final Pattern SITE = Pattern.compile("(?s)```nginx\\n(.*?)```");

  /** The main nginx configuration, which includes the site file. */
  private static final String MAIN_CONFIG =
      """
      daemon off;
      pid nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path body;
        proxy_temp_path proxy;
        fastcgi_temp_path fastcgi;
        uwsgi_temp_path uwsgi;
        scgi_temp_path scgi;
        include site.conf;
      }
      """;

  private int redirectPort;

  @Override
  Proxy start(Path folder, int port, LocalhostCertificate certificate) throws Exception {
    int https = ClusterComponent.freePort();
    int http = ClusterComponent.freePort();
    redirectPort = ClusterComponent.freePort();
    certificate.write(folder.resolve("chain.pem"), folder.resolve("key.pem"));
    Matcher docs = SITE.matcher(Files.readString(Path.of("../docs/install/reverse-proxy.md")));
    assertThat(docs.find()).isTrue();
    String site = docs.group(1);
    site = changed(site, "listen 443 ssl;", "listen %d ssl; listen %d;".formatted(https, http));
    site = changed(site, "listen 80;", "listen " + redirectPort + ";");
    site = changed(site, "/\\S+/fullchain.pem", "chain.pem");
    site = changed(site, "/\\S+/privkey.pem", "key.pem");
    site = changed(site, "127.0.0.1:8080", "127.0.0.1:" + port);
    Files.writeString(folder.resolve("site.conf"), site);
    Files.writeString(folder.resolve("nginx.conf"), MAIN_CONFIG);

    Process nginx = nginx(folder);
    await().until(() -> answers(http) || !nginx.isAlive());
    assertThat(nginx.isAlive()).as(Files.readString(folder.resolve("log"))).isTrue();
    return new Proxy(
        () -> nginx.destroy(),
        URI.create("http://localhost:" + http),
        URI.create("https://localhost:" + https));
  }

  static String changed(String site, String what, String to) {
    String changed = site.replaceAll(what, to);
    assertThat(changed).as(what).isNotEqualTo(site);
    return changed;
  }

  private static Process nginx(Path folder) throws IOException {
    String program = Files.isExecutable(Path.of("/usr/sbin/nginx")) ? "/usr/sbin/nginx" : "nginx";
    List<String> command = new ArrayList<>(List.of(program, "-p", folder + "/", "-e", "stderr"));
    command.addAll(List.of("-c", folder.resolve("nginx.conf").toString()));
    if ("root".equals(System.getProperty("user.name"))) {
      command.addAll(List.of("-g", "user root;"));
    }
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("log").toFile())
        .start();
  }

  private static boolean answers(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  @Test
  void shouldRedirectHttpToHttps() throws Exception {
    URI plain = URI.create("http://localhost:" + redirectPort + "/rooms/1");
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<Void> response =
          client.send(HttpRequest.newBuilder(plain).build(), BodyHandlers.discarding());

      assertThat(response.statusCode()).isEqualTo(301);
      assertThat(response.headers().firstValue("Location")).hasValue("https://localhost/rooms/1");
    }
  }
}
