package io.kodama.feature.importexport.exports;

import io.kodama.feature.importexport.exports.Exporter.OutputFormat;
import io.kodama.feature.importexport.exports.Exporter.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The data that no export contains, with the tables that are declared as omitted or partial. */
enum OmittedData {
  SIGN_IN(
      "Passwords, passkeys, two-factor authentication and sessions",
      "users passkeys second_steps recovery_codes refresh_families refresh_tokens"),
  LINKS(
      "Links to single sign-on, LDAP and SCIM, and external IDs",
      "identities expected_identities ldap_users scim_users external_ids"),
  APPLICATION_DATA(
      "The application data of rooms and users, and whether they are managed", "rooms profiles"),
  FORMER_USERNAMES("Former usernames", "former_usernames"),
  TOKENS(
      "API keys, issued tokens, MCP tokens, invitations and reset links",
      "api_keys issued_tokens assistant_tokens oauth_grants oauth_tokens codes"),
  INTEGRATIONS(
      "Incoming and outgoing webhooks, and the tokens, URLs and secrets of bots",
      "webhooks listeners bots bot_tokens"),
  SLACK_CHANNELS("The purpose and creator that Slack bots have set for channels", "slack_channels"),
  NOTIFICATIONS(
      "Push devices, notification settings, keywords, muted rooms and the state of email delivery",
      "push_devices notification_settings notification_options email_recipients"),
  READ_STATE(
      "Read positions, followed threads, and the recipients of @handle and @here",
      "device_cursors thread_followers mentions"),
  HISTORY(
      "The audit log with its retention period, past memberships, and join, leave and rename events",
      "audit_log room_members room_events"),
  DEFAULT_CHANNELS("The choice of default channels", "default_channels"),
  RUNTIME_SETTINGS(
      "Policies, and the settings of email, single sign-on and LDAP", "runtime_settings"),
  USAGE("Usage statistics and the days on which users were active", "usage_days user_activity"),
  REPORTS("Reports of messages", "reports"),
  HOLDS(
      "Legal holds and the data that only they preserve",
      "legal_holds held_messages held_texts held_responses held_files held_members held_people"),
  VOTERS("The voters of anonymous polls", "message_responses"),
  LINK_IMAGES("The images of link previews", "link_images"),
  AGENT_THREADS("The thread titles and suggested prompts of bots", "agent_threads"),
  DRAFTS("Drafts", "drafts"),
  BOT_VIEWS("The modals and Home tabs of bots", "bot_views"),
  UNSENT(
      "Unsent files, and the forwards, buttons, blocks and data of scheduled messages",
      "files scheduled_messages");

  private final String text;
  private final String tables;

  OmittedData(String text, String tables) {
    this.text = text;
    this.tables = tables;
  }

  List<String> tables() {
    return List.of(tables.split(" "));
  }

  /** Lists what an administrator's export omits, whether or not the server has such data. */
  static List<String> describe(OutputFormat format, Scope scope) {
    if (scope == Scope.MEMBER) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("An export of this kind never contains:"));
    Arrays.stream(values()).forEach(data -> lines.add("  " + data.text));
    if (format != OutputFormat.KODAMA || scope != Scope.SERVER) {
      lines.add("  User groups, blocks, bans, Slack blocks and team settings");
      lines.add("  Sidebar sections, saved messages, reminders and scheduled messages");
    }
    if (format != OutputFormat.KODAMA) {
      lines.add("  Quotes, buttons, profiles, administrator roles and room settings");
    }
    return lines;
  }
}
