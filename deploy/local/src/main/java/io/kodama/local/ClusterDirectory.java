package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Protects the data in a local cluster's directory when its plan or one of its files changes. */
record ClusterDirectory(Path folder) {

  private static final List<String> SINGLE = List.of("postgres");
  private static final List<String> REPLICATED = List.of("postgres-1", "postgres-2", "postgres-3");

  /** Rejects default options for a used directory, because they may not match its data. */
  void requireUnused() {
    if (isUsed()) {
      throw new LocalClusterException(
          "%s is missing, but the cluster has data. Run 'cluster up' with --port-base (default: %d) and the other options of this cluster."
              .formatted(folder.resolve("plan.json"), ClusterPlan.DEFAULT_PORT_BASE));
    }
  }

  /** Rejects a start that would replace the cluster's database with an empty one. */
  void requireDatabase(boolean highlyAvailable) {
    List<String> servers = highlyAvailable ? REPLICATED : SINGLE;
    if (hasData(servers) || !isUsed()) {
      return;
    }
    throw new LocalClusterException(
        hasData(highlyAvailable ? SINGLE : REPLICATED)
            ? "The cluster in %s was created %s --ha, which cannot be changed. For a new cluster, choose another directory with --data."
                .formatted(folder, highlyAvailable ? "without" : "with")
            : "The database %s is missing. Copy it back, or choose another directory with --data for a new cluster."
                .formatted(folder.resolve(servers.getFirst()).resolve("data")));
  }

  private boolean isUsed() {
    return hasData(SINGLE)
        || hasData(REPLICATED)
        || Files.exists(folder.resolve("shared/keys.json"));
  }

  private boolean hasData(List<String> servers) {
    return servers.stream().anyMatch(name -> Files.exists(folder.resolve(name).resolve("data")));
  }

  /**
   * Resets the services that store each other's ports. RabbitMQ may still have acknowledged
   * messages, so its state is replaced only if its nodes change, and is never deleted.
   */
  void reconfigure(ClusterPlan before, ClusterPlan after, Consumer<String> progress) {
    boolean keepsBrokers = before.rabbit().equals(after.rabbit()) && before.epmd() == after.epmd();
    for (int i = 1; i <= 3; i++) {
      SystemPrograms.deleteRecursively(folder.resolve("redis-" + i));
      SystemPrograms.deleteRecursively(folder.resolve("sentinel-" + i));
      Path broker = folder.resolve("rabbit-" + i);
      if (!keepsBrokers && Files.exists(broker)) {
        progress.accept(
            "Moved the previous RabbitMQ node and its queued messages to " + moveAside(broker));
      }
    }
  }

  /** Renames a directory to an unused name such as {@code data.old-1}, and returns the new path. */
  static Path moveAside(Path directory) {
    for (int number = 1; ; number++) {
      Path target = directory.resolveSibling(directory.getFileName() + ".old-" + number);
      if (!Files.exists(target)) {
        try {
          return Files.move(directory, target);
        } catch (IOException e) {
          throw new LocalClusterException("Failed to move " + directory + " to " + target, e);
        }
      }
    }
  }
}
