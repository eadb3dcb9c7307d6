package io.kodama.deploy;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the {@code kodama} script as a service starts it: in a built checkout, with a minimal
 * environment. Java is replaced by a script that prints its arguments. {@code -Dbash=FILE} selects
 * another bash, such as macOS's 3.2.
 */
class LauncherTest {

  private static final Instant BUILT = Instant.parse("2026-01-02T00:00:00Z");

  @TempDir private Path folder;

  private Path launcher = Path.of("");

  private record ScriptResult(int status, String out, String err) {}

  @BeforeEach
  void build() throws IOException {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    new ScratchDirectory(folder).copyLauncher();
    launcher = folder.resolve("kodama");
    for (String source : List.of("pom.xml", "server/pom.xml", "docs/openapi.yaml")) {
      file(source, "", BUILT.minusSeconds(60));
    }
    Path options =
        file(
            "deploy/image/jvm-options",
            RepositoryFiles.read(RepositoryFiles.DEPLOY.resolve("image/jvm-options")),
            BUILT.minusSeconds(60));
    Files.createDirectories(folder.resolve("server/src/main"));
    file("server/target/kodama.jar", "", BUILT);
    file("web/app/dist/index.html", "", BUILT);
    file("java/release", "JAVA_VERSION=\"25.0.1\"\n", BUILT);
    Path java = file("java/bin/java", "#!/bin/sh\necho \"HOME=$HOME LC_ALL=$LC_ALL $*\"\n", BUILT);
    Path javac = file("java/bin/javac", "", BUILT);
    for (Path program : List.of(java, javac, options, folder.resolve("kodama"))) {
      Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  @Test
  void shouldStartWithoutEnvironment() throws Exception {
    ScriptResult run = run(List.of(), "run", "--port", "8080");

    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isZero();
    assertThat(run.out())
        .startsWith("HOME=/")
        .contains(" LC_ALL=C.UTF-8 ")
        .endsWith("-jar " + folder + "/server/target/kodama.jar run --port 8080\n");
  }

  /** Runs a small program on the real JVM. */
  @Test
  @Tag("system")
  void shouldRecreateDamagedClassArchive() throws Exception {
    Path jar = folder.resolve("server/target/kodama.jar");
    SampleJar.write(jar);
    Files.setLastModifiedTime(jar, FileTime.from(BUILT));
    file("java/bin/java", "#!/bin/sh\nexec '" + SampleJar.JAVA + "' \"$@\"\n", BUILT);
    Path archive = jar.resolveSibling("kodama.jsa");
    run(List.of(), "run");
    FileTime created = Files.getLastModifiedTime(archive);
    run(List.of(), "run");
    assertThat(Files.getLastModifiedTime(archive))
        .as("an intact archive is kept")
        .isEqualTo(created);

    for (byte[] damaged : SampleJar.damagedCopies(archive)) {
      Files.delete(archive);
      Files.write(archive, damaged);
      assertThat(run(List.of(), "run")).isEqualTo(new ScriptResult(0, "started\n", ""));
      assertThat(Files.readAllBytes(archive)).isNotEqualTo(damaged);
    }
  }

  /** The archived classes of a sealed package, such as the LDAP client's, name their JAR's path. */
  @Test
  void shouldDiscardClassArchiveOfMovedCheckout(@TempDir Path elsewhere) throws Exception {
    run(List.of(), "run");
    Path archive = file("server/target/kodama.jsa", "classes", BUILT);
    run(List.of(), "run");
    assertThat(archive).exists();

    folder = Files.move(folder, elsewhere.resolve("moved"));
    launcher = folder.resolve("kodama");
    run(List.of(), "run");

    assertThat(folder.resolve("server/target/kodama.jsa")).doesNotExist();
  }

  @Test
  void shouldStartExistingBuildWithoutWritePermission() throws Exception {
    file("server/src/main/Newer.java", "", BUILT.plusSeconds(60));
    file("web/app/newer.ts", "", BUILT.plusSeconds(60));
    Files.setPosixFilePermissions(
        folder.resolve("server/target"), PosixFilePermissions.fromString("r-xr-xr-x"));
    Files.setPosixFilePermissions(
        folder.resolve("web/app/dist"), PosixFilePermissions.fromString("r-xr-xr-x"));

    ScriptResult run = run(asUnprivilegedUser(), "run");

    assertThat(run.status()).as(run.err()).isZero();
    assertThat(run.out()).endsWith("kodama.jar run\n");
    assertThat(run.err().lines())
        .singleElement()
        .asString()
        .contains("have changed since it was built", folder + "/kodama build");
  }

  @Test
  void shouldInstallNothingWhenHelpIsRequested() throws Exception {
    file("verify/pom.xml", "", BUILT.minusSeconds(60));
    for (String module : List.of("verify", "client", "deploy/local")) {
      Files.createDirectories(folder.resolve(module + "/src/main"));
    }
    for (String service : List.of("nginx", "postgres", "prometheus", "rabbitmq", "redis")) {
      Files.createDirectories(folder.resolve("deploy/" + service));
    }
    file("verify/target/kodama-verify.jar", "", BUILT);
    Path java = folder.resolve("java/bin/java");
    Files.writeString(
        java, "#!/bin/sh\ncase \"$*\" in *first-look*) exit 10 ;; *) echo \"it runs\" ;; esac\n");
    Path path = Files.createDirectory(folder.resolve("path"));
    for (Path folder : List.of(Path.of("/usr/bin"), Path.of("/bin"))) {
      try (Stream<Path> programs = Files.list(folder)) {
        for (Path program : programs.toList()) {
          Path link = path.resolve(program.getFileName());
          if (!link.endsWith("redis-server") && !Files.exists(link, NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(link, program);
          }
        }
      }
    }
    Path apt = path.resolve("apt-get");
    Files.deleteIfExists(apt);
    Files.writeString(apt, "#!/bin/sh\necho installs >&2\n");
    Files.setPosixFilePermissions(apt, PosixFilePermissions.fromString("rwxr-xr-x"));

    ScriptResult run = run(List.of("env", "PATH=" + path), "verify", "--help");

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).contains("programs that are not installed: redis");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--version", "user list -- -h", "import x", "user create ann"})
  void shouldRunCommandsBeforeAClassArchiveExists(String line) throws Exception {
    ScriptResult run = run(List.of(), line.split(" "));

    assertThat(run.err()).isEmpty();
    assertThat(run.out()).endsWith("kodama.jar " + line + "\n");
  }

  @ParameterizedTest
  @CsvSource({
    "1, run, KODAMA_JAVA_OPTS=, true",
    "2, run, KODAMA_JAVA_OPTS=, false",
    "1, import, KODAMA_JAVA_OPTS=, false",
    "1, run, KODAMA_JAVA_OPTS=-Xmx1g -XX:+UseZGC, false",
    "1, run, JAVA_TOOL_OPTIONS=-XX:+UseG1GC, false",
    "1, run, JDK_JAVA_OPTIONS=-XX:+UseParallelGC, false",
    "1, run, KODAMA_JAVA_OPTS=-XX:+UseStringDeduplication -XX:+DisableExplicitGC, true",
    "8, run, KODAMA_JAVA_OPTS=-XX:+UseSerialGC, true"
  })
  void shouldSelectTheSerialCollectorOnOneCoreUnlessAnotherIsSelected(
      int cores, String command, String variable, boolean isSerial) throws Exception {
    createScript("path/nproc", "#!/bin/sh\necho " + cores + "\n");

    ScriptResult run =
        run(List.of("env", "PATH=" + folder + "/path:/usr/bin:/bin", variable), command);

    assertThat(run.status()).as(run.err()).isZero();
    assertThat(run.out().contains("-XX:+UseSerialGC -Xms")).as(run.out()).isEqualTo(isSerial);
  }

  @Test
  void shouldNotDeclareEmptyArraysForBash3() throws Exception {
    assertThat(new ScratchDirectory(folder).run("cat kodama scripts/launcher/*.sh"))
        .doesNotContain("=()");
  }

  @Test
  void shouldIgnoreMacOsJavaStubs() throws Exception {
    String stub = "#!/bin/sh\necho 'openjdk version \"25.0.1\" from the stub'\n";
    createScript("usr/bin/java", stub);
    createScript("usr/bin/javac", stub);
    Path installed =
        Files.createDirectories(folder.resolve("Library/Java/JavaVirtualMachines/25/Contents"));
    Files.move(folder.resolve("java"), installed.resolve("Home"));

    ScriptResult run =
        run(
            List.of("env", "HOME=" + folder, "PATH=" + folder + "/usr/bin:/usr/bin:/bin"),
            "--version");

    assertThat(run.out()).endsWith("kodama.jar --version\n");
  }

  @Test
  void shouldFindTheCheckoutThroughRelativeLinks() throws Exception {
    Path bin = Files.createDirectories(folder.resolve("elsewhere/bin"));
    Files.createSymbolicLink(bin.resolveSibling("first"), Path.of("../kodama"));
    launcher = Files.createSymbolicLink(bin.resolve("second"), Path.of("../first"));

    assertThat(run(List.of(), "run").out()).endsWith(folder + "/server/target/kodama.jar run\n");
  }

  @Test
  void shouldShowBackupHelpAndRejectLinuxOnlyCommandsOnMacOs() throws Exception {
    createScript(
        "deploy/postgres/backup",
        RepositoryFiles.read(RepositoryFiles.DEPLOY.resolve("postgres/backup")));
    List<String> mac = List.of("env", "OSTYPE=darwin24");

    assertThat(run(mac, "backup").out()).contains("./kodama backup FILE");
    assertThat(run(mac, "backup", "take", "x").err()).contains("need Linux");
    assertThat(run(mac, "package").err()).contains("are for Linux");
    assertThat(run(mac, "run").out()).contains(" LC_ALL=en_US.UTF-8 ");
  }

  private void createScript(String name, String script) throws IOException {
    Files.setPosixFilePermissions(
        file(name, script, BUILT), PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Returns a command prefix that drops root, which could write everywhere. */
  private static List<String> asUnprivilegedUser() {
    return "root".equals(System.getProperty("user.name"))
        ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
        : List.of();
  }

  private ScriptResult run(List<String> as, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(as);
    command.addAll(List.of("env", "-i", "JAVA_HOME=" + folder.resolve("java")));
    command.add("PROGRAMS_ROOT=" + folder); // hides the machine's JDKs and package manager
    as.stream().filter(word -> word.matches("[A-Z_]+=.*")).forEach(command::add);
    Optional.ofNullable(System.getProperty("bash")).ifPresent(command::add);
    command.add(launcher.toString());
    command.addAll(List.of(arguments));
    Path err = Files.createTempFile(folder, "err", ".txt");
    Process process =
        new ProcessBuilder(command).directory(folder.toFile()).redirectError(err.toFile()).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new ScriptResult(process.waitFor(), out, Files.readString(err));
  }

  private Path file(String name, String text, Instant changed) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return Files.setLastModifiedTime(file, FileTime.from(changed));
  }
}
