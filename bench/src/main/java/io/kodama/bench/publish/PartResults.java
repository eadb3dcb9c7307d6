package io.kodama.bench.publish;

import io.kodama.bench.report.BenchmarkResult;
import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Stores the result of each part in a separate directory, so that a later run can resume.
 *
 * @param conditions the commit and the machine; results from other conditions are ignored
 */
record PartResults(Path root, String conditions) {

  /** Discards a part's result, and returns the directory for its next run. */
  Path reset(PublishedPart part) throws IOException {
    Files.deleteIfExists(marker(part));
    return Files.createDirectories(folder(part));
  }

  /**
   * Marks the result in a part's directory as complete.
   *
   * @throws ScenarioException if the run failed or lacks a published figure
   */
  void accept(PublishedPart part) throws IOException {
    BenchmarkResult result = BenchmarkResult.read(folder(part));
    if (!result.held()) {
      throw new ScenarioException(result.summary());
    }
    List<String> missing = ResultsPage.missingFrom(result, part);
    if (!missing.isEmpty()) {
      throw new ScenarioException("The result in " + folder(part) + " lacks " + missing + ".");
    }
    Files.writeString(marker(part), key(part));
  }

  boolean has(PublishedPart part) throws IOException {
    return Files.exists(marker(part)) && Files.readString(marker(part)).equals(key(part));
  }

  ResultsPage page(List<PublishedPart> parts) throws IOException {
    ResultsPage page = new ResultsPage(conditions);
    for (PublishedPart part : parts) {
      if (has(part)) {
        page.add(part, BenchmarkResult.read(folder(part)));
      } else {
        page.addUnmeasured(part);
      }
    }
    return page;
  }

  private Path folder(PublishedPart part) {
    return root.resolve("part-" + part.name());
  }

  private Path marker(PublishedPart part) {
    return folder(part).resolve("complete.txt");
  }

  private String key(PublishedPart part) {
    return conditions + "\n" + part.arguments() + "\n";
  }
}
