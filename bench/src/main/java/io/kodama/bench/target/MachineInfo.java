package io.kodama.bench.target;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The environment in which a result was measured.
 *
 * @param loadBefore the one-minute load average before the tool generated any load
 * @param quiet whether the machine was otherwise idle at that time
 * @param commit the Git commit of the working directory, or empty if there is none
 */
public record MachineInfo(
    String cpu,
    int cores,
    String os,
    String java,
    String jvmFlags,
    double loadBefore,
    boolean quiet,
    String commit) {

  /** A machine counts as idle up to this load average per core. */
  private static final double MAX_IDLE_LOAD_PER_CORE = 0.25;

  private static final Pattern OPEN_FILES = Pattern.compile("Max open files +(\\d{1,9}) ");

  public static MachineInfo capture() {
    int cores = Runtime.getRuntime().availableProcessors();
    double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    return new MachineInfo(
        cpuName(),
        cores,
        System.getProperty("os.name") + " " + System.getProperty("os.version"),
        System.getProperty("java.vm.name") + " " + Runtime.version(),
        flags(),
        load,
        load <= MAX_IDLE_LOAD_PER_CORE * cores,
        headCommit());
  }

  /** Returns the open file limit of this process, or {@link Integer#MAX_VALUE} if it is unknown. */
  public static int maxOpenFiles() {
    try {
      Matcher limit = OPEN_FILES.matcher(Files.readString(Path.of("/proc/self/limits")));
      return limit.find() ? Integer.parseInt(limit.group(1)) : Integer.MAX_VALUE;
    } catch (IOException e) {
      return Integer.MAX_VALUE;
    }
  }

  /** Returns the JVM flags, without the tool's own system properties, which only hold paths. */
  private static String flags() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(flag -> !flag.startsWith("-Dkodama."))
        .collect(Collectors.joining(" "));
  }

  private static String cpuName() {
    try {
      return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse(System.getProperty("os.arch"));
    } catch (IOException e) {
      return System.getProperty("os.arch");
    }
  }

  private static String headCommit() {
    try {
      Process git =
          new ProcessBuilder("git", "describe", "--always", "--dirty")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      String text = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return git.waitFor(5, TimeUnit.SECONDS) && git.exitValue() == 0 ? text.strip() : "";
    } catch (IOException e) {
      return "";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "";
    }
  }
}
