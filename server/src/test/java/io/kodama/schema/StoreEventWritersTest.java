package io.kodama.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds the statements whose changes need a {@code StoreEvent}. */
class StoreEventWritersTest {

  private static final Pattern WATCHED_WRITE =
      Pattern.compile(
          String.join(
              "|",
              "INSERT INTO (users|profiles|bots|rooms|room_members|room_events|reactions|message_changes)\\b",
              "DELETE FROM (profiles|rooms|webhooks|webhook_writers)\\b",
              "UPDATE (profiles|bots|reactions)\\b",
              update("users", "username|display_name|shown_at|email|deactivated|is_admin|is_guest"),
              update("rooms", "name|room_type|archived_at|expired_seq"),
              update("room_members", "left_at"),
              update("message_changes", "deleted|edited_at|pinned_at")));

  private static final String PUBLISHING =
      """
      add_members advance_expired_seq anonymize_user archive_room clear_expired_statuses deactivate_users
      delete_personal_data delete_room delete_webhook disable_user finish_room_import insert_bot insert_empty_room
      insert_event insert_members insert_new_members insert_rooms insert_user insert_users link_users make_private
      promote_to_admin reactivate_users record_changes release_bot_username remove_member remove_members
      rename_room rename_user save_details set_account_access set_email set_email_if_none set_user_data set_username
      switch_bot_to_socket_mode update_bot update_bot_endpoint update_imported_accounts update_user update_user
      upsert_changes upsert_imported_members upsert_member upsert_profile upsert_reactions""";

  /** These change nothing that an event reports, or only what another statement publishes. */
  private static final String SILENT =
      """
      admit_outsider erase_user insert_authors insert_bot_account insert_details insert_details insert_imported_reactions
      insert_sender
      join_default_channels record_bot_use upsert_message_files upsert_thread_summaries""";

  private static String update(String table, String columns) {
    return "UPDATE %s( \\w+)? SET( | .*?, )(%s) =".formatted(table, columns);
  }

  @Test
  void shouldKnowEveryStatementThatNeedsAnEvent() {
    List<String> writers =
        TableLifecycle.statementFiles().stream()
            .flatMap(file -> Stream.of(TableLifecycle.read(file).split("-- name: ", -1)))
            .filter(
                statement ->
                    WATCHED_WRITE
                        .matcher(statement.replaceAll("--.*", "").replaceAll("\\s+", " "))
                        .find())
            .map(statement -> statement.lines().findFirst().orElseThrow())
            .toList();

    assertThat(writers)
        .as("See docs/internals/store-events.md")
        .containsExactlyInAnyOrderElementsOf(
            Arrays.asList((PUBLISHING + " " + SILENT).split("\\s+", -1)));
  }
}
