package io.kodama.testing;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Summarizes the JUnit XML reports of Surefire and Vitest. Depends on the JDK only. */
public final class TestSummary {

  private static final int SLOWEST = 20;

  /** CI keeps only the console output, so the first failures are printed with their cause. */
  private static final int DETAILED_FAILURES = 5;

  private static final int MAX_DETAIL_LINES = 60;
  private static final int MAX_LINE_LENGTH = 240;
  private static final Pattern FOREIGN_FRAME = Pattern.compile("\\tat (?!io\\.kodama\\.)");

  private final Map<String, Double> secondsBySuite = new HashMap<>();
  private final List<String> failures = new ArrayList<>();
  private final List<String> skips = new ArrayList<>();
  private int passed;

  /** Prints the summary of the given report files, and exits with 1 unless the run succeeded. */
  public static void main(String[] reports) throws IOException {
    TestSummary summary = new TestSummary();
    for (Path report : Arrays.stream(reports).map(Path::of).filter(Files::exists).toList()) {
      summary.add(report);
    }
    summary.print(System.out);
    System.exit(summary.succeeded(Boolean.getBoolean("noSkips")) ? 0 : 1);
  }

  void add(Path report) throws IOException {
    for (Element suite : elements(suites(report)).toList()) {
      String seconds = suite.getAttribute("time").replace(",", "");
      secondsBySuite.merge(
          suite.getAttribute("name"),
          seconds.isEmpty() ? 0 : Double.parseDouble(seconds),
          Double::sum);
      elements(suite.getElementsByTagName("testcase")).forEach(this::addCase);
    }
  }

  private void addCase(Element test) {
    String suite = test.getAttribute("classname");
    if (has(test, "failure") || has(test, "error")) {
      String detail = failures.size() < DETAILED_FAILURES ? failureDetail(test) : "";
      failures.add(suite + " " + test.getAttribute("name") + detail);
    } else if (has(test, "skipped")) {
      Element skipped = (Element) test.getElementsByTagName("skipped").item(0);
      String reason = skipped.getAttribute("message");
      skips.add(reason.isEmpty() ? suite : suite + " (" + reason + ")");
    } else {
      passed++;
    }
  }

  private static String failureDetail(Element test) {
    return elements(test.getElementsByTagName(has(test, "failure") ? "failure" : "error"))
        .flatMap(failure -> failure.getTextContent().lines())
        .filter(line -> !line.isBlank() && !FOREIGN_FRAME.matcher(line).lookingAt())
        .limit(MAX_DETAIL_LINES)
        .map(line -> "\n      " + line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
        .collect(joining());
  }

  /** Returns whether at least one test passed and none failed or, if asked, was skipped. */
  boolean succeeded(boolean noSkips) {
    return passed > 0 && failures.isEmpty() && (!noSkips || skips.isEmpty());
  }

  void print(PrintStream out) {
    out.println("\nSlowest test classes:");
    secondsBySuite.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .limit(SLOWEST)
        .forEach(
            suite -> out.printf(Locale.ROOT, "%7.1f s  %s%n", suite.getValue(), suite.getKey()));
    if (!skips.isEmpty()) {
      out.println("\nSkipped:");
      skips.stream()
          .collect(groupingBy(skip -> skip, TreeMap::new, counting()))
          .forEach((suite, count) -> out.printf(Locale.ROOT, "%7d in %s%n", count, suite));
    }
    if (!failures.isEmpty()) {
      out.println("\nFailed:");
      failures.forEach(failure -> out.println("  " + failure));
    }
    out.printf(
        Locale.ROOT, "%n%d passed, %d failed, %d skipped%n", passed, failures.size(), skips.size());
  }

  private static NodeList suites(Path report) throws IOException {
    try {
      return DocumentBuilderFactory.newDefaultInstance()
          .newDocumentBuilder()
          .parse(report.toFile())
          .getElementsByTagName("testsuite");
    } catch (ParserConfigurationException | SAXException e) {
      throw new IOException("cannot read the test report " + report, e);
    }
  }

  private static boolean has(Element test, String tag) {
    return test.getElementsByTagName(tag).getLength() > 0;
  }

  private static Stream<Element> elements(NodeList nodes) {
    return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i));
  }
}
