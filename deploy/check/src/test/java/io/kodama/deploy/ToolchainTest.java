package io.kodama.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how the launcher chooses and installs its tools, on a simulated system that has none.
 * {@link FreshMachineIT} uses the real package managers.
 */
@EnabledOnOs(OS.LINUX)
@Tag("system")
class ToolchainTest {

  private static final String UTILITIES =
      "awk bash cat chmod cmp cp cut dirname find flock grep ln mkdir mktemp mv nproc readlink rm"
          + " script sed sh sha256sum sleep tail touch tr";

  private static final String STARTED = "kodama.jar run";

  private ScratchDirectory system;

  @BeforeEach
  void createDebian12(@TempDir Path folder) throws Exception {
    system = new ScratchDirectory(Files.createDirectory(folder.toRealPath().resolve("my home")));
    system.copyLauncher();
    system.copy(List.of("deploy/image/jvm-options", "docs/reference/cli.md"));
    system.run(
        "mkdir -p bin etc usr/sbin web/node_modules; : >calls; for name in %s; do ln -s \"$(command -v $name)\" bin; done"
            .formatted(UTILITIES));
    setDebian(12, "user");
    system.fakeProgram("uname", "echo Linux x86_64");
    system.fakeProgram("sudo", "echo sudo >>calls; \"$@\"");
    system.fakeProgram("apt-cache", "shift; printf '%s:\\n  Candidate: 1\\n' \"$@\"");
    system.fakeProgram(
        "apt-get",
        """
        echo "apt-get $*" >>calls
        [ $1 = update ] || { unpack usr/lib/jvm/25 maven/bin 3.9.9; ln -sf ../maven/bin/mvn bin; }
        """);
    system.fakeProgram(
        "maven",
        """
        case $* in
          *:unpack*) echo 'download maven' >>~/calls; unpack jdk apache-maven-$(echo "$4" | cut -d: -f3)/bin ;;
          *) touch server/target/kodama.jar ;;
        esac
        [ ! -e ~/broken-mvn ]
        """);
    // Arguments: the JDK's directory, the directory of the other commands, and Maven's version.
    system.fakeProgram(
        "unpack",
        """
        program() { printf '#!/bin/sh\\n%s\\n' "$2" >"$1" && chmod +x "$1"; }
        mkdir -p "$1/bin" "$2" "$2/../lib"
        touch "$2/../lib/maven-core-${3:-3.10.0}.jar"
        echo 'JAVA_VERSION="25.0.1"' >"$1/release"
        program "$1/bin/java" 'echo "$0 $*"'
        program "$1/bin/javac" ''
        program "$2/mvn" 'maven "$@"'
        program "$2/node" 'echo v26.0.0'
        program "$2/npm" 'mkdir -p web/app/dist; echo app >web/app/dist/index.html; [ $1 = ci ] || [ ! -e broken-npm ]'
        """);
  }

  @ParameterizedTest
  @CsvSource({
    "'', Run a server:",
    "help, Run a server:",
    "run --help, --roles",
    "help user create, --display-name",
    "user create ann --data x -h, --display-name",
    "backup file --help, Usage: kodama backup",
    "test --help, --repeat",
    "cluster up --help, --monitoring",
    "bench, bench workday",
    "verify -h, --upgrade-from",
    "build --help, only the web app",
    "package --help, --check"
  })
  void shouldPrintHelpWithoutAnyTool(String arguments, String expected) throws Exception {
    setDebian(13, "root");

    assertThat(run("./kodama " + arguments)).contains(expected);
    assertThat(calls()).isEmpty();
  }

  @Test
  void shouldPreferInstalledTools() throws Exception {
    setDebian(13, "root");
    addConda("micromamba", "");

    assertThat(run("unpack .jdks/25 bin; ./kodama run")).contains(".jdks/25/bin/java", STARTED);
    assertThat(calls()).isEmpty();
  }

  @Test
  void shouldRunAnyCommandWithTheLaunchersJdk() throws Exception {
    run("unpack .jdks/25 bin");

    assertThat(run("unset JAVA_HOME; scripts/with-toolchain java -version"))
        .isEqualTo(system.root() + "/.jdks/25/bin/java -version");
    assertThat(run("JAVA_HOME=/none scripts/with-toolchain sh -c 'echo \"$JAVA_HOME\"'"))
        .isEqualTo(system.root() + "/.jdks/25");
  }

  @Test
  void shouldSelectTheToolchainInEveryScriptThatUsesIt() throws Exception {
    Pattern usesJdk = Pattern.compile("(?m)^[^#\\n]*(\\$\\{?JAVA_HOME|\\bmvn -)");
    Set<String> calledByOtherScripts =
        Set.of("assemble", "build-image", "build-previous", "old-package", "start-s3");

    try (Stream<Path> files = Files.walk(RepositoryFiles.DEPLOY)) {
      for (Path file : files.filter(Files::isRegularFile).filter(Files::isExecutable).toList()) {
        String script = Files.readString(file, StandardCharsets.ISO_8859_1);
        if (!RepositoryFiles.DEPLOY.relativize(file).toString().contains("/target/")
            && !calledByOtherScripts.contains(file.getFileName().toString())
            && script.startsWith("#!")
            && usesJdk.matcher(script).find()) {
          assertThat(script).as(file.toString()).contains("require_tools jdk");
        }
      }
    }
  }

  @Test
  void shouldPreferTheDistributionsPackagesToConda() throws Exception {
    setDebian(13, "root");
    addConda("micromamba", "");

    assertThat(run("./kodama run")).contains("with apt-get", "Building the web app", STARTED);
    assertThat(calls())
        .containsExactly(
            "apt-get update",
            "apt-get install -y --no-install-recommends openjdk-25-jdk-headless maven",
            "conda node.txt",
            "download maven");
  }

  @ParameterizedTest
  @CsvSource({"12, root, micromamba", "12, user, conda", "13, user, micromamba"})
  void shouldUseCondaOnceIfAptCannotBeUsed(int debian, String user, String conda) throws Exception {
    setDebian(debian, user);
    addConda(conda, "");

    assertThat(run("./kodama run"))
        .contains("into " + system.root() + "/.cache/kodama/programs/java", "MB to download")
        .contains("Building the web app", STARTED);
    assertThat(run("./kodama run")).hasLineCount(1);
    assertThat(calls()).containsExactly("conda java.txt", "conda node.txt", "download maven");
  }

  @ParameterizedTest
  @CsvSource({"y, sudo", "n, conda java.txt", "'', conda java.txt"})
  void shouldAskBeforeUsingSudo(String answer, String firstCall) throws Exception {
    setDebian(13, "user");
    addConda("micromamba", "");

    assertThat(run("echo '%s' | script -qec './kodama run' /dev/null".formatted(answer)))
        .containsOnlyOnce("with sudo apt-get? [y/N]")
        .contains(STARTED);
    assertThat(calls()).startsWith(firstCall);
  }

  @ParameterizedTest
  @CsvSource({
    "12, root, installs micromamba",
    "12, user, curl && bash -c",
    "13, user, installs micromamba"
  })
  void shouldOtherwisePrintOneInstruction(int debian, String user, String instruction)
      throws Exception {
    setDebian(debian, user);

    assertThat(run("! ./kodama test"))
        .startsWith("Not installed: JDK 25, Maven 3.10, Node.js 26")
        .contains(instruction)
        .hasLineCount(3);
    assertThat(calls()).isEmpty();
  }

  @Test
  void shouldSuggestAptIfItProvidesEverythingThatIsMissing() throws Exception {
    setDebian(13, "user");

    assertThat(run("scripts/programs hint jdk maven"))
        .endsWith("sudo apt-get install --no-install-recommends openjdk-25-jdk-headless maven");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 1", "kill -s KILL $PPID"})
  void shouldRepeatAnUnfinishedCondaInstallation(String ending) throws Exception {
    addConda("micromamba", "touch \"$4/damaged\"; " + ending);
    assertThat(run("! ./kodama run")).doesNotContain(STARTED);

    addConda("micromamba", "");
    assertThat(run("./kodama run")).contains("Installing JDK 25", STARTED);
    assertThat(system.root().resolve(".cache/kodama/programs/java/damaged")).doesNotExist();
  }

  @Test
  void shouldFinishAnInterruptedAptInstallation() throws Exception {
    setDebian(13, "root");
    run("unpack usr/lib/jvm/25 bin; echo 'install ok unpacked' >status");
    system.fakeProgram("dpkg-query", "cat status");
    system.fakeProgram("dpkg", "cat status; [ $1 = --audit ] || : >status");

    assertThat(run("./kodama run")).contains("Finishing an interrupted installation", STARTED);
  }

  @ParameterizedTest
  @CsvSource({"mvn, Building server", "npm, Building the web app"})
  void shouldRepeatAnUnfinishedBuild(String tool, String message) throws Exception {
    run("unpack .jdks/25 bin; touch broken-" + tool + "; ! ./kodama run");

    assertThat(run("rm broken-*; ./kodama run")).contains(message, STARTED);
  }

  @ParameterizedTest
  @CsvSource({
    "packages/client/test/fake/server.ts, false",
    "app/a.test.ts, false",
    "app/a.ts, true"
  })
  void shouldRebuildTheWebAppOnlyForItsSources(String file, boolean isSource) throws Exception {
    run("unpack .jdks/25 bin; ./kodama run; find web -exec touch -t 202001010000 {} +");
    run("mkdir -p web/packages/client/test/fake; touch web/" + file);

    assertThat(run("./kodama run").contains("Building the web app")).isEqualTo(isSource);
  }

  @Test
  void shouldAddTheWebAppToAJarThatWasBuiltWithoutIt() throws Exception {
    run("unpack .jdks/25 bin; ./kodama run; mkdir target");
    run(
        """
        JAVA_HOME=.jdks/25 maven=mvn bash -ec '
          . scripts/testing/tools.sh; . scripts/testing/steps.sh; build_and_lint_java none'
        """);

    assertThat(run("./kodama run")).contains("Building server");
  }

  @ParameterizedTest
  @CsvSource({"v8.17.0, false", "v25.9.0, false", "v26.0.0, true", "v30.1.0, true", "'', false"})
  void shouldBuildTheWebAppOnlyWithASupportedNode(String version, boolean isSupported)
      throws Exception {
    run("unpack .jdks/25 bin");
    system.fakeProgram("node", "echo " + version);

    assertThat(run("./kodama run"))
        .contains(isSupported ? "Building the web app" : "without the web app", STARTED);
  }

  @Test
  void shouldReplaceOnlyTheToolThatIsTooOld() throws Exception {
    run("unpack .jdks/25 bin");
    system.fakeProgram("node", "echo v24.16.0");
    addConda("micromamba", "");

    assertThat(run("./kodama run")).contains("Building the web app", ".jdks/25/bin/java");
    assertThat(calls()).containsExactly("conda node.txt");
  }

  @Test
  void shouldReplaceACachedNodeThatIsTooOld() throws Exception {
    addConda("micromamba", "");
    run("scripts/programs install node");
    run("cd .cache/kodama/programs/node; sed -i s/v26/v24/ bin/node; : >.complete");

    assertThat(run("scripts/programs install node; \"$(scripts/programs path node)\""))
        .endsWith("v26.0.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.8.7", "3.9.16"})
  void shouldUseAnOlderMavenOnlyToDownloadTheRequiredOne(String version) throws Exception {
    setDebian(13, "root");
    addConda("micromamba", "");
    run("unpack .jdks/25 bin " + version);

    assertThat(run("./kodama run")).contains("Installing Maven 3.10", STARTED);
    assertThat(run("scripts/with-toolchain sh -c 'command -v mvn'"))
        .startsWith(system.root() + "/.cache/kodama/programs/apache-maven-3.10");
    assertThat(calls()).containsExactly("download maven");
  }

  @Test
  void shouldNotRunAMavenThatIsTooOldForTheJdk() throws Exception {
    assertThat(run("unpack .jdks/25 bin 3.6.3; ! ./kodama run"))
        .startsWith("Not installed: Maven 3.10.");
    assertThat(calls()).isEmpty();
  }

  @Test
  void shouldRepeatAFailedDownloadOfMaven() throws Exception {
    assertThat(run("unpack .jdks/25 bin 3.9.16; touch broken-mvn; ! ./kodama run"))
        .contains("could not download Maven", "put Maven 3.10 or newer on PATH");
    assertThat(system.root().resolve(".cache/kodama/programs")).isEmptyDirectory();

    assertThat(run("rm broken-mvn; ./kodama run")).contains(STARTED);
  }

  @Test
  void shouldRejectAJdkWithoutJlinkBeforeBuildingAPackage() throws Exception {
    assertThat(run("unpack .jdks/25 bin; ! ./kodama package"))
        .contains("jlink fails", "Set JAVA_HOME")
        .doesNotContain("Building");
  }

  @Test
  void shouldInstallActionlintOnlyWithAWorkingConda() throws Exception {
    String install = "scripts/programs install actionlint; scripts/programs missing actionlint";
    assertThat(run(install)).isEqualTo("actionlint");
    assertThat(run("scripts/programs hint actionlint")).contains("micromamba").hasLineCount(1);

    addConda("micromamba", "echo 'no network'; exit 1");
    assertThat(run(install)).contains("no network", "could not install").endsWith("\nactionlint");

    addConda("micromamba", "");
    assertThat(run(install)).startsWith("Installing actionlint").hasLineCount(1);
    assertThat(run(install)).isEmpty();
  }

  @Test
  void shouldInstallEachModelServerIntoItsOwnEnvironment() throws Exception {
    addConda("micromamba", "");
    run("scripts/programs install llama ollama whisper");
    assertThat(calls()).containsExactly("conda llama.txt", "conda ollama.txt", "conda whisper.txt");
    assertThat(run("scripts/programs missing llama ollama whisper")).isEmpty();
  }

  @Test
  void shouldInstallOnlyWeightsWithTheListedChecksum() throws Exception {
    String install = "scripts/programs install weights; scripts/programs missing weights";
    run(
        "echo \"maker/model 1 file $(echo right | sha256sum | cut -c 1-64)\" >scripts/setup/weights.txt");
    assertThat(run(install)).isEqualTo("weights");

    system.fakeProgram("curl", "exit 22");
    assertThat(run(install)).contains("Could not download").endsWith("\nweights");

    String download = "echo \"$8\" >>calls; mkdir -p \"${7%/*}\"; echo >\"$7\" ";
    system.fakeProgram("curl", download + "wrong");
    assertThat(run(install)).contains("checksum").endsWith("\nweights");

    system.fakeProgram("curl", download + "right");
    assertThat(run(install)).startsWith("Installing models").hasLineCount(1);
    assertThat(run(install)).isEmpty();

    run("echo '# A changed list' >>scripts/setup/weights.txt");
    assertThat(run(install)).startsWith("Installing models").hasLineCount(1);
    assertThat(calls())
        .hasSize(2)
        .containsOnly("https://huggingface.co/maker/model/resolve/1/file");
  }

  @Test
  void shouldPinEveryPackageWithItsChecksum() throws Exception {
    assertThat(run("grep -hv '^#' scripts/setup/locks/*").lines())
        .isNotEmpty()
        .allMatch(line -> line.matches("[\\w.-]+=[\\w.]+=\\w+\\[sha256=\\p{XDigit}{64}]"));
  }

  private void setDebian(int version, String user) throws IOException {
    Files.writeString(system.root().resolve("etc/os-release"), "ID=debian\nVERSION_ID=" + version);
    system.fakeProgram("id", user.equals("root") ? "echo 0" : "echo 1000");
  }

  private void addConda(String name, String ending) throws IOException {
    system.fakeProgram(
        name,
        """
        [ "$5 $6 $7" = '--override-channels --channel conda-forge' ] || exit 2
        echo "conda ${9##*/}" >>calls
        unpack "$4/lib/jvm" "$4/bin" 3.9.16
        """
            + ending);
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(system.root().resolve("calls"));
  }

  private String run(String commands) throws Exception {
    return system.run(
        "export PATH=\"$HOME/bin\" PROGRAMS_ROOT=\"$HOME\" SHELL=/bin/sh; " + commands);
  }
}
