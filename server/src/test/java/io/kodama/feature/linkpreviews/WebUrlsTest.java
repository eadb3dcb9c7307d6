package io.kodama.feature.linkpreviews;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WebUrlsTest {
  @Test
  void shouldFindFirstThreeDistinctLinksOutsideCode() {
    String content =
        "`https://code.example` ftp://files.example https://a.example/1。次は [b](http://b.example/2)"
            + " https://a.example/1, <https://c.example> https://d.example";

    assertThat(WebUrls.in(content))
        .containsExactly("https://a.example/1", "http://b.example/2", "https://c.example");
  }

  @ParameterizedTest
  @CsvSource({
    "https://chat.example/r/1/2, https://chat.example, true",
    "http://CHAT.example, https://chat.example:443, true",
    "https://example.com/chat?a, https://example.com/chat, true",
    "https://example.com/chatter, https://example.com/chat, false",
    "https://chat.example.org, https://chat.example, false",
    "https://chat.example:8443, https://chat.example, false"
  })
  void shouldRecognizeUrlWithinBase(String url, String base, boolean expected) {
    assertThat(
            WebUrls.isWithin(WebUrls.parse(url).orElseThrow(), WebUrls.parse(base).orElseThrow()))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "HTTPS://example.com, https://example.com/",
    "https://例え.example/森?q=a|b#top, https://xn--r8jz45g.example/%E6%A3%AE?q=a%7Cb",
    "http://[2001:db8::1]:81/%41/5%, http://[2001:db8::1]:81/%41/5%25"
  })
  void shouldNormalize(String written, String requested) {
    assertThat(WebUrls.parse(written).map(URI::toString)).contains(requested);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file:///page.html",
        "https://user:secret@example.com/",
        "https://example.com:99999",
        "https://a..b/",
        "https://"
      })
  void shouldReject(String url) {
    assertThat(WebUrls.parse(url)).isEmpty();
  }
}
