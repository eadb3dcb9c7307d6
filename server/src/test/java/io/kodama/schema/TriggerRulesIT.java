package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.flywaydb.core.api.MigrationVersion.fromVersion;

import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.schema.SchemaObject.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the firing order that triggers depend on, and the purpose of each trigger. */
class TriggerRulesIT {

  private static final Pattern PURPOSE =
      Pattern.compile(
          "Purpose: (?:change signal|invariant|derived data|cascade|history|legal hold"
              + "|rolling upgrade, removed in (\\d+\\.\\d+\\.\\d+))\\.");

  private static List<SchemaObject> triggers;

  @BeforeAll
  static void readTriggers() {
    try (ChatDatabase database = TestPostgres.withoutRemote()) {
      triggers = new Catalog(database).objects(Kind.TRIGGER);
    }
  }

  /** The hold compares OLD with NEW, which the other triggers change. */
  @Test
  void shouldHoldAMessageVersionAfterEveryChangeOfTheRow() {
    assertThat(firingOrder("BEFORE", "UPDATE", "message_changes", "ROW"))
        .contains("message_details_cleared")
        .endsWith("message_version_held");
  }

  @Test
  void shouldHoldRemovedMessagesBeforeTheirDetailsAreDeleted() {
    assertThat(firingOrder("AFTER", "DELETE", "messages", "STATEMENT"))
        .containsSubsequence("messages_held", "messages_removed");
  }

  @Test
  void shouldHoldScheduledFilesBeforeTheirBlobsAreQueuedForDeletion() {
    assertThat(firingOrder("AFTER", "DELETE", "files", "STATEMENT"))
        .containsSubsequence("files_of_scheduled_held", "files_removed");
  }

  /** A rename to a group's handle is reverted, and must not count as a change of the profile. */
  @Test
  void shouldRevertARenameBeforeRecordingIt() {
    assertThat(firingOrder("BEFORE", "UPDATE", "users", "ROW"))
        .containsSubsequence("users_group_handles", "users_stamped");
  }

  @Test
  void shouldGiveEveryTriggerAnAllowedPurpose() {
    Matcher version =
        Pattern.compile("<version>([\\d.]+)").matcher(TableLifecycle.read(Path.of("pom.xml")));
    assertThat(version.find()).isTrue();

    assertThat(triggers)
        .filteredOn(trigger -> !isAllowed(trigger.comment(), version.group(1)))
        .extracting(SchemaObject::qualifiedName)
        .as(
            "triggers that have no allowed purpose or are due for removal. See docs/contribute/migrations.md.")
        .isEmpty();
  }

  @Test
  void shouldLabelTheHoldFunctionsAsLegalHolds() {
    assertThat(triggers)
        .filteredOn(trigger -> trigger.comment().contains("Purpose: legal hold."))
        .containsExactlyElementsOf(
            triggers.stream()
                .filter(trigger -> trigger.functionName().matches("hold_(?!paused_).*"))
                .toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | Logs the topic notes. Purpose: change signal.
          true  | Rejects an empty note. Purpose: invariant. Owner: feature.notes.
          true  | Sets length. Purpose: rolling upgrade, removed in 0.10.0.
          false | Sets length. Purpose: rolling upgrade, removed in 0.9.0.
          false | Sets length. Purpose: rolling upgrade.
          false | Sends an email. Purpose: notification.
          false | Sends an email.
          """)
  void shouldRecognizeTheAllowedPurposes(boolean expected, String comment) {
    assertThat(isAllowed(comment, "0.9.0")).isEqualTo(expected);
  }

  private static boolean isAllowed(String comment, String version) {
    Matcher purpose = PURPOSE.matcher(comment);
    return purpose.find()
        && (purpose.group(1) == null
            || fromVersion(purpose.group(1)).compareTo(fromVersion(version)) > 0);
  }

  /** PostgreSQL fires the triggers of one timing, event and level in the order of their names. */
  private static List<String> firingOrder(String timing, String event, String table, String level) {
    String definition =
        "(?s)CREATE TRIGGER \\w+ %s .*%s.* ON %s\\s.*FOR EACH %s.*"
            .formatted(timing, event, table, level);
    return triggers.stream()
        .filter(trigger -> trigger.definition().matches(definition))
        .map(SchemaObject::name)
        .sorted()
        .toList();
  }
}
