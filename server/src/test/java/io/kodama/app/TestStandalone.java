package io.kodama.app;

import io.kodama.client.http.KodamaApi;
import io.kodama.platform.config.DbConfig;
import io.kodama.testing.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An active standalone server in this JVM.
 *
 * @param terms the server of each term so far
 */
public record TestStandalone(StandaloneProcess process, List<Server> terms)
    implements AutoCloseable {

  /** Writes a configuration file beside the data directory. */
  public static Path configFile(Path data, DbConfig database, String more) throws IOException {
    return Files.writeString(
        data.resolveSibling(data.getFileName() + ".yaml"),
        """
        composition: standalone
        data: {dir: %s}
        http: {host: 127.0.0.1, port: 0}
        db: {url: "%s", user: %s, password: "%s"}
        %s
        """
            .formatted(data, database.url(), database.user(), database.password(), more));
  }

  public static TestStandalone start(Path configFile) {
    return start(configFile, Map.of());
  }

  static TestStandalone start(Path configFile, Map<String, String> settings) {
    StandaloneProcess process =
        new StandaloneProcess(
            SettingsCatalog.sources().flags(TestSettings.with(settings)).file(configFile).load());
    List<Server> terms = new CopyOnWriteArrayList<>();
    CompletableFuture<Boolean> active = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                process.run(server -> active.complete(terms.add(server)));
              } catch (Exception | Error e) {
                active.completeExceptionally(e);
              }
            });
    active.join();
    return new TestStandalone(process, terms);
  }

  public Server server() {
    return terms.getLast();
  }

  public KodamaApi api() {
    return TestServers.api(server());
  }

  @Override
  public void close() {
    process.close();
  }
}
