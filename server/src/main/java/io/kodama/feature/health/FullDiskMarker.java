package io.kodama.feature.health;

import io.kodama.model.UserId;
import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers, outside the database, that the disk was full and which administrators got the email.
 * The state survives a restart in the names of empty files, which most file systems can create
 * without free space. Thread-safe.
 */
final class FullDiskMarker {

  private static final Logger LOG = LoggerFactory.getLogger(FullDiskMarker.class);
  private static final String PREFIX = "disk-full-";
  private static final String SINCE = PREFIX + "since-";
  private static final String EMAILED = PREFIX + "emailed-";

  private final Path folder;
  private final Set<String> names = new HashSet<>();
  private Optional<Finding> finding = Optional.empty();

  FullDiskMarker(Path folder, String node) {
    this.folder = folder;
    try {
      FileTree.list(folder, PREFIX + "*")
          .forEach(file -> names.add(String.valueOf(file.getFileName())));
    } catch (IOException e) {
      LOG.warn("Failed to list {}: {}", folder, e.toString());
    }
    for (String name : names) {
      if (name.matches(SINCE + "\\d{1,11}")) {
        Instant since = Instant.ofEpochSecond(Long.parseLong(name.substring(SINCE.length())));
        finding =
            Optional.of(new Finding(node, new Symptom(HealthProblem.DISK_FULL, ""), since, since));
      }
    }
  }

  synchronized Optional<Finding> get() {
    return finding;
  }

  synchronized void set(Finding full) {
    if (finding.isEmpty()) {
      finding = Optional.of(full);
      add(SINCE + full.since().getEpochSecond());
    }
  }

  synchronized boolean wasEmailed(UserId user) {
    return names.contains(EMAILED + user);
  }

  synchronized void markEmailed(UserId user) {
    if (finding.isPresent()) {
      add(EMAILED + user);
    }
  }

  private void add(String name) {
    names.add(name);
    try {
      Files.createFile(folder.resolve(name));
    } catch (IOException e) {
      LOG.debug("Failed to create {}; a restart may repeat or omit a notification", name, e);
    }
  }

  synchronized void clear() {
    for (String name : names) {
      try {
        Files.deleteIfExists(folder.resolve(name));
      } catch (IOException e) {
        LOG.warn("Failed to delete {}: {}", folder.resolve(name), e.toString());
      }
    }
    names.clear();
    finding = Optional.empty();
  }
}
