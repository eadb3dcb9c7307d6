package io.kodama.deploy;

import static io.kodama.deploy.RepositoryFiles.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks that all files state one version, and tests the scripts that set and publish it. */
class ReleaseScriptsTest {

  private static final String MAVEN = "<artifactId>kodama-.*\\s*<version>([^$<]+)<";
  private static final String NPM = "\"name\": \"@kodama/[^}]*?\"version\": \"(.*?)\"";
  private static final String PROPERTY =
      "(?m)^ *\"?(?:version|appVersion)\"?: \"?(\\d+\\.[\\w.-]+)";

  @TempDir private Path root;

  @Test
  void shouldStateOneVersionEverywhere() {
    assertVersion(ROOT, find(ROOT.resolve("pom.xml"), MAVEN).getFirst());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldReleaseAndStartTheNextVersion() throws Exception {
    ScratchDirectory checkout = createRepository();
    String dependency = "<artifactId>other</artifactId>\n<version>98.0.0</version>";
    checkout.run("echo '" + dependency + "' >>server/pom.xml; git commit -am dependency");

    checkout.run("deploy/package/release 98.0.0");
    assertVersion(root, "98.0.0");
    String commit = checkout.run("git rev-parse --short=8 'v98.0.0^{commit}'");

    checkout.run("git tag -d v98.0.0; git commit --allow-empty -m later");
    checkout.run("deploy/package/release --next 99.0.0");
    assertVersion(root, "99.0.0-SNAPSHOT");
    assertThat(checkout.run("cat server/pom.xml")).contains(dependency);
    assertThat(checkout.run("cat docs/install/upgrade.md"))
        .contains("---|\n| 98.0.0 | `" + commit + "` | 7 | 100 |");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldPublishOnlyACompleteReleaseWithAMatchingTag() throws Exception {
    ScratchDirectory checkout = createRepository();
    checkout.run("deploy/package/release 98.0.0");
    checkout.fakeProgram("docker", "echo docker \"$@\"");
    checkout.fakeProgram(
        "helm",
        "if [ $1 = push ]; then cat \"$2\"; else cp \"$2/values.yaml\" \"$4/kodama-98.0.0.tgz\"; fi");
    checkout.fakeProgram("gh", "for file; do case $file in *SUMS) cat \"$file\" ;; esac; done");
    String publish = "deploy/package/publish v98.0.0 registry.invalid/Team/kodama";
    String packages =
        "kodama-98.0.0-linux-x64.tar.gz kodama_98.0.0_amd64.deb kodama-client-98.0.0.tgz"
            + " kodama-react-98.0.0.tgz";
    checkout.run(
        "mkdir -p dist/maven server/target; cd dist; touch kodama_1.0.0_amd64.deb " + packages);
    assertThat(checkout.run("! " + publish)).contains("sbom.json").doesNotContain("docker");

    checkout.run("cd server/target; touch sbom.json sbom-web.json");
    assertThat(checkout.run("! " + publish.replace("v98", "v97"))).startsWith("Cannot publish");
    assertThat(checkout.run(publish))
        .contains("docker push registry.invalid/team/kodama:98.0.0")
        .containsOnlyOnce("repository: registry.invalid/team/kodama")
        .contains(packages.split(" ", -1))
        .contains("kodama-98.0.0.tgz", "98.0.0-maven.tar.gz", "sbom.json", "sbom-web.json")
        .doesNotContain("kodama_1.0.0");
  }

  private ScratchDirectory createRepository() throws Exception {
    List<String> files = new ArrayList<>(versionPatterns().keySet());
    files.addAll(
        List.of(
            "CHANGELOG.md",
            "docs/install/upgrade.md",
            "deploy/helm/values.yaml",
            "deploy/package/release",
            "deploy/package/publish"));
    ScratchDirectory checkout = new ScratchDirectory(root);
    checkout.copy(files);
    checkout.run(
        """
        migrations=server/src/main/resources/db/migration releases=server/src/test/resources/releases
        mkdir -p $migrations $releases/7
        touch $migrations/V99__a.sql $migrations/V100__b.sql $releases/7/routes.txt
        git init; git add .; git commit -m first
        deploy/package/release --next 98.0.0
        """);
    return checkout;
  }

  /** Maps each file that states the version to a pattern that captures it. */
  private static Map<String, String> versionPatterns() {
    Map<String, String> patterns =
        new TreeMap<>(
            Map.of(
                "pom.xml", MAVEN,
                "client/README.md", MAVEN,
                "package.json", NPM,
                "web/package-lock.json", NPM,
                "deploy/helm/Chart.yaml", PROPERTY,
                "docs/openapi.yaml", PROPERTY,
                "docs/asyncapi.yaml", PROPERTY,
                "docs/wire/http.json", PROPERTY,
                "docs/wire/http-openapi.json", PROPERTY,
                "docs/install/kubernetes.md", "/kodama:(\\d\\S+)"));
    // The sources of the generated docs/openapi.yaml.
    patterns.put("docs/openapi/index.yaml", PROPERTY);
    patterns.put("docs/openapi/monitoring.yaml", PROPERTY);
    find(ROOT.resolve("pom.xml"), "<module>(.*)</module>")
        .forEach(module -> patterns.put(module + "/pom.xml", MAVEN));
    find(ROOT.resolve("web/package-lock.json"), "\"(.*)\": \\{\\s*\"name\": \"@kodama/")
        .forEach(
            workspace -> patterns.put(Path.of("web", workspace, "package.json").toString(), NPM));
    return patterns;
  }

  private static void assertVersion(Path tree, String version) {
    versionPatterns()
        .forEach(
            (file, pattern) ->
                assertThat(find(tree.resolve(file), pattern))
                    .as("the versions in %s, which deploy/package/release sets", file)
                    .containsOnly(version));
    assertThat(find(tree.resolve("CHANGELOG.md"), "(?m)^## (.*)").getFirst())
        .startsWith(version.replace("-SNAPSHOT", " (unreleased)"));
  }

  private static List<String> find(Path file, String pattern) {
    return Pattern.compile(pattern)
        .matcher(RepositoryFiles.read(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }
}
