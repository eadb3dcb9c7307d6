package io.kodama.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.LocalhostCertificate;
import io.kodama.LogCapture;
import io.kodama.local.ClusterComponent;
import io.kodama.local.NginxServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a cluster's nginx behind a TLS-terminating proxy, as in {@code deploy/compose}. */
@Tag("system")
@Requires(Program.NGINX)
class TwoProxiesIT extends SiteProxyIT {

  private int serverPort;
  private int innerPort;

  @Test
  void shouldTakeOnlyTheAddressThatTheTrustedProxyAdds() throws Exception {
    assertThat(logOfFailedSignIn(innerPort, "203.0.113.7, 198.51.100.9"))
        .contains("failed sign-in from 198.51.100.9,");
  }

  @Test
  void shouldIgnoreTheAddressThatAClientInTheTrustedRangeClaims() throws Exception {
    assertThat(logOfFailedSignIn(innerPort, "203.0.113.7, 127.0.0.1"))
        .contains("failed sign-in from 127.0.0.1,");
  }

  @Test
  void shouldTrustNoClientByDefault(@TempDir Path folder) throws Exception {
    int port = ClusterComponent.freePort();
    try (NginxServer _ = startInner(folder, port, proxies())) {
      assertThat(logOfFailedSignIn(port, "203.0.113.7")).contains("failed sign-in from 127.0.0.1,");
    }
  }

  private static String logOfFailedSignIn(int port, String forwardedFor) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/auth/login"))
            .header("X-Forwarded-For", forwardedFor)
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "{\"username\":\"none\",\"password\":\"wrong\"}"))
            .build();
    try (LogCapture log = new LogCapture();
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      http.send(request, HttpResponse.BodyHandlers.discarding());
      return log.fullText();
    }
  }

  /** Returns the shipped file, with the loopback address in place of Docker's range. */
  private static String proxies() throws IOException {
    String shipped = Files.readString(Path.of("../deploy/compose/nginx/proxies.conf"));
    return changed(shipped, "172.16.0.0/12", "127.0.0.1");
  }

  private NginxServer startInner(Path folder, int port, String proxies) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("place")).resolve("proxies.conf"), proxies);
    List<Integer> servers = List.of(serverPort);
    NginxServer nginx =
        new NginxServer("nginx", folder, port, ClusterComponent.freePort(), servers, servers);
    nginx.start();
    return nginx;
  }

  @Override
  Proxy start(Path folder, int port, LocalhostCertificate certificate) throws Exception {
    Path inner = Files.createDirectory(folder.resolve("inner"));
    Path outer = Files.createDirectory(folder.resolve("outer"));
    serverPort = port;
    innerPort = ClusterComponent.freePort();
    NginxServer nginx =
        startInner(inner, innerPort, changed(proxies(), "# set_real_ip_from", "set_real_ip_from"));
    Proxy outerProxy = super.start(outer, innerPort, certificate);
    return new Proxy(
        () -> {
          outerProxy.process().close();
          nginx.close();
        },
        outerProxy.http(),
        outerProxy.https());
  }
}
