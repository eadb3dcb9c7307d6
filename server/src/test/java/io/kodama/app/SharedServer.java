package io.kodama.app;

import io.kodama.client.http.KodamaApi;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/**
 * An embedded server for all classes that neither restart it nor need an empty database.
 *
 * @param adminToken the access token of the administrator {@code ann} on the device {@code laptop}
 */
public record SharedServer(Server server, String adminToken, Path folder) implements AutoCloseable {

  /** The {@link Order} of its classes: late, because its jobs poll until the end of the run. */
  public static final int ORDER = Order.DEFAULT + 3;

  static final String PASSWORD = "a good password";
  static final String RELAY = "turn:127.0.0.1:3478";

  private static final Map<String, String> SETTINGS =
      Map.ofEntries(
          Map.entry("calls.turn-urls", RELAY),
          Map.entry("calls.turn-secret", "s".repeat(32)),
          Map.entry("limits.logins-burst", "1000"),
          Map.entry("limits.rooms-per-day", "100000"),
          Map.entry("outbound.allowed-networks", "127.0.0.1"));

  /** Injects the server, which starts on first use. */
  public static final class Resolver extends TypeBasedParameterResolver<SharedServer> {
    @Override
    public SharedServer resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(ExtensionContext.Namespace.GLOBAL)
          .computeIfAbsent(SharedServer.class, _ -> start(), SharedServer.class);
    }
  }

  private static SharedServer start() {
    try {
      Path folder = TestServers.initDataDirectory(Files.createTempDirectory("kodama-test-shared"));
      Server server = Server.start(TestServers.config(folder, SETTINGS));
      String token =
          TestServers.api(server).register("ann", PASSWORD, null, "laptop").accessToken();
      return new SharedServer(server, token, folder);
    } catch (IOException | StartupException e) {
      throw new ParameterResolutionException("Failed to start the shared server", e);
    }
  }

  KodamaApi admin() {
    return TestServers.api(server).as(adminToken);
  }

  @Override
  public void close() throws IOException {
    server.close();
    FileTree.delete(folder);
  }
}
