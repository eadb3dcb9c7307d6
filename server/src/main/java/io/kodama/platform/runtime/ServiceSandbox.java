package io.kodama.platform.runtime;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Determines where a systemd service may write, for commands that run outside the service. Blocks.
 *
 * @param properties the properties of the unit and its drop-ins, as {@code systemctl show} prints
 *     them
 */
public record ServiceSandbox(Map<String, String> properties) {

  /** Returns nothing if systemd is not running or does not know the service. */
  public static Optional<ServiceSandbox> of(String service) {
    return run(
            "systemctl",
            "show",
            "--property=LoadState,User,ProtectSystem,ProtectHome,PrivateTmp,ReadWritePaths",
            service)
        .map(ServiceSandbox::parse)
        .filter(sandbox -> sandbox.property("LoadState").equals("loaded"));
  }

  static ServiceSandbox parse(String output) {
    return new ServiceSandbox(
        output
            .lines()
            .map(line -> line.split("=", 2))
            .filter(pair -> pair.length == 2)
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (a, b) -> a + " " + b)));
  }

  /** Returns each reason why the service cannot keep files in a directory, with its remedy. */
  public List<String> problems(Path directory) {
    Path absolute = directory.toAbsolutePath().normalize();
    if (property("ProtectHome").equals("yes") && isIn(absolute, "/home", "/root", "/run/user")) {
      return List.of(
          "The service cannot use %s: its unit hides home directories (ProtectHome). Choose another directory."
              .formatted(absolute));
    }
    if (property("PrivateTmp").equals("yes") && isIn(absolute, "/tmp", "/var/tmp")) {
      return List.of(
          "The service has a private %s, which is deleted when it stops (PrivateTmp). Choose another directory."
              .formatted(absolute));
    }
    List<String> problems = new ArrayList<>();
    if (isDenied(WritableDirectory.nearestExisting(absolute))) {
      problems.add(WritableDirectory.permissionDeniedMessage(absolute, property("User")));
    }
    if (property("ProtectSystem").equals("strict") && !isListed(absolute)) {
      problems.add(
          "The systemd unit makes %s read-only. %s"
              .formatted(absolute, WritableDirectory.systemdUnitHint(absolute)));
    }
    return problems;
  }

  private boolean isListed(Path directory) {
    Path real = real(directory);
    return Arrays.stream(property("ReadWritePaths").split(" "))
        .map(path -> path.replaceFirst("^[-+]+", ""))
        .anyMatch(path -> !path.isEmpty() && real.startsWith(real(Path.of(path))));
  }

  /** Resolves symbolic links, as systemd does. */
  private static Path real(Path path) {
    Path existing = WritableDirectory.nearestExisting(path);
    try {
      return existing.toRealPath().resolve(existing.relativize(path));
    } catch (IOException e) {
      return path;
    }
  }

  /** Only root can try as another user. For any other caller the answer is false. */
  private boolean isDenied(Path directory) {
    String user = property("User");
    List<String> command = new ArrayList<>();
    if (!user.equals(System.getProperty("user.name"))) {
      command.addAll(List.of("/sbin/runuser", "-u", user, "--"));
    }
    command.addAll(
        List.of("sh", "-c", "[ -w \"$0\" ] && [ -x \"$0\" ] || echo denied", directory.toString()));
    return run(command.toArray(String[]::new)).filter(out -> out.contains("denied")).isPresent();
  }

  private static boolean isIn(Path directory, String... parents) {
    return Stream.of(parents).anyMatch(directory::startsWith);
  }

  private String property(String name) {
    return properties.getOrDefault(name, "");
  }

  /** Returns the standard output, or nothing if the command fails. */
  private static Optional<String> run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectError(Redirect.DISCARD).start();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0 ? Optional.of(out) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
