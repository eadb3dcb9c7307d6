package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.core.feature.DataExpiry;
import io.kodama.core.store.FeatureCredentials;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.docs.GeneratedPage;
import io.kodama.docs.ServerConstants;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import io.kodama.schema.SchemaObject.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the declarations with the migrated schema and the code, and generates the reference.
 * {@code ErasureIT} compares them with the server's behavior.
 */
class SchemaReferenceIT {

  private static final List<TableLifecycle> DECLARED = TableLifecycle.all();

  private final ApiFixture api = ApiFixture.shared();
  private final Catalog catalog = new Catalog(api.database);

  @Test
  void shouldDeclareEveryTableInItsOwningPackage() {
    assertThat(DECLARED.stream().map(table -> table.table() + ". Owner: " + table.owner() + "."))
        .as(
            "Each table needs COMMENT ON TABLE notes IS 'Meaning. Owner: feature.notes.', and an entry in that package's tables.yaml")
        .containsExactlyInAnyOrderElementsOf(
            catalog.objects(Kind.TABLE).stream()
                .map(table -> table.name() + table.comment().replaceFirst(".+(?=\\. Owner: )", ""))
                .toList());
  }

  @Test
  void shouldDescribeEveryTriggerAndView() {
    assertThat(catalog.objects(Kind.TRIGGER, Kind.VIEW))
        .filteredOn(item -> item.comment().isEmpty())
        .as("triggers and views without COMMENT ON")
        .isEmpty();
  }

  @Test
  void shouldDecideTheErasureOfEveryTableThatRefersToUsers() {
    assertThat(TableLifecycle.tables(table -> table.erasure().is("none")))
        .as("tables with `erasure: none`")
        .noneMatch(table -> catalog.parents(table).contains("users"))
        .doesNotContainAnyElementsOf(
            catalog.columns().stream()
                .filter(
                    column ->
                        column
                            .name()
                            .matches(".*(user_ids?|author_id|(made|sent|created)_by|email)"))
                .map(Catalog.Column::table)
                .toList());
  }

  /** A foreign key to {@code users} erases nothing, because that row stays. */
  @Test
  void shouldHaveAStatementOrCascadeForEveryErasure() {
    List<String> statements =
        new ArrayList<>(
            catalog.values(
                """
        SELECT prosrc FROM pg_trigger t JOIN pg_proc p ON p.oid = tgfoid WHERE pg_get_triggerdef(t.oid) LIKE '%UPDATE OF former%'
          OR pg_get_triggerdef(t.oid) LIKE '%AFTER DELETE ON %thread_followers %'"""));
    api.features()
        .forEach(
            feature -> feature.userErasureStatements().forEach(sql -> statements.add(sql.text())));
    FeatureCredentials.revocationStatements().forEach(sql -> statements.add(sql.text()));
    for (String file : List.of("UserErasure.sql", "CredentialRevocation.sql")) {
      statements.add(TableLifecycle.read(TableLifecycle.sources(file).getFirst()));
    }
    List<String> written = statements.stream().flatMap(Catalog::writtenTables).toList();

    assertThat(TableLifecycle.tables(table -> table.erasure().is("deleted", "cleared")))
        .filteredOn(table -> !isErased(table, written))
        .as("tables that are missing from Feature.userErasureStatements")
        .isEmpty();
  }

  private boolean isErased(String table, List<String> written) {
    return written.contains(table)
        || catalog.parents(table).stream()
            .anyMatch(
                parent ->
                    !parent.equals("users") && !parent.equals(table) && isErased(parent, written));
  }

  @Test
  void shouldRegisterTheCredentialsOfEveryFeature() {
    assertThat(
            TableLifecycle.sources(".java").stream()
                .filter(
                    file -> TableLifecycle.read(file).contains("implements FeatureCredentials")))
        .as("implementations of FeatureCredentials, compared with META-INF/services")
        .hasSameSizeAs(FeatureCredentials.revocationStatements());
  }

  @Test
  void shouldHaveAJobOrCascadeForEveryExpiry() {
    List<String> jobs = ServerConstants.ofType(Job.class).stream().map(Job::name).toList();
    for (TableLifecycle table : DECLARED) {
      if (table.expiry().is("job")) {
        assertThat(table.expiry().argument()).as("job of " + table.table()).isIn(jobs);
      } else if (table.expiry().is("follows")) {
        assertThat(table.expiry().argument())
            .as("parent of " + table.table())
            .isNotEqualTo("users")
            .isIn(catalog.parents(table.table()));
      } else {
        assertThat(table.erasure().is("expires"))
            .as("%s relies on an expiry that it does not have", table.table())
            .isFalse();
      }
    }
    assertThat(
            api.features().stream()
                .flatMap(feature -> feature.expiryStatements().stream())
                .flatMap(sql -> Catalog.writtenTables(sql.text())))
        .as("tables in Feature.expiryStatements")
        .containsAll(
            TableLifecycle.tables(
                table -> table.expiry().text().startsWith("job " + DataExpiry.JOB.name())));
  }

  @Test
  void shouldGenerateTheSchemaOfEachOwner() throws IOException {
    Map<Path, String> files;
    // Other tests may have added objects to the shared database.
    try (ChatDatabase database = TestPostgres.withoutRemote()) {
      files = SchemaFiles.generate(new Catalog(database).objects(Kind.values()));
    }
    for (Map.Entry<Path, String> file : files.entrySet()) {
      assertThat(file.getKey().getParent()).as("the package of an owner").isDirectory();
      GeneratedPage.assertWholeFileCurrent(file.getKey(), file.getValue());
    }
    assertThat(TableLifecycle.sources(SchemaFiles.NAME))
        .as("Delete the schema file of a package that owns nothing")
        .isSubsetOf(files.keySet());
  }

  @Test
  void shouldNotPackageSchemaFiles() {
    assertThat(Sql.class.getResource(SchemaFiles.NAME)).isNull();
  }

  @Test
  void shouldListWhatArchivesOmitInTheManual() throws IOException {
    GeneratedPage.assertCurrent(
        Path.of("../docs/admin/retention.md"), ArchiveOmission.table(TableLifecycle::hold));
    GeneratedPage.assertCurrent(
        Path.of("../docs/admin/export.md"), ArchiveOmission.table(TableLifecycle::archive));
  }

  @Test
  void shouldGenerateTheReference() throws IOException {
    StringBuilder page = new StringBuilder("\n## Tables that grow with use\n\n");
    DECLARED.stream()
        .filter(table -> table.expiry().is("grows"))
        .forEach(
            table ->
                page.append(
                    "- `%s`%s\n"
                        .formatted(table.table(), table.expiry().text().replace("grows.", ":"))));
    page.append(
        """

        ## Tables

        | Table | Content | Owner and definition | Erasure | Retention | Hold | Personal archive | Export | Expiry |
        |---|---|---|---|---|---|---|---|---|
        """);
    Map<String, String> comments =
        catalog.objects(Kind.TABLE).stream()
            .collect(Collectors.toMap(SchemaObject::name, SchemaObject::comment));
    DECLARED.forEach(table -> page.append(row(table, comments.get(table.table()))));
    GeneratedPage.assertCurrent("schema.md", page.toString());
  }

  private static String row(TableLifecycle table, String comment) {
    return Stream.of(
            "`" + table.table() + "`",
            SchemaOwners.description(comment),
            "[%s](../../server/%s)".formatted(table.owner(), SchemaFiles.path(table.owner())),
            table.erasure().text(),
            table.retention().text(),
            table.hold().text(),
            table.archive().text(),
            table.export().text(),
            table.expiry().text())
        .map(GeneratedPage::cell)
        .collect(Collectors.joining(" | ", "| ", " |\n"));
  }
}
