package io.kodama.platform.version;

import static io.kodama.platform.version.Release.V0_2_0;
import static io.kodama.platform.version.Release.V0_3_0;
import static io.kodama.platform.version.Release.V0_4_0;

import java.util.Locale;

/**
 * The features that stay off until every process runs the release that introduced them. {@code
 * GatedRoutes} and {@code DraftField} enforce them for routes and messages, and other code calls
 * {@link ClusterVersions#require}.
 */
public enum GatedFeature {
  REPLIES(V0_2_0, "Sending a quote, a thread reply or a silent message", "Stores a plain message."),
  ATTACHMENTS(V0_2_0, "Sending files or buttons", "Stores only the text."),
  POLLS(V0_3_0, "Sending a poll or a confirmation request", "Stores only the text."),
  FORWARDS(V0_3_0, "Forwarding a message", "Stores only the text, and deletes shared files."),
  STREAMS(V0_3_0, "Streaming an answer", "Stores the placeholder as a finished message."),
  SCHEDULED_MESSAGES(
      V0_3_0, "Scheduling a message", "Stores it like a message that was sent by hand."),
  CALLS(V0_3_0, "Starting or joining a call", "Does not ring or relay signals."),
  SLACK_BOTS(V0_3_0, "Using a Slack bot", "Drops blocks, and rejects long messages."),
  OAUTH(V0_3_0, "Approving an OAuth client", "Does not support its tokens and scopes."),
  GUESTS(V0_3_0, "Creating or inviting a guest", "Treats guests as regular users."),
  MODERATION(V0_3_0, "Adding a block, a ban, slow mode or blocked words", "Does not enforce them."),
  ANNOUNCEMENT_ROOMS(V0_3_0, "Creating an announcement room", "Lets every member post."),
  CREDENTIAL_REVOCATION(V0_3_0, "Revoking a single credential", "Still accepts an issued token."),
  EXPORTS(V0_3_0, "Exporting the server", "Rejects the download link."),
  MEMBERSHIP_SOURCES(
      V0_4_0,
      "Changing the source of a membership",
      "Ignores single sign-on as a source, and makes an owner's membership permanent."),
  NOTIFICATION_OPTIONS(
      V0_4_0,
      "Setting keywords, a notification pause or the level for large channels",
      "Ignores them when it notifies."),
  HOLD_RELEASE(
      V0_4_0,
      "Releasing a legal hold",
      "Keeps the hold's responses, and deletes names that other holds need."),
  DEFAULT_CHANNELS(V0_4_0, "Choosing default channels", "Does not add new accounts to them."),
  PRIVATE_CHANNELS(V0_4_0, "Making a channel private", "Keeps sending live events to non-members."),
  API_KEY_EXPIRY(V0_4_0, "Creating an API key that expires", "Does not expire the key."),
  NOTES_TO_SELF(V0_4_0, "Opening notes to self", "Expects two members in a direct room."),
  USERNAME_CHANGES(
      V0_4_0, "Changing a username", "Does not resolve mentions of the former username."),
  EMAIL_CHANGES(V0_4_0, "Changing your email address", "Discards the verification email."),
  DRAFTS(V0_4_0, "Saving a draft on the server", "Keeps the drafts of a deleted user."),
  RUNTIME_SETTINGS(V0_4_0, "Storing a runtime setting", "Uses only its configuration file."),
  SSO_EMAIL_LINKS(
      Release.V0_5_0, "Linking single sign-on by email address", "Creates a second account."),
  MANAGED_ROOMS(
      Release.V0_5_0,
      "Creating a managed room or user",
      "Lets users leave the room, edit the profile and open direct rooms."),
  MESSAGE_DATA(Release.V0_5_0, "Sending or scheduling a message with data", "Drops the data."),
  OFFLINE_STORAGE(V0_4_0, "Turning off offline storage", "Lets browsers store messages."),
  SLACK_APPS(
      V0_4_0,
      "Using a Slack app's manifest, views or shortcuts",
      "Drops rendered blocks, and ignores event subscriptions."),
  LANGUAGES(
      V0_4_0,
      "Choosing a language other than English or Japanese for notifications",
      "Writes English, and returns a language that its clients may reject."),
  IMPORTS(
      V0_4_0, "Importing data", "Mishandles the features of this table that an import contains.");

  private final Release since;
  private final String action;
  private final String hazard;

  GatedFeature(Release since, String action, String hazard) {
    this.since = since;
    this.action = action;
    this.hazard = hazard;
  }

  public Release since() {
    return since;
  }

  /** Returns what a user cannot do yet, as the subject of a sentence. */
  public String action() {
    return action;
  }

  /** Returns what an older process would get wrong. */
  public String hazard() {
    return hazard;
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }
}
