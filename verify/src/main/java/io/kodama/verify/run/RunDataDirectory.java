package io.kodama.verify.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A temporary data directory for the servers of one run. Closing it saves the server logs and
 * deletes the rest.
 *
 * @param logs the directory to save the logs to
 */
public record RunDataDirectory(Path path, Path logs) implements AutoCloseable {

  public static RunDataDirectory create(Path logs) throws IOException {
    return new RunDataDirectory(Files.createTempDirectory("kodama-verify-"), logs);
  }

  @Override
  public void close() throws IOException {
    Files.createDirectories(logs);
    try (Stream<Path> walk = Files.walk(path, 2)) {
      for (Path log : walk.filter(file -> file.toString().endsWith(".log")).toList()) {
        Files.copy(log, logs.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    try (Stream<Path> walk = Files.walk(path)) {
      for (Path file : walk.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    }
  }
}
