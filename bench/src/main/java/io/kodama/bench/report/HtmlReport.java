package io.kodama.bench.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * Renders a result as a self-contained HTML page without scripts or external resources. Supports
 * light, dark and print styles.
 */
final class HtmlReport {

  private final BenchmarkResult result;

  HtmlReport(BenchmarkResult result) {
    this.result = result;
  }

  String render() {
    StringBuilder page = new StringBuilder(32 * 1024);
    String title = "Kodama bench: " + result.scenario() + ", " + result.target();
    page.append("<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">")
        .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"><title>")
        .append(escape(title))
        .append("</title><style>")
        .append(loadStylesheet("report.css"))
        .append("</style></head><body><h1>")
        .append(escape(title))
        .append("</h1>");
    appendVerdict(page);
    page.append("<ul class=\"figures\">");
    for (ResultMetric metric : result.figures()) {
      page.append("<li><b>")
          .append(escape(metric.format()))
          .append("</b><span>")
          .append(escape(metric.label()))
          .append("</span></li>");
    }
    page.append("</ul>");
    for (Chart chart : result.charts()) {
      page.append("<figure><figcaption>")
          .append(escape(chart.title()))
          .append("</figcaption>")
          .append(new SvgChart(chart).render())
          .append("</figure>");
    }
    result.tables().forEach(table -> appendTable(page, table));
    appendReconciliation(page);
    appendEnvironment(page);
    return page.append("</body></html>\n").toString();
  }

  private void appendVerdict(StringBuilder page) {
    page.append("<p>")
        .append(
            result.held()
                ? "<span class=\"good\">Reconciled:</span> every message sent was acked, stored and"
                    + " delivered to each member."
                : "<span class=\"bad\">Not reconciled.</span>")
        .append("</p>");
    if (!result.machine().quiet()) {
      page.append(
          "<p class=\"bad\">Measured on a loaded machine: load average %s before the run.</p>"
              .formatted(NumberFormats.format(result.machine().loadBefore())));
    }
  }

  private void appendReconciliation(StringBuilder page) {
    var reconciliation = result.reconciliation();
    appendTable(
        page,
        new ReportTable(
            "Reconciliation",
            List.of("", "messages"),
            List.of(
                List.of("sent", NumberFormats.format(reconciliation.sent())),
                List.of("acked", NumberFormats.format(reconciliation.acked())),
                List.of("stored", NumberFormats.format(reconciliation.history())),
                List.of("expected deliveries", NumberFormats.format(reconciliation.copiesDue())),
                List.of(
                    "actual deliveries", NumberFormats.format(reconciliation.copiesDelivered())),
                List.of("rejected and retried", reconciliation.refusals().toString()),
                List.of("events", reconciliation.events().toString()))));
    appendList(page, reconciliation.problems());
  }

  private void appendEnvironment(StringBuilder page) {
    var machine = result.machine();
    page.append("<h2>Method and environment</h2>");
    appendList(page, result.notes());
    page.append("<p class=\"dim\"><code>")
        .append(escape(result.command()))
        .append("</code><br>")
        .append(escape(result.startedAt() + ", commit " + machine.commit()))
        .append("<br>")
        .append(escape(machine.cpu() + ", " + machine.cores() + " cores, " + machine.os()))
        .append("<br>")
        .append(escape(machine.java() + " " + machine.jvmFlags()))
        .append("</p>");
  }

  private static void appendList(StringBuilder page, List<String> items) {
    if (!items.isEmpty()) {
      page.append("<ul>");
      items.forEach(item -> page.append("<li>").append(escape(item)).append("</li>"));
      page.append("</ul>");
    }
  }

  private static void appendTable(StringBuilder page, ReportTable table) {
    page.append("<h2>")
        .append(escape(table.title()))
        .append("</h2><div class=\"wide\"><table><tr>");
    table.columns().forEach(name -> page.append("<th>").append(escape(name)).append("</th>"));
    page.append("</tr>");
    for (List<String> row : table.rows()) {
      page.append("<tr>");
      row.forEach(cell -> page.append("<td>").append(escape(cell)).append("</td>"));
      page.append("</tr>");
    }
    page.append("</table></div>");
  }

  static String loadStylesheet(String name) {
    try (InputStream in = Objects.requireNonNull(HtmlReport.class.getResourceAsStream(name))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
