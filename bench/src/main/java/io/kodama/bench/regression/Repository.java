package io.kodama.bench.regression;

import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A Git checkout of Kodama, which can build the server of any commit in its history. */
record Repository(Path root) {

  static final String BASELINE_FILE = "bench/baseline-commit";

  /** Returns the checkout that contains a directory. */
  static Repository containing(Path directory) throws IOException {
    String root = new Repository(directory).git("rev-parse", "--show-toplevel");
    if (root.isEmpty()) {
      throw new ScenarioException(
          directory + " is not in a Git checkout. Clone the repository with its full history.");
    }
    return new Repository(Path.of(root));
  }

  /** Returns the recorded baseline commit. */
  String baseline() throws IOException {
    Path file = root.resolve(BASELINE_FILE);
    if (!Files.exists(file)) {
      throw new ScenarioException(file + " is missing. Restore it, or use --against COMMIT.");
    }
    return Files.readString(file).strip();
  }

  /** Returns the full hash of a commit, branch or tag. */
  String resolve(String revision) throws IOException {
    String hash = git("rev-parse", "--verify", "--end-of-options", revision + "^{commit}");
    if (!hash.isEmpty()) {
      return hash;
    }
    throw new ScenarioException(
        git("rev-parse", "--is-shallow-repository").equals("true")
            ? "Commit '%s' was not found in this shallow clone. Run: git fetch --unshallow"
                .formatted(revision)
            : "Commit '%s' was not found. Check the name, or run: git fetch".formatted(revision));
  }

  /** Returns the path of a commit's server JAR in the cache. It exists only after a full build. */
  Path serverJar(String hash) {
    return root.resolve("target/regression").resolve(hash).resolve("kodama.jar");
  }

  /** Builds a commit's server without the web app, and keeps only the JAR and its libraries. */
  void buildServer(String hash) throws IOException {
    Path jar = serverJar(hash);
    Path cache = Objects.requireNonNull(jar.getParent());
    delete(cache); // the remains of a failed build
    Path source = Files.createDirectories(cache.resolve("source"));
    Path log = cache.resolve("build.log");
    String archive = source.resolve("source.tar").toString();
    ProcessBuilder maven =
        command(source, "mvn", "-B", "-Dquick", "-pl", "server", "-am", "package");
    maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
    for (ProcessBuilder step :
        List.of(
            command(root, "git", "archive", "--output", archive, hash),
            command(source, "tar", "-xf", archive),
            maven)) {
      if (Subprocess.run(step, log) != 0) {
        throw new ScenarioException(
            "Failed to build the server of %s. %s".formatted(hash, Subprocess.describeLog(log)));
      }
    }
    Files.move(source.resolve("server/target/lib"), cache.resolve("lib"));
    Files.move(source.resolve("server/target/kodama.jar"), jar, StandardCopyOption.ATOMIC_MOVE);
    delete(source);
  }

  private String git(String... arguments) throws IOException {
    ProcessBuilder git = command(root, "git");
    git.command().addAll(List.of(arguments));
    return Subprocess.output(git);
  }

  private static ProcessBuilder command(Path directory, String... command) {
    return new ProcessBuilder(command).directory(directory.toFile());
  }

  private static void delete(Path directory) throws IOException {
    if (Files.exists(directory)) {
      try (Stream<Path> paths = Files.walk(directory)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }
}
