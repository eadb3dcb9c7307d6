package io.kodama.verify.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Skews the wall clocks of selected running servers, using the agent in {@link
 * io.kodama.verify.clock}. Thread-safe.
 */
public final class ClockSkewController {

  private static final String JAR = "kodama-verify-clock.jar";

  private final Path agent;
  private final Path folder;
  private final Set<String> servers;

  private ClockSkewController(Path agent, Path folder, Set<String> servers) {
    this.agent = agent;
    this.folder = folder;
    this.servers = Set.copyOf(servers);
  }

  /**
   * Returns clocks for these servers, initially without an offset, or empty if the agent was not
   * built.
   */
  public static Optional<ClockSkewController> of(Path folder, Set<String> servers) {
    try {
      Path here =
          Path.of(
              ClockSkewController.class
                  .getProtectionDomain()
                  .getCodeSource()
                  .getLocation()
                  .toURI());
      Path agent = here.resolveSibling(JAR);
      return Files.isReadable(agent)
          ? Optional.of(new ClockSkewController(agent, folder.toAbsolutePath(), servers))
          : Optional.empty();
    } catch (URISyntaxException e) {
      throw new IllegalStateException("Cannot determine the location of this program", e);
    }
  }

  /**
   * Sets the offset of a server's clock. Zero restores the real time. Takes effect within a second.
   */
  public void setOffset(String server, Duration offset) {
    Path file = file(server);
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try {
      Files.createDirectories(folder);
      Files.writeString(next, offset.toMillis() + "\n");
      Files.move(next, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to set the clock of " + server, e);
    }
  }

  Map<String, String> environment(String server) {
    return servers.contains(server)
        ? Map.of("JAVA_TOOL_OPTIONS", "-javaagent:" + agent + "=" + file(server))
        : Map.of();
  }

  private Path file(String server) {
    return folder.resolve(server + ".clock");
  }
}
