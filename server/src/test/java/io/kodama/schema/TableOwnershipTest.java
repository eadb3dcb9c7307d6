package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Only a table's owner writes it. The packages of the core count as one owner. */
class TableOwnershipTest {

  /**
   * Each line has a writer and the foreign tables that it writes. Never add one: call the owner's
   * store instead.
   */
  private static final String EXCEPTIONS =
      """
      app.backup: installation
      core: file_copies files imported_messages installation job_attempts link_preview_jobs
      feature.admin: installation
      feature.compliance: removed_files rooms saved_messages
      feature.email: codes
      feature.groups: room_events room_members rooms
      feature.health: installation users
      feature.integrations: users
      feature.invitations: codes
      feature.ldap: users
      feature.notifications: room_members
      feature.rooms: room_members rooms
      feature.scim: user_groups
      feature.search: installation
      feature.signin: assistant_tokens bot_tokens codes issued_tokens refresh_families users
      feature.threads: thread_followers
      feature.users: device_cursors pictures profiles refresh_families reports thread_followers users
      """;

  /** Imports write whole rooms and accounts in bulk. */
  private static final String IMPORTS = "feature.importexport";

  @Test
  void shouldWriteOnlyOwnTables() {
    Map<String, String> owners =
        TableLifecycle.all().stream()
            .collect(Collectors.toMap(TableLifecycle::table, table -> owner(table.owner())));
    Set<String> foreignWrites = new TreeSet<>();
    for (Path file : TableLifecycle.statementFiles()) {
      String writer = owner(TableLifecycle.packageOf(file));
      Catalog.writtenTables(TableLifecycle.read(file))
          .filter(
              table ->
                  !writer.equals(IMPORTS) && !writer.equals(owners.getOrDefault(table, writer)))
          .forEach(table -> foreignWrites.add(writer + " writes " + table));
    }

    assertThat(foreignWrites)
        .as("writes to another owner's table; remove an exception that is no longer needed")
        .containsExactlyInAnyOrderElementsOf(
            EXCEPTIONS
                .lines()
                .map(line -> line.split(":? ", -1))
                .flatMap(
                    words -> Stream.of(words).skip(1).map(table -> words[0] + " writes " + table))
                .toList());
  }

  private static String owner(String name) {
    return name.startsWith("core.") ? "core" : name;
  }
}
