package io.kodama.feature.linkpreviews;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.feature.linkpreviews.WebFetcher.Kind;
import io.kodama.platform.config.IpNetwork;
import io.kodama.platform.outbound.EgressPolicy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WebFetcherIT {
  private static final EgressPolicy ONE_ADDRESS =
      new EgressPolicy(List.of(IpNetwork.parse("127.0.0.1/32")));

  @AutoClose private final TestSite site = new TestSite("127.0.0.1");
  @AutoClose private final WebFetcher fetcher = new WebFetcher(ONE_ADDRESS, Duration.ofMinutes(1));

  @Test
  void shouldFollowRelativeRedirect() throws Exception {
    URI target = site.page("/new/page", "moved");

    WebFetcher.Download page = fetcher.fetch(site.redirect("/old/page", "../new/page"), Kind.PAGE);

    assertThat(page.url()).isEqualTo(target);
    assertThat(page.body()).asString().isEqualTo("moved");
  }

  @Test
  void shouldStopRedirectLoop() {
    assertThatThrownBy(() -> fetcher.fetch(site.redirect("/loop", "/loop"), Kind.PAGE))
        .hasMessageContaining("redirects");
    assertThat(site.requests).hasSize(WebFetcher.MAX_REDIRECTS + 1);
  }

  @ParameterizedTest
  @EnumSource
  @EnabledOnOs(OS.LINUX) // other systems have only one loopback address
  void shouldNotContactAddressOutsideEgressPolicy(Kind kind) {
    try (TestSite internal = new TestSite("127.0.0.2")) {
      URI secret = internal.page("/secret", "secret");

      for (URI url : List.of(secret, site.redirect("/out", secret.toString()))) {
        assertThatThrownBy(() -> fetcher.fetch(url, kind))
            .hasMessageContaining("outbound.allowed-networks");
      }
      assertThat(internal.requests).isEmpty();
    }
  }

  @Test
  void shouldLimitDecompressedSize() throws Exception {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed)) {
      out.write(new byte[6 << 20]);
    }
    URI url =
        site.serve("/large", 200, Map.of("Content-Encoding", "gzip"), compressed.toByteArray());

    assertThat(fetcher.fetch(url, Kind.PAGE).body()).hasSize(1 << 20);
    assertThatThrownBy(() -> fetcher.fetch(url, Kind.IMAGE)).hasMessageContaining("more than");
  }

  @Test
  void shouldGiveUpOnBodyThatNeverEnds() {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    URI url =
        site.handle(
            "/stalled",
            exchange -> {
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().flush();
              done.join();
            });

    try (WebFetcher impatient = new WebFetcher(ONE_ADDRESS, Duration.ofMillis(200))) {
      assertThatThrownBy(() -> impatient.fetch(url, Kind.PAGE)).isInstanceOf(IOException.class);
    } finally {
      done.complete(true);
    }
  }

  @Test
  void shouldRejectErrorPageAndOtherTypes() {
    URI missing = site.serve("/missing", 404, Map.of(), new byte[1]);
    URI archive =
        site.serve("/archive", 200, Map.of("Content-Type", "application/zip"), new byte[1]);

    assertThatThrownBy(() -> fetcher.fetch(missing, Kind.PAGE)).hasMessageContaining("404");
    assertThatThrownBy(() -> fetcher.fetch(archive, Kind.PAGE)).hasMessageContaining("not HTML");
  }
}
