package io.kodama.feature.linkpreviews;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.Fuzz;
import java.net.URI;
import java.net.URL;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PageMetadataTest {
  private static final URI URL = URI.create("https://example.com/news/today");

  private static PageMetadata parse(byte[] html, String type, URI url) {
    return PageMetadata.of(PageTags.parse(html, type, url), OEmbed.NONE);
  }

  private static PageMetadata parse(String html) {
    return parse(html.getBytes(StandardCharsets.UTF_8), "text/html; charset=unknown", URL);
  }

  @Test
  void shouldCompleteOpenGraphWithTwitterTags() {
    assertThat(
            parse(
                "<meta name=twitter:title content=a><meta property=og:title content=b>"
                    + "<meta name=twitter:description content=c><meta name=twitter:image:src content=/d>"))
        .isEqualTo(new PageMetadata("b", "c", null, Optional.of(URL.resolve("/d"))));
  }

  @Test
  void shouldKnowTheOEmbedEndpointOfYouTube() {
    assertThat(
            OEmbed.knownEndpoint(URI.create("https://m.youtube.com/watch?v=a&t=1")).orElseThrow())
        .hasParameter("url", "https://m.youtube.com/watch?v=a&t=1");
    assertThat(OEmbed.knownEndpoint(URI.create("https://youtube.com.example/watch"))).isEmpty();
  }

  @Test
  void shouldPreferOpenGraph() {
    String html =
        """
        <title>Fallback</title><meta name=description content=Fallback>
        <meta property="og:title" content="Q&amp;A &lt;b>"><meta name="og:site_name" content=News>
        <meta property="og:description" content=" Two&#10;lines ">
        <meta property="og:image" content="../a b.png">
        """;

    assertThat(parse(html))
        .isEqualTo(
            new PageMetadata(
                "Q&A <b>",
                "Two lines",
                "News",
                Optional.of(URI.create("https://example.com/a%20b.png"))));
  }

  @Test
  void shouldFallBackToTitleAndCutBetweenCodePoints() {
    assertThat(parse("<meta property=og:title content=' '><title>" + "🌲".repeat(300) + "</title>"))
        .isEqualTo(new PageMetadata("🌲".repeat(199) + "…", null, null, Optional.empty()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "windows-31j|text/html; charset=Shift_JIS|<meta charset=utf-8>",
        "windows-31j|text/html|<meta charset=x-sjis>",
        "x-eucJP-Open|text/html; charset=\"euc-jp\"|<head>",
        "x-eucJP-Open|text/html|<meta http-equiv=Content-Type content=\"text/html; charset=EUC-JP\">",
        "windows-31j|text/html|<?xml version='1.0' encoding='Shift_JIS'?>",
        "UTF-16|text/html|<head>"
      })
  void shouldDecodeJapanese(Charset encoding, String contentType, String head) {
    byte[] html = (head + "<title>㈱髙橋の予定表①</title>").getBytes(encoding);

    assertThat(parse(html, contentType, URL).title()).isEqualTo("㈱髙橋の予定表①");
  }

  @Test
  void shouldReturnStorableTextForAnyPage() {
    List<String> parts =
        List.of(
            "<title>",
            "</title>",
            "<meta property=og:title content='",
            "<meta property=og:image content='",
            "<meta charset='",
            "'>",
            "sjis",
            "&#xD800;",
            "&#0;",
            "\0",
            "\n",
            "森",
            "javascript:",
            "//",
            "%",
            "[",
            "<!--");
    Random random = new Random(41);
    for (int i = 0; i < 2_000; i++) {
      String html =
          random.ints(12, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining());

      PageMetadata page = parse(html);

      assertThat(String.valueOf(page.title())).as(html).matches("[^\\p{Cc}\\p{Cs}]{1,200}");
      assertThat(page.image().orElse(URL).getScheme()).as(html).isEqualTo("https");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<!-- <title>No</title> -->",
        "<!-->",
        "<!-- > --!>",
        "<SCRIPT>'<title>No</title></scripts>'</Script >",
        "<script><!-- <script></script><title>No</title> --></script>",
        "<script src='a'/>",
        "<style>/*<meta name=og:title content=No>*/</style>",
        "<svg><title>No</title></svg>",
        "<link title='><title>No</title>'>",
        "<!DOCTYPE html>1 < 2",
        "<meta charset=utf-16>",
        "\uFEFF<meta charset=sjis>"
      })
  void shouldFindTitleAfterOtherMarkup(String markup) {
    assertThat(
            parse(markup + "<TITLE lang=ja>森 &amp; <b> &#x1F332;</TITLE><title>No</title>").title())
        .isEqualTo("森 & <b> 🌲");
  }

  @Test
  void shouldFindTheSameDescriptionAsATreeBuilder() {
    List<String> tokens =
        List.of(
            "<meta name=description content=a>",
            "<META CONTENT = 'b>&copy=&lt;' NAME=\"Description\"/>",
            "<!--",
            "-->",
            "<script>",
            "</script>",
            "<style>",
            "</style>",
            "<p a=\"",
            "\">",
            "<body>",
            " ",
            "x");
    Fuzz.forEachSeed(
        random -> {
          String html = Fuzz.randomText(random, tokens, 10);
          assertThat(Objects.toString(parse(html).description(), ""))
              .as(html)
              .isEqualTo(Jsoup.parse(html).select("meta[name=description]").attr("content"));
        });
  }

  @Test
  void shouldNotCopyOpenElementsIntoEachParagraph() {
    Fuzz.runCapped("misnested", () -> assertThat(parse(TestSite.misnestedHtml()).title()).isNull());
  }

  @Test
  void shouldBoundTheWorkOfTreeBuilding() {
    String attributes =
        IntStream.range(0, 500).mapToObj(i -> " a" + i).collect(Collectors.joining());
    for (String start : List.of("", "<table>", "<template>", "<svg>", "<table><td>")) {
      for (String tag : List.of("<b%s z=%d>", "<p><b%s z=%d>", "<body%s z%d>", "<a%s z=%d><div>")) {
        String html =
            IntStream.range(0, 420)
                .mapToObj(i -> tag.formatted(attributes, i))
                .collect(Collectors.joining("", "<title>a</title>" + start, ""));
        Fuzz.runCapped(start + tag, () -> assertThat(parse(html).title()).isEqualTo("a"));
      }
    }
    List<String> tokens =
        List.of("x<!>", "<div>", "</x>", "</p>", "<table>x", "<template>", "<a><div>", "<svg>");
    Fuzz.forEachRepetition(tokens, 1 << 20, PageMetadataTest::parse);
    Fuzz.forEachPattern(tokens, 1 << 20, PageMetadataTest::parse);
  }

  @Test
  void shouldFindTagsInTheBodyAfterLongScripts() {
    String html = "<body><script>" + "a<b;".repeat(200_000) + "</script>" + "<div>x".repeat(500);

    assertThat(parse(html + "<meta property=og:title content=森>").title()).isEqualTo("森");
  }

  @Test
  void shouldScanInLinearTime() {
    List<String> tokens =
        List.of(
            "<",
            "<!--",
            "<title>",
            "<script>",
            "<a =",
            "&amp",
            "../",
            "<meta charset=x>",
            "<meta name=og:image content='",
            "'>");
    Fuzz.forEachRepetition(tokens, 1 << 17, PageMetadataTest::parse);
    Fuzz.forEachPattern(tokens, 1 << 20, PageMetadataTest::parse);
  }
}
