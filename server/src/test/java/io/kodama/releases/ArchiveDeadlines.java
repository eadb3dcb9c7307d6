package io.kodama.releases;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;

/** Moves the deadlines of an archive as if its server had been running until a moment ago. */
final class ArchiveDeadlines {

  private static final String RELEASE_1 =
      "UPDATE refresh_tokens SET expires_at = now() + interval '30 days'";

  private static final String RELEASE_2 =
      """
      UPDATE codes SET expires_at = now() + (expires_at - created_at);
      UPDATE profiles SET status_until = now() + interval '1 day' WHERE status_until IS NOT NULL;
      UPDATE uploads SET expires_at = now() + interval '1 day';
      UPDATE letters SET created_at = now(), due_at = now();
      UPDATE import_runs SET updated_at = now();
      """;

  /**
   * Scheduled messages and calls wait for {@link PendingWorkScenario}, because they add messages.
   */
  private static final String RELEASE_3 =
      """
      UPDATE issued_tokens SET expires_at = now() + interval '1 day';
      UPDATE sign_in_codes SET expires_at = now() + interval '1 day';
      UPDATE assistant_tokens SET expires_at = now() + interval '1 day' WHERE expires_at IS NOT NULL;
      UPDATE oauth_clients SET expires_at = now() + interval '1 day';
      UPDATE oauth_grants SET not_after = now() + interval '1 day' WHERE not_after IS NOT NULL;
      UPDATE oauth_tokens SET access_expires_at = now() + interval '1 day';
      UPDATE bot_socket_tickets SET expires_at = now() + interval '1 day';
      UPDATE bot_subscriptions SET due_at = now();
      UPDATE bot_events SET happened_at = now(), due_at = now();
      UPDATE export_runs SET updated_at = now();
      UPDATE slow_mode_posts SET accepted_at = now(), stored_at = now();
      UPDATE link_preview_jobs SET queued_at = now(), due_at = now();
      UPDATE missed_messages SET due_at = now();
      UPDATE email_recipients SET next_at = now();
      UPDATE saved_messages SET remind_at = now() WHERE remind_at IS NOT NULL;
      UPDATE scheduled_messages SET due_at = now() + interval '1 day' WHERE due_at IS NOT NULL;
      UPDATE call_participants SET seen_at = now() + interval '1 day';
      UPDATE messages SET accepted_at = now() + interval '1 hour'
      WHERE (room_id, seq) IN (SELECT room_id, seq FROM message_changes WHERE extras -> 'streaming' IS NOT NULL);
      """;

  private static final String RELEASE_4 =
      """
      UPDATE api_keys SET expires_at = now() + interval '90 days' WHERE expires_at IS NOT NULL;
      UPDATE email_changes SET expires_at = now() + interval '1 day';
      UPDATE former_usernames SET replaced_at = now();
      UPDATE bot_views SET expires_at = now() + interval '1 hour' WHERE expires_at IS NOT NULL;
      UPDATE files SET embedded_at = now() WHERE embedded_at IS NOT NULL;
      UPDATE reports SET state_changed_at = now();
      UPDATE device_cursors SET updated_at = now();
      UPDATE notification_options SET paused_until = now() + interval '1 day' WHERE paused_until IS NOT NULL;
      """;

  private static final String RELEASE_5 =
      """
      UPDATE outdated_threads SET changed_at = now();
      UPDATE listeners SET due_at = now(), resumed_at = now() WHERE attempts > 0;
      """;

  private ArchiveDeadlines() {}

  /** Runs the statements of a release and of all earlier ones. */
  static void move(Connection connection, Release release) throws SQLException {
    for (String sql :
        Stream.of(RELEASE_1, RELEASE_2, RELEASE_3, RELEASE_4, RELEASE_5)
            .limit(release.number())
            .toList()) {
      new ArchiveDatabase(connection).execute(sql);
    }
  }
}
