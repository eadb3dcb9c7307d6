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

  private final Result result;

  HtmlReport(Result result) {
    this.result = result;
  }

  String page() {
    StringBuilder page = new StringBuilder(32 * 1024);
    String title = "Kodama bench: " + result.scenario() + ", " + result.target();
    page.append("<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">")
        .append("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"><title>")
        .append(escape(title))
        .append("</title><style>")
        .append(style())
        .append("</style></head><body><h1>")
        .append(escape(title))
        .append("</h1>");
    verdict(page);
    page.append("<ul class=\"figures\">");
    for (Figure figure : result.figures()) {
      page.append("<li><b>")
          .append(escape(figure.text()))
          .append("</b><span>")
          .append(escape(figure.label()))
          .append("</span></li>");
    }
    page.append("</ul>");
    for (Chart chart : result.charts()) {
      page.append("<figure><figcaption>")
          .append(escape(chart.title()))
          .append("</figcaption>")
          .append(new SvgChart(chart).svg())
          .append("</figure>");
    }
    result.tables().forEach(table -> table(page, table));
    account(page);
    circumstances(page);
    return page.append("</body></html>\n").toString();
  }

  private void verdict(StringBuilder page) {
    page.append("<p>")
        .append(
            result.held()
                ? "<span class=\"good\">Reconciled:</span> sent = acked = in the history ="
                    + " delivered to each member, message by message."
                : "<span class=\"bad\">Not reconciled.</span>")
        .append("</p>");
    if (!result.machine().quiet()) {
      page.append(
          "<p class=\"bad\">Taken on a loaded machine: load average %s before the run.</p>"
              .formatted(Numbers.text(result.machine().loadBefore())));
    }
  }

  private void account(StringBuilder page) {
    var account = result.reconciliation();
    table(
        page,
        new Table(
            "Reconciliation",
            List.of("", "messages"),
            List.of(
                List.of("sent", Numbers.text(account.sent())),
                List.of("acked", Numbers.text(account.acked())),
                List.of("in the history", Numbers.text(account.history())),
                List.of("copies due to members", Numbers.text(account.copiesDue())),
                List.of("copies delivered", Numbers.text(account.copiesDelivered())),
                List.of("refused for now and repeated", account.refusals().toString()),
                List.of("noticed", account.events().toString()))));
    items(page, account.problems());
  }

  private void circumstances(StringBuilder page) {
    var machine = result.machine();
    page.append("<h2>How it was taken</h2>");
    items(page, result.notes());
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

  private static void items(StringBuilder page, List<String> items) {
    if (!items.isEmpty()) {
      page.append("<ul>");
      items.forEach(item -> page.append("<li>").append(escape(item)).append("</li>"));
      page.append("</ul>");
    }
  }

  private static void table(StringBuilder page, Table table) {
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

  private static String style() {
    try (InputStream in =
        Objects.requireNonNull(HtmlReport.class.getResourceAsStream("report.css"))) {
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
