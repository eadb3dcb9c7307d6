package io.kodama;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;

/**
 * Holds the one cluster that test classes currently share. It runs until a class needs another kind
 * or the JVM exits. The constants are {@link Order} values with which each kind starts only once,
 * and after the classes that start their own.
 */
public final class CurrentCluster {

  /** Classes that share the highly available cluster. */
  public static final int REDUNDANT = Order.DEFAULT + 10;

  /** A class that needs only the brokers of that cluster and leaves one stopped. */
  public static final int BROKERS = REDUNDANT + 1;

  /** Classes that share PostgreSQL with standbys. */
  public static final int STANDBYS = BROKERS + 1;

  /** A class that promotes one of those standbys. */
  public static final int PROMOTION = STANDBYS + 1;

  /** Classes that share the Kodama cluster and stop none of its nodes. */
  public static final int INTACT = PROMOTION + 1;

  /** A class that needs the intact Kodama cluster at first and then stops nodes. */
  public static final int FIRST_FAULTS = INTACT + 1;

  /** Classes that stop and restart nodes of the Kodama cluster. */
  public static final int FAULTS = FIRST_FAULTS + 1;

  /** A class that leaves nodes of the Kodama cluster stopped. */
  public static final int LAST_FAULTS = FAULTS + 1;

  private record Running(Object cluster, Runnable stop, Path folder) {}

  private static @Nullable Running running;

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(CurrentCluster::stop));
  }

  private CurrentCluster() {}

  /**
   * Returns the running cluster of this type, or replaces the current cluster with a new one.
   *
   * @param start starts the cluster in an empty directory
   */
  public static synchronized <T> T get(Class<T> type, Function<Path, T> start, Consumer<T> stop) {
    if (running == null || !type.isInstance(running.cluster())) {
      stop();
      try {
        Path folder = Files.createTempDirectory("kodama-test-cluster");
        T cluster = start.apply(folder);
        running = new Running(cluster, () -> stop.accept(cluster), folder);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return type.cast(running.cluster());
  }

  private static synchronized void stop() {
    if (running == null) {
      return;
    }
    try {
      running.stop().run();
      FileTree.delete(running.folder());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      running = null;
    }
  }
}
