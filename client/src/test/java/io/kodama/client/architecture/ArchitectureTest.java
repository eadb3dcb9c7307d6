package io.kodama.client.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Enforces the acyclic dependencies between the client's packages. */
class ArchitectureTest {

  private static final String BASE = "io.kodama.client";

  private static final Map<String, Set<String>> ALLOWED_DEPENDENCIES =
      Map.of(
          "frame", Set.of(),
          "raw", Set.of("frame"),
          "ws", Set.of("raw"),
          "http", Set.of("frame"),
          "client", Set.of("frame", "ws", "http"),
          "file", Set.of("frame", "client"));

  private static final JavaClasses CLASSES =
      new ClassFileImporter().importPath(Path.of("target", "classes"));

  @Test
  void shouldFollowPackageDependencyRules() {
    ALLOWED_DEPENDENCIES.forEach(
        (name, used) ->
            classes()
                .that(describe("are in " + name, type -> name(type).equals(name)))
                .should()
                .onlyDependOnClassesThat(
                    describe(
                        "are in " + used,
                        type ->
                            !type.getPackageName().startsWith("io.kodama")
                                || name(type).equals(name)
                                || used.contains(name(type))))
                .check(CLASSES));
  }

  @Test
  void shouldDependOnlyOnJdkAndThreeLibraries() {
    classes()
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(
            BASE + "..",
            "java..",
            "javax.net..",
            "com.fasterxml.jackson..",
            "org.slf4j..",
            "org.jspecify..")
        .check(CLASSES);
  }

  @Test
  void shouldHaveNoMutableStatics() {
    fields().that().areStatic().should().beFinal().check(CLASSES);
  }

  private static String name(JavaClass type) {
    String name = type.getPackageName();
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
