package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.store.RemoteMessageService;
import io.kodama.platform.config.CassandraConfig;
import io.kodama.platform.config.Config;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects to the external message store. Its library is in the folder {@code cassandra} next to
 * the server's jar and is loaded only here, so a server without this store does not need it.
 */
final class RemotePlace {

  private static final Logger LOG = LoggerFactory.getLogger(RemotePlace.class);
  private static final String LIBRARY = "cassandra";

  private RemotePlace() {}

  /**
   * Attaches the configured store, waiting for it to start. If none is configured, verifies that no
   * messages are stored in one. Blocking.
   *
   * @return the connected store, which is closed with the stores
   * @throws StartFailure if it does not respond in time or its library is missing
   */
  static Optional<RemoteMessageService.Reached> open(
      Config config, CoreStores stores, Duration patience, Metrics metrics) throws StartFailure {
    if (config.cassandra().isEmpty()) {
      if (stores.database().needsRemoteStore()) {
        throw new StartFailure(
            "cassandra.nodes is not set, but messages of this installation lie in a Cassandra: name"
                + " its nodes, or bring them back with `kodama history move --to postgres` first");
      }
      return Optional.empty();
    }
    CassandraConfig cassandra = config.cassandra().get();
    RemoteMessageService.Reached reached = reach(cassandra, patience);
    stores
        .database()
        .keepMessagesIn(
            new MeasuredRemoteStore(reached, metrics), cassandra.takesNew(), cassandra.stay());
    return Optional.of(reached);
  }

  private static RemoteMessageService.Reached reach(CassandraConfig config, Duration patience)
      throws StartFailure {
    RemoteMessageService service = service();
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + patience.toNanos();
    String where = String.join(", ", config.nodes());
    for (boolean isFirst = true; ; isFirst = false) {
      try {
        return service.reach(config);
      } catch (StoreUnavailableException e) {
        if (System.nanoTime() - deadline > 0) {
          throw StartFailure.unreachable("Cassandra", where, "cassandra.nodes", e);
        }
        if (isFirst) {
          LOG.info("waiting for Cassandra at {}: {}", where, StartFailure.root(e));
        }
        StartFailure.pause(backoff.next());
      }
    }
  }

  private static RemoteMessageService service() throws StartFailure {
    Optional<RemoteMessageService> loaded =
        ServiceLoader.load(RemoteMessageService.class, RemotePlace.class.getClassLoader())
            .findFirst();
    return loaded.isPresent() ? loaded.get() : besideServer();
  }

  /**
   * The class loader is never closed, because its classes are needed for the life of the server.
   */
  private static RemoteMessageService besideServer() throws StartFailure {
    Path folder = own().resolveSibling(LIBRARY);
    URLClassLoader library =
        new URLClassLoader(
            "cassandra", jars(folder).toArray(URL[]::new), RemotePlace.class.getClassLoader());
    return ServiceLoader.load(RemoteMessageService.class, library)
        .findFirst()
        .orElseThrow(
            () ->
                new StartFailure(
                    "cassandra.nodes is set, but the library for it is not in %s: bring it there, or leave the setting away"
                        .formatted(folder)));
  }

  private static List<URL> jars(Path folder) throws StartFailure {
    List<URL> jars = new ArrayList<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.jar")) {
        for (Path jar : files) {
          jars.add(jar.toUri().toURL());
        }
      } catch (IOException e) {
        throw new StartFailure("the folder %s cannot be read".formatted(folder), e);
      }
    }
    return jars;
  }

  /** Returns the path of the server's jar or class folder. */
  private static Path own() throws StartFailure {
    try {
      return Path.of(RemotePlace.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new StartFailure("nobody knows where the server's jar is", e);
    }
  }
}
