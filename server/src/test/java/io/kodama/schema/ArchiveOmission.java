package io.kodama.schema;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reasons why a legal hold or a personal archive omits a table, as the manual lists them. */
enum ArchiveOmission {
  DRAFTS(
      "Unsent drafts, and uploads that belong to no sent or scheduled message",
      "They are private until the user sends or schedules them."),
  CREDENTIALS(
      "Credentials, sessions and invitations",
      "They give access, so they must end with the account and stay out of downloads."),
  PREFERENCES(
      "Preferences, read positions, saved messages and blocks",
      "They are private, and communicate nothing to other users."),
  ACCOUNT(
      "Directory attributes, former usernames, groups, bans and active days",
      "They describe the account, not a conversation. Export the user's personal data to keep them."),
  IMAGES(
      "Profile pictures, and the images of custom emoji and link previews",
      "They illustrate a name or a URL, which the archive has."),
  INTEGRATIONS(
      "The configuration of bots and webhooks, modals and Home tabs",
      "They are the state of another application."),
  EVENTS(
      "Notices that a user joined, left or renamed a room",
      "The server writes them. The archive has memberships and room names."),
  ADMINISTRATION(
      "The audit log and pending identity links",
      "They are records of the administrators, who can read them separately."),
  HELD("Legal holds and the data that only they keep", "Users must not learn of a hold."),
  INTERNAL(
      "Queues, counters, cursors and indexes",
      "The server derives them from other data, or needs them only to finish a task.");

  private final String data;
  private final String reason;

  ArchiveOmission(String data, String reason) {
    this.data = data;
    this.reason = reason;
  }

  /**
   * Returns a regular expression for all values in {@code tables.yaml}, such as {@code omitted
   * drafts}.
   */
  static String pattern() {
    return Stream.of(values()).map(ArchiveOmission::value).collect(Collectors.joining("|"));
  }

  /** Returns the Markdown table of the omissions under one key. */
  static String table(Function<TableLifecycle, TableLifecycle.Rule> key) {
    StringBuilder page = new StringBuilder("\n| Data | Reason | Tables |\n|---|---|---|\n");
    for (ArchiveOmission omission : values()) {
      List<String> tables =
          TableLifecycle.tables(table -> key.apply(table).text().startsWith(omission.value()));
      if (!tables.isEmpty()) {
        page.append(
            "| %s | %s | `%s` |\n"
                .formatted(omission.data, omission.reason, String.join("`, `", tables)));
      }
    }
    return page.toString();
  }

  private String value() {
    return "omitted " + name().toLowerCase(Locale.ROOT);
  }
}
