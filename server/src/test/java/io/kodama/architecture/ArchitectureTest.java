package io.kodama.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The structure, as a table. A new package is a new row; a new arrow is a change of a row, and a
 * reason to stop and think. Steps never use each other: they meet in ports.
 */
class ArchitectureTest {

  private static final String BASE = "io.kodama.";

  /** Each package of the server and the packages of ours that it may use. */
  private static final Map<String, Set<String>> MAY_USE = new TreeMap<>();

  private static final Set<String> PORTS =
      Set.of(
          "message",
          "config",
          "runtime",
          "telemetry",
          "ingest",
          "store",
          "delivery",
          "presence",
          "live",
          "admission",
          "receipts");

  static {
    // values
    row("message");
    row("runtime");
    row("config");
    row("telemetry");
    row("pictures");
    row("media", "message");
    // ports
    row("ingest", "message");
    row("store", "message", "config");
    row("delivery", "message", "runtime");
    row("presence", "message");
    row("live", "message");
    row("admission", "config");
    row("push", "message", "store");
    row("mail");
    row("receipts", "message");
    row("files", "message");
    row("ids");
    row("search", "message");
    row("balance");
    row("operations", "runtime", "telemetry");
    // adapters
    row("redis", "config", "runtime", "telemetry");
    row("ingest.memory", "ingest", "message", "config", "telemetry", "runtime");
    row("ingest.rabbit", "ingest", "message", "config", "telemetry", "runtime");
    row("store.postgres", "store", "message", "config", "runtime", "telemetry");
    row("delivery.memory", "delivery", "message", "runtime", "telemetry");
    row("delivery.redis", "delivery", "message", "runtime", "telemetry", "redis");
    row("presence.memory", "presence", "message", "config", "runtime");
    row("presence.redis", "presence", "message", "config", "runtime", "redis");
    row("live.memory", "live", "message");
    row("live.redis", "live", "message", "redis");
    row("admission.memory", "admission", "config", "runtime");
    row("admission.redis", "admission", "config", "redis");
    row("ids.redis", "ids", "redis", "runtime");
    row("balance.memory", "balance");
    row("balance.redis", "balance", "redis", "runtime");
    row("push.http", "push", "message", "config");
    row("push.webpush", "push", "push.http", "message", "store", "config");
    row("push.fcm", "push", "push.http", "message", "store", "config");
    row("push.apns", "push", "push.http", "message", "store", "config");
    row("push.webhook", "push", "push.http", "message", "store", "config");
    row("push.log", "push", "message", "store");
    row("push.memory", "push", "message", "store", "runtime");
    row("push.rabbit", "push", "message", "store", "runtime");
    row("mail.smtp", "mail", "config");
    row("files.folder", "files", "message");
    row("files.s3", "files", "message", "config", "telemetry");
    row("search.lucene", "search", "message");
    row("receipts.memory", "receipts", "message");
    row("receipts.redis", "receipts", "message", "redis");
    row("operations.memory", "operations");
    row("operations.redis", "operations", "redis");
    // what two steps share
    row("protocol", "message", "store", "delivery", "presence", "live");
    row("auth", "message", "store", "config", "runtime");
    row("auth.passkey", "auth", "message", "store");
    row("auth.openid", "auth", "message", "config");
    row("roster", "auth");
    row(
        "attachments",
        "config",
        "files",
        "media",
        "message",
        "pictures",
        "runtime",
        "store",
        "telemetry");
    row("finding", "message", "runtime", "search", "store", "telemetry");
    row("intake", "message", "ingest", "store", "telemetry");
    row("programs", "push.http", "store");
    // the process's one port
    row("tls", "config", "runtime");
    row("http", "admission", "config", "runtime", "telemetry");
    // steps
    row("gateway.socket", "protocol");
    row("gateway.live", with(PORTS, "protocol", "gateway.socket"));
    row("gateway", with(PORTS, "protocol", "auth", "intake", "gateway.live", "gateway.socket"));
    row(
        "api",
        with(
            PORTS,
            "protocol",
            "auth",
            "auth.openid",
            "auth.passkey",
            "intake",
            "operations",
            "http",
            "files",
            "finding",
            "search",
            "media",
            "attachments",
            "pictures",
            "programs",
            "roster",
            "slack",
            "mcp"));
    row("worker", with(PORTS, "balance"));
    row("notifier", with(PORTS, "push"));
    row("mailer", with(PORTS, "mail", "auth"));
    row("callout", with(PORTS, "protocol", "push", "push.http"));
    row("retention", with(PORTS));
    // around the server
    row("demo", "auth", "config", "delivery", "ingest", "message", "runtime", "store");
    row("backup", "config", "files.s3", "runtime", "store.postgres", "telemetry");
    row("slack", "message");
    row("mcp");
    row(
        "imports",
        "attachments",
        "auth",
        "config",
        "message",
        "roster",
        "runtime",
        "slack",
        "store");
    row("imports.slack", "imports", "slack");
    row("imports.mattermost", "imports", "message", "slack");
    row("imports.line", "imports");
    row("imports.own", "config", "imports", "message", "store");
    row("exports", "config", "files", "media", "message", "runtime", "slack", "store");
    row(
        "command", "app", "auth", "backup", "config", "demo", "exports", "imports", "message",
        "runtime", "store");
  }

  /** Who may use a library; everybody else reaches it through a port. */
  private static final Map<String, Set<String>> VENDORS =
      Map.ofEntries(
          Map.entry(
              "io.netty..", Set.of("http", "gateway", "gateway.live", "gateway.socket", "redis")),
          Map.entry("io.vertx..", Set.of("gateway", "api", "http", "app")),
          Map.entry(
              "io.lettuce..",
              Set.of(
                  "redis",
                  "delivery.redis",
                  "presence.redis",
                  "live.redis",
                  "admission.redis",
                  "ids.redis",
                  "balance.redis",
                  "operations.redis",
                  "receipts.redis")),
          Map.entry("com.rabbitmq..", Set.of("ingest.rabbit", "push.rabbit")),
          Map.entry("jakarta.mail..", Set.of("mail.smtp")),
          Map.entry("org.eclipse.angus..", Set.of("mail.smtp")),
          Map.entry("java.sql..", Set.of("store.postgres")),
          Map.entry("javax.sql..", Set.of("store.postgres")),
          Map.entry("com.zaxxer..", Set.of("store.postgres")),
          Map.entry("org.flywaydb..", Set.of("store.postgres")),
          Map.entry("org.postgresql..", Set.of("store.postgres")),
          Map.entry(
              "org.apache.commons..", Set.of("backup", "store.postgres", "roster", "imports")),
          Map.entry("net.fellbaum..", Set.of("slack")),
          Map.entry("io.modelcontextprotocol..", Set.of("mcp")),
          Map.entry("org.commonmark..", Set.of("exports")),
          Map.entry("io.micrometer..", Set.of("telemetry")),
          Map.entry("com.nimbusds..", Set.of("auth", "auth.openid", "mail.smtp")),
          Map.entry("net.minidev..", Set.of("auth.openid")),
          Map.entry("com.webauthn4j..", Set.of("auth.passkey")),
          Map.entry("com.eatthepath..", Set.of("auth")),
          Map.entry("org.springframework..", Set.of("auth")),
          Map.entry("org.bouncycastle..", Set.of("auth", "tls")),
          Map.entry(
              "com.fasterxml.jackson..",
              Set.of(
                  "protocol",
                  "api",
                  "auth",
                  "imports",
                  "imports.slack",
                  "imports.mattermost",
                  "imports.own",
                  "callout",
                  "exports",
                  "slack",
                  "mcp",
                  "store.postgres",
                  "operations.redis",
                  "push.http",
                  "push.fcm",
                  "push.apns",
                  "push.webpush",
                  "push.webhook")),
          Map.entry("software.amazon..", Set.of("files.s3")),
          Map.entry("org.apache.lucene..", Set.of("search.lucene")),
          Map.entry("org.shredzone..", Set.of("tls")),
          Map.entry("com.twelvemonkeys..", Set.of("pictures")),
          Map.entry("org.apache.pdfbox..", Set.of("pictures")),
          Map.entry("org.apache.tika..", Set.of("media")),
          Map.entry("javax.imageio..", Set.of("pictures")),
          Map.entry("org.yaml..", Set.of("config")),
          Map.entry("picocli..", Set.of("command")),
          Map.entry("ch.qos.logback..", Set.of("command")));

  private static final JavaClasses CLASSES =
      new ClassFileImporter().importPath(Path.of("target", "classes"));

  @Test
  void shouldKeepToTheTable() {
    List<String> violations = new ArrayList<>();
    for (JavaClass type : ours()) {
      String from = name(type);
      if (from.equals("app")) {
        continue;
      }
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (!target.getPackageName().startsWith(BASE)) {
          continue;
        }
        String to = name(target);
        if (!to.equals(from) && !MAY_USE.getOrDefault(from, Set.of()).contains(to)) {
          violations.add(from + " → " + to + ": " + dependency.getDescription());
        }
      }
    }
    assertThat(violations).isEmpty();
  }

  @Test
  void shouldHaveARowForEveryPackage() {
    Set<String> packages = new TreeSet<>();
    ours().forEach(type -> packages.add(name(type)));
    packages.remove("app");

    assertThat(MAY_USE.keySet()).containsAll(packages);
  }

  @Test
  void shouldUseEachLibraryInItsAdapterOnly() {
    VENDORS.forEach(
        (library, users) -> {
          String[] allowed = users.stream().map(user -> BASE + user).toArray(String[]::new);
          noClasses()
              .that(resideInAnyPackage("io.kodama..").and(not(resideInAnyPackage(allowed))))
              .should()
              .dependOnClassesThat(resideInAnyPackage(library))
              .check(CLASSES);
        });
  }

  @Test
  void shouldHaveNoCycles() {
    slices().matching("io.kodama.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void shouldHaveNoMutableStatics() {
    ArchRule rule =
        fields()
            .that()
            .areStatic()
            .and(
                new DescribedPredicate<JavaField>("are written by people") {
                  @Override
                  public boolean test(JavaField field) {
                    return !field.getModifiers().contains(JavaModifier.SYNTHETIC);
                  }
                })
            .should()
            .beFinal();
    rule.check(CLASSES);
  }

  private static Iterable<JavaClass> ours() {
    return CLASSES.that(alwaysTrue());
  }

  private static String name(JavaClass type) {
    return type.getPackageName().substring(BASE.length());
  }

  private static void row(String name, String... mayUse) {
    MAY_USE.put(name, Set.of(mayUse));
  }

  private static String[] with(Set<String> some, String... more) {
    Set<String> all = new TreeSet<>(some);
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  /** Whatever comes from outside can only be an argument, never part of a statement. */
  @Test
  void shouldSendNoSqlButWhatStandsInFiles() throws IOException {
    for (JavaClass type : CLASSES) {
      for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
        JavaClass owner = call.getTargetOwner();
        boolean takesText =
            owner.isAssignableTo(Statement.class)
                && call.getTarget().getRawParameterTypes().stream()
                    .anyMatch(parameter -> parameter.isEquivalentTo(String.class))
                && call.getName().matches("execute.*|addBatch");
        boolean makesPlain =
            owner.isAssignableTo(Connection.class)
                && call.getName().matches("createStatement|prepareCall|nativeSQL");
        assertThat(takesText || makesPlain).as(call.getDescription()).isFalse();
      }
    }

    Path store = Path.of("src", "main", "java", "io", "kodama", "store", "postgres");
    try (Stream<Path> files = Files.list(store)) {
      for (Path file : files.toList()) {
        String code = Files.readString(file);
        if (!file.endsWith("Sql.java")) {
          assertThat(code)
              .as("a statement is read from a file: " + file)
              .doesNotContain("prepareS");
        }
        assertThat(Pattern.compile("Sql\\.of\\(([^)]*)\\)").matcher(code).results())
            .as("the name of a statement is never put together: " + file)
            .allMatch(call -> call.group(1).matches("\"[a-z_]+\",\\s*\"[a-z_]+\""));
      }
    }
  }
}
