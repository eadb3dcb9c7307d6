package io.kodama.docs;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Test;

/** Checks that the runbook page that Prometheus serves matches the manual. */
class RunbookReferenceTest {

  private static final String SOURCE = "docs/admin/alerts.md";

  @Test
  void shouldMatchTheManual() throws IOException {
    Document page = render(Files.readString(Path.of("..", SOURCE)));
    for (Element heading : page.select("h2, h3")) {
      heading.id(heading.text().toLowerCase(Locale.ROOT).replace(' ', '-'));
    }
    // Prometheus serves only this page, so links to the rest of the manual become file names.
    for (Element link : page.select("a[href*=.md]")) {
      link.appendText(" (" + URI.create(SOURCE).resolve(link.attr("href")).getPath() + ")");
      link.unwrap();
    }

    GeneratedPage.assertCurrent(
        Path.of("../deploy/prometheus/runbooks/alerts.html"), page.body().html());
  }

  private static Document render(String markdown) {
    List<Extension> tables = List.of(TablesExtension.create());
    Parser parser = Parser.builder().extensions(tables).build();
    HtmlRenderer renderer = HtmlRenderer.builder().extensions(tables).build();
    return Jsoup.parse(renderer.render(parser.parse(markdown)))
        .outputSettings(new Document.OutputSettings().prettyPrint(false));
  }
}
