package io.kodama.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.PackageMatcher;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.kodama.SharedRows;
import io.kodama.core.auth.AccessTokens;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.rest.Caller;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Viewer;
import io.kodama.core.user.TokenStore;
import io.kodama.feature.attachments.StoredFileScanner;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.db.PooledQuery;
import io.kodama.platform.db.Query;
import io.kodama.platform.db.Sql;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Enforces the structure that ARCHITECTURE.md describes. */
@Tag("system")
class ArchitectureTest {

  private static final String BASE = "io.kodama.";

  /** A layer may use only the layers before it. */
  private static final List<String> LAYERS = List.of("model", "platform", "core", "feature", "app");

  /** The steps of the message path. They communicate only through the ports. */
  private static final List<String> STEPS = List.of("core.gateway", "core.worker", "core.api");

  /** The packages that may use each transport and database library. ".." includes subpackages. */
  private static final Map<String, Set<String>> LIBRARIES =
      Map.ofEntries(
          entry("io.netty..", Set.of("platform.http", "platform.redis", "core.gateway..")),
          entry(
              "io.vertx..",
              Set.of(
                  "platform.http",
                  "core.gateway",
                  "core.gateway.connection",
                  "core.rest",
                  "feature..",
                  "app")),
          entry("io.lettuce..", Set.of("platform.redis", "*.*.redis")),
          entry("com.rabbitmq..", Set.of("platform.rabbit", "core.ingest.rabbit")),
          entry("javax.sql..", Set.of("platform.db")),
          entry("com.zaxxer..", Set.of("platform.db")),
          entry("org.flywaydb..", Set.of("platform.db..")),
          entry("org.postgresql..", Set.of("platform.db..", "core.store.postgres")));

  private static final JavaClasses CLASSES =
      new ClassFileImporter().importPath(Path.of("target", "classes"));

  private static final Map<String, String> MODULES_BY_PACKAGE = new HashMap<>();

  @Test
  void shouldPutEveryClassInALayer() {
    assertThat(CLASSES.stream().map(ArchitectureTest::layer).collect(toSet()))
        .containsExactlyInAnyOrderElementsOf(LAYERS);
  }

  @Test
  void shouldDependOnlyOnLowerLayers() {
    assertNoDependency((from, to) -> LAYERS.indexOf(layer(from)) < LAYERS.indexOf(layer(to)));
  }

  @Test
  void shouldWriteNotificationsFromTheSummary() {
    Set<String> rawTexts = Set.of("content", "ownText", "forwardedText");
    assertThat(
            CLASSES.stream()
                .filter(type -> module(type).equals("feature.notifications"))
                .filter(
                    type -> !type.getSimpleName().equals("ResolvedMentions")) // selects recipients
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(
                    access -> access.getTargetOwner().getName().startsWith(BASE + "model.Message"))
                .filter(access -> rawTexts.contains(access.getName()))
                .map(JavaAccess::getDescription))
        .as("Use MessageSummaries instead of the raw text")
        .isEmpty();
  }

  @Test
  void shouldKeepStepsIndependent() {
    assertNoDependency(
        (from, to) ->
            STEPS.contains(module(from))
                && STEPS.contains(module(to))
                && !module(from).equals(module(to)));
  }

  /** The other public classes of the gateway connect its own packages. */
  @Test
  void shouldUseTheGatewayOnlyThroughItsEntryClass() {
    assertNoDependency(
        (from, to) ->
            module(to).equals("core.gateway")
                && !module(from).equals("core.gateway")
                && !Set.of("Gateway", "GatewayPorts").contains(to.getSimpleName()));
  }

  @Test
  void shouldUseAdaptersOnlyThroughTheirPorts() {
    assertNoDependency(
        (from, to) ->
            to.getPackageName().matches(BASE + "\\w+\\.\\w+\\.(memory|redis|rabbit)")
                && !layer(from).equals("app")
                && !from.getPackage().equals(to.getPackage()));
  }

  @Test
  void shouldKeepGatewayAndWorkerIndependentOfTheMessageStore() {
    assertNoDependency(
        (from, to) ->
            Set.of("core.gateway", "core.worker", "core.intake").contains(module(from))
                && to.getPackageName().equals(BASE + "core.store.postgres"));
  }

  /** Features use {@code StoredMessages}, which works with either message store. */
  @Test
  void shouldHideTheExternalMessageStoreFromFeatures() {
    assertNoDependency(
        (from, to) ->
            layer(from).equals("feature")
                && module(to).equals("core.store")
                && outermost(to).getSimpleName().matches(".*(Remote|Tier|Cassandra).*"));
  }

  @Test
  void shouldHaveOneEntryClassPerFeature() {
    Set<String> features =
        CLASSES.stream()
            .filter(type -> layer(type).equals("feature"))
            .map(ArchitectureTest::module)
            .collect(toSet());

    assertThat(entryClasses().map(ArchitectureTest::module))
        .containsExactlyInAnyOrderElementsOf(features);
  }

  @Test
  void shouldDeclareDependenciesBetweenFeatures() {
    for (JavaClass entry : entryClasses().toList()) {
      Set<String> declared =
          entry.tryGetAnnotationOfType(DependsOn.class).stream()
              .flatMap(annotation -> Arrays.stream(annotation.value()))
              .map(type -> module(CLASSES.get(type)))
              .collect(toSet());
      Set<String> used =
          dependenciesOf(CLASSES.stream().filter(type -> module(type).equals(module(entry))))
              .filter(dependency -> !dependency.getDescription().contains("has annotation member"))
              .map(dependency -> module(target(dependency)))
              .filter(module -> module.startsWith("feature.") && !module.equals(module(entry)))
              .collect(toSet());

      assertThat(declared).as("@DependsOn of " + entry.getSimpleName()).isEqualTo(used);
    }
  }

  @Test
  void shouldNotUseTheRoutesOfAnotherFeature() {
    assertNoDependency(
        (from, to) ->
            layer(to).equals("feature")
                && outermost(to).isAssignableTo(Routes.class)
                && !module(from).equals(module(to)));
  }

  @Test
  void shouldNotRunSqlInClassesThatHandleHttp() {
    for (JavaClass type : CLASSES) {
      Set<JavaClass> used =
          type.getDirectDependenciesFromSelf().stream()
              .map(ArchitectureTest::target)
              .collect(toSet());
      boolean runsSql =
          used.stream()
              .anyMatch(
                  target ->
                      target.getPackageName().equals("java.sql")
                          || target.isEquivalentTo(PooledQuery.class)
                          || target.isEquivalentTo(Query.class));
      boolean handlesHttp =
          used.stream().anyMatch(target -> target.getPackageName().equals(BASE + "core.rest"));

      assertThat(runsSql && handlesHttp).as(type.getName()).isFalse();
    }
  }

  /** Otherwise a handler could turn a user id into a caller with all rights. */
  @Test
  void shouldCreateCallersOnlyWhereTheyAreAuthenticated() {
    assertThat(creatorsOf(Viewer.class)).hasSameElementsAs(SharedRows.VIEWER_CREATORS.lines());
    assertThat(creatorsOf(Caller.Person.class))
        .hasSameElementsAs(SharedRows.CALLER_CREATORS.lines());
  }

  @Test
  void shouldStartSessionsOnlyWhereTheSignInPolicyDecides() {
    assertThat(creatorsOf(TokenStore.NewSession.class)).containsOnly("SessionService");
    assertThat(CLASSES.get(AccessTokens.class).getMethodCallsToSelf())
        .filteredOn(call -> call.getName().equals("issue"))
        .extracting(call -> call.getOriginOwner().getSimpleName())
        .containsOnly("AccessTokens", "SessionService", "CredentialRegistry");
  }

  private static Stream<String> creatorsOf(Class<?> type) {
    return CLASSES.get(type).getConstructorCallsToSelf().stream()
        .map(call -> outermost(call.getOriginOwner()).getSimpleName());
  }

  @Test
  void shouldReadTheInputsOfRoomRulesOnlyInThePolicy() {
    assertThat(RoomPolicyRule.findInputReads(CLASSES))
        .as("Decide it in RoomPolicy, or give a reason in shared-tests.yaml")
        .isEmpty();
  }

  @Test
  void shouldWriteToRoomsOnlyWithARoomAction() {
    assertThat(RoomPolicyRule.findUncheckedWrites(CLASSES))
        .as("Check a RoomAction with RoomGuard, or give a reason in shared-tests.yaml")
        .isEmpty();
  }

  @Test
  void shouldUseTransportAndDatabaseLibrariesOnlyInTheirPackages() {
    Map<String, List<Dependency>> byTargetPackage =
        CLASSES.stream()
            .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .collect(groupingBy(dependency -> target(dependency).getPackageName()));

    LIBRARIES.forEach(
        (library, users) -> {
          var allowed =
              resideInAnyPackage(
                  Stream.concat(users.stream(), featuresUsing(library))
                      .map(user -> BASE + user)
                      .toArray(String[]::new));
          assertThat(
                  byTargetPackage.keySet().stream()
                      .filter(PackageMatcher.of(library)::matches)
                      .flatMap(name -> byTargetPackage.get(name).stream())
                      .filter(dependency -> !allowed.test(dependency.getOriginClass()))
                      .map(Dependency::getDescription))
              .as("uses of %s outside %s", library, users)
              .isEmpty();
        });
  }

  private static Stream<String> featuresUsing(String library) {
    Map<String, String> libraries = SharedRows.LIBRARY_USERS.map();
    return libraries.keySet().stream().filter(user -> libraries.get(user).equals(library));
  }

  @Test
  void shouldScheduleTheWorkOfFeaturesOnlyThroughTheJobRunner() {
    assertThat(
            CLASSES.stream()
                .filter(type -> Set.of("feature", "app").contains(layer(type)))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(
                    dependency ->
                        target(dependency)
                            .getName()
                            .matches("java\\.util\\.(Timer|concurrent\\.Scheduled\\w+)"))
                .map(Dependency::getDescription))
        .isEmpty();
  }

  @Test
  void shouldHaveNoCycles() {
    slices().matching("io.kodama.(**)").should().beFreeOfCycles().check(CLASSES);
    slices().matching("io.kodama.feature.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void shouldHaveNoMutableStaticFields() {
    fields()
        .that()
        .areStatic()
        .and()
        .doNotHaveModifier(JavaModifier.SYNTHETIC)
        .should()
        .beFinal()
        .check(CLASSES);
  }

  @Test
  void shouldCreateHttpClientsOnlyWithTheFactory() {
    class Direct {
      @Override
      public String toString() {
        return HttpClient.newHttpClient().toString();
      }
    }

    assertThat(HttpClientRule.findViolations(CLASSES))
        .as("Use platform.outbound.HttpClients, which applies outbound.proxy")
        .isEmpty();
    assertThat(HttpClientRule.findViolations(new ClassFileImporter().importClasses(Direct.class)))
        .hasSize(1);
  }

  /** A new way out of the blob store must ask {@code StoredFileScanner} first. */
  @Test
  void shouldReadStoredFilesOnlyWithAVirusScan() {
    assertThat(
            CLASSES.get(BlobStore.class).getMethodCallsToSelf().stream()
                .filter(call -> call.getName().startsWith("find"))
                .map(JavaAccess::getOriginOwner)
                .filter(
                    type -> layer(type).equals("feature") && !type.isAssignableTo(BlobStore.class))
                .filter(
                    type ->
                        dependenciesOf(Stream.of(type))
                            .noneMatch(
                                used -> target(used).isEquivalentTo(StoredFileScanner.class)))
                .map(JavaClass::getSimpleName))
        .as("These classes may only locate, copy or convert files within the server")
        .isSubsetOf(SharedRows.UNSCANNED_FILE_READERS.lines());
  }

  @Test
  void shouldParseOnlyWithLimits() {
    assertThat(ParserRule.findViolations(CLASSES))
        .as("Use platform.runtime.Json, or list the class and its limits in ParserRule")
        .isEmpty();
  }

  @Test
  void shouldDetectAParserWithoutLimits() {
    class Unlimited {
      @Override
      public String toString() {
        try {
          return new ObjectMapper().readTree("{}").toString();
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    assertThat(ParserRule.findViolations(new ClassFileImporter().importClasses(Unlimited.class)))
        .hasSize(1);
  }

  /** The server's clock is injected, so that a test can run a whole server through years. */
  @Test
  void shouldNotReadTheSystemClockInCoreOrFeatures() {
    Pattern systemClock =
        Pattern.compile(
            "java\\.(time\\.(\\w+\\.now|(Clock|InstantSource)\\.system)|lang\\.System\\.currentTimeMillis|util\\.Date\\.<init>\\(\\))");
    assertThat(
            CLASSES.stream()
                .filter(type -> Set.of("core", "feature").contains(layer(type)))
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(access -> systemClock.matcher(access.getTarget().getFullName()).lookingAt())
                .map(JavaAccess::getDescription))
        .isEmpty();
  }

  /** Input can only be a parameter of a statement, never part of its text. */
  @Test
  void shouldSendOnlySqlFromFiles() {
    for (JavaClass type : CLASSES) {
      for (JavaMethodCall call : type.getMethodCallsFromSelf()) {
        JavaClass owner = call.getTargetOwner();
        boolean executesText =
            owner.isAssignableTo(Statement.class)
                && call.getTarget().getRawParameterTypes().stream()
                    .anyMatch(parameter -> parameter.isEquivalentTo(String.class))
                && call.getName().matches("execute.*|addBatch");
        boolean createsStatement =
            owner.isAssignableTo(Connection.class)
                && call.getName().matches("createStatement|prepareStatement|prepareCall|nativeSQL");
        boolean parsesText = owner.isEquivalentTo(Sql.class) && call.getName().equals("parse");

        assertThat(
                executesText
                    || ((createsStatement || parsesText) && !type.isEquivalentTo(Sql.class)))
            .as(call.getDescription())
            .isFalse();
      }
    }
  }

  private static void assertNoDependency(BiPredicate<JavaClass, JavaClass> forbidden) {
    assertThat(
            dependenciesOf(CLASSES.stream())
                .filter(
                    dependency -> forbidden.test(dependency.getOriginClass(), target(dependency)))
                .map(Dependency::getDescription))
        .isEmpty();
  }

  /** Returns the dependencies of the given classes on the server's classes. */
  private static Stream<Dependency> dependenciesOf(Stream<JavaClass> origins) {
    return origins
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(dependency -> target(dependency).getPackageName().startsWith(BASE));
  }

  private static Stream<JavaClass> entryClasses() {
    return CLASSES.stream()
        .filter(type -> type.isAssignableTo(Feature.class) && !type.isInterface());
  }

  private static JavaClass target(Dependency dependency) {
    return dependency.getTargetClass().getBaseComponentType();
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
  }

  private static String layer(JavaClass type) {
    return module(type).split("\\.", 2)[0];
  }

  /** Returns the layer and the package directly below it, such as "feature.search". */
  private static String module(JavaClass type) {
    return MODULES_BY_PACKAGE.computeIfAbsent(
        type.getPackageName(),
        name -> name.substring(BASE.length()).replaceFirst("^(\\w+\\.\\w+)\\..*", "$1"));
  }
}
