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

/**
 * Summarizes the steps of a test run and the JUnit XML reports of Surefire, Vitest and Playwright.
 * Depends on the JDK only.
 */
public final class TestSummary {

  private static final int SLOWEST = 20;

  /** CI keeps only the console output, so the first failures are printed with their trace. */
  private static final int DETAILED_FAILURES = 5;

  /** Repeats the project, file and title of a test before its error. */
  private static final Pattern PLAYWRIGHT_HEADING = Pattern.compile("^\\s*\\[\\w+] › .*\\R+");

  private final Map<String, Double> secondsBySuite = new HashMap<>();
  private final Map<String, Double> setupSecondsBySuite = new HashMap<>();
  private final List<Step> steps = new ArrayList<>();
  private final List<Failure> failedSteps = new ArrayList<>();
  private final List<Failure> failures = new ArrayList<>();
  private final List<String> skips = new ArrayList<>();
  private int passed;

  /** Takes the log directory and the report files. Exits with 1 unless the run succeeded. */
  public static void main(String[] arguments) throws IOException {
    TestSummary summary = new TestSummary();
    summary.addSteps(Path.of(arguments[0]));
    for (Path report :
        Arrays.stream(arguments).skip(1).map(Path::of).filter(Files::exists).toList()) {
      summary.add(report);
    }
    summary.print(System.out);
    System.exit(summary.succeeded(Boolean.getBoolean("noSkips")) ? 0 : 1);
  }

  void addSteps(Path logs) throws IOException {
    for (Step step : Step.readAll(logs)) {
      steps.add(step);
      if (step.status() != 0) {
        failedSteps.add(new Failure(step.name(), "step", step.cause()));
      }
    }
  }

  void add(Path report) throws IOException {
    for (Element suite : elements(suites(report)).toList()) {
      List<Element> tests = elements(suite.getElementsByTagName("testcase")).toList();
      double setup = seconds(suite) - tests.stream().mapToDouble(TestSummary::seconds).sum();
      secondsBySuite.merge(suite.getAttribute("name"), seconds(suite), Double::sum);
      setupSecondsBySuite.merge(suite.getAttribute("name"), Math.max(0, setup), Double::sum);
      tests.forEach(this::addCase);
    }
  }

  private static double seconds(Element element) {
    String seconds = element.getAttribute("time").replace(",", "");
    return seconds.isEmpty() ? 0 : Double.parseDouble(seconds);
  }

  private void addCase(Element test) {
    String suite = test.getAttribute("classname");
    if (has(test, "failure") || has(test, "error")) {
      failures.add(new Failure(suite, test.getAttribute("name"), trace(test)));
    } else if (has(test, "skipped")) {
      Element skipped = (Element) test.getElementsByTagName("skipped").item(0);
      String reason = skipped.getAttribute("message");
      skips.add(reason.isEmpty() ? suite : suite + " (" + reason + ")");
    } else {
      passed++;
    }
  }

  private static String trace(Element test) {
    return elements(test.getElementsByTagName(has(test, "failure") ? "failure" : "error"))
        .map(failure -> PLAYWRIGHT_HEADING.matcher(failure.getTextContent()).replaceFirst(""))
        .collect(joining("\n"));
  }

  /** Returns whether at least one test passed and none failed or, if asked, was skipped. */
  boolean succeeded(boolean noSkips) {
    return passed > 0
        && failures.isEmpty()
        && failedSteps.isEmpty()
        && (!noSkips || skips.isEmpty());
  }

  void print(PrintStream out) {
    out.println("\nSlowest test classes:");
    secondsBySuite.entrySet().stream()
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .limit(SLOWEST)
        .forEach(
            suite ->
                out.printf(
                    Locale.ROOT,
                    "%7.1f s  %s (setup %.1f s)%n",
                    suite.getValue(),
                    suite.getKey(),
                    setupSecondsBySuite.get(suite.getKey())));
    out.println("\nSteps:");
    steps.forEach(step -> out.println(step.formatTimes()));
    failures.stream()
        .limit(DETAILED_FAILURES)
        .forEach(failure -> out.println("\n  " + failure.detail()));
    if (!skips.isEmpty()) {
      out.println("\nSkipped:");
      skips.stream()
          .collect(groupingBy(skip -> skip, TreeMap::new, counting()))
          .forEach((suite, count) -> out.printf(Locale.ROOT, "%7d in %s%n", count, suite));
    }
    List<String> failed =
        Failure.list(Stream.concat(failedSteps.stream(), failures.stream()).toList());
    if (!failed.isEmpty()) {
      out.println("\nFailed:");
      failed.forEach(line -> out.println("  " + line));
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
