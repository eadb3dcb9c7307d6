package io.kodama.feature.signin.oidc;

import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.kodama.LocalhostCertificate;
import io.kodama.feature.linkpreviews.TestSite;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenIdHttpClientIT {

  @Test
  void shouldExplainUntrustedCertificate(@TempDir Path folder) throws Exception {
    HttpsServer provider =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    provider.setHttpsConfigurator(
        new HttpsConfigurator(
            LocalhostCertificate.create(folder.resolve("provider.p12")).serverContext()));
    provider.start();
    try {
      URI url = URI.create("https://127.0.0.1:" + provider.getAddress().getPort());

      assertThatIOException()
          .isThrownBy(() -> new OpenIdHttpClient().retrieveResource(url.toURL()))
          .withMessageContaining("The TLS certificate is not trusted");
    } finally {
      provider.stop(0);
    }
  }

  @Test
  void shouldRejectAResponseWithTooManyValues() {
    try (TestSite provider = new TestSite("127.0.0.1")) {
      URI url = provider.page("/", "[" + "{},".repeat(100_000) + "{}]");

      assertThatIOException()
          .isThrownBy(() -> new OpenIdHttpClient().retrieveResource(url.toURL()))
          .withMessageContaining("too many values");
    }
  }
}
