package io.kodama.app;

import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.intake.GatedDrafts;
import io.kodama.core.rules.RoomPolicy;
import io.kodama.feature.admin.AdminFeature;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.calls.CallsFeature;
import io.kodama.feature.compliance.ComplianceFeature;
import io.kodama.feature.drafts.DraftsFeature;
import io.kodama.feature.email.EmailFeature;
import io.kodama.feature.emoji.EmojiFeature;
import io.kodama.feature.groups.GroupsFeature;
import io.kodama.feature.guests.GuestsFeature;
import io.kodama.feature.health.HealthFeature;
import io.kodama.feature.importexport.ImportExportFeature;
import io.kodama.feature.importexport.ImportExportService;
import io.kodama.feature.inbox.InboxFeature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.invitations.InvitationsFeature;
import io.kodama.feature.ldap.LdapFeature;
import io.kodama.feature.ldap.LdapSettings;
import io.kodama.feature.linkpreviews.LinkPreviewsFeature;
import io.kodama.feature.mailbox.MailboxFeature;
import io.kodama.feature.mailbox.MailboxSettings;
import io.kodama.feature.mcp.McpFeature;
import io.kodama.feature.mentions.MentionsFeature;
import io.kodama.feature.models.ModelSettings;
import io.kodama.feature.models.ModelsFeature;
import io.kodama.feature.moderation.ModerationFeature;
import io.kodama.feature.notes.NotesFeature;
import io.kodama.feature.notifications.NotificationsFeature;
import io.kodama.feature.permissions.PermissionsFeature;
import io.kodama.feature.pins.PinsFeature;
import io.kodama.feature.polls.PollsFeature;
import io.kodama.feature.reactions.ReactionsFeature;
import io.kodama.feature.readreceipts.ReadReceiptsFeature;
import io.kodama.feature.requests.RequestsFeature;
import io.kodama.feature.rooms.RoomAdminService;
import io.kodama.feature.rooms.RoomsFeature;
import io.kodama.feature.saved.SavedMessagesFeature;
import io.kodama.feature.scheduled.DaysOffSettings;
import io.kodama.feature.scheduled.ScheduledMessagesFeature;
import io.kodama.feature.scim.ScimFeature;
import io.kodama.feature.scim.ScimSettings;
import io.kodama.feature.search.SearchFeature;
import io.kodama.feature.sidebar.SidebarFeature;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.feature.slack.SlackFeature;
import io.kodama.feature.streams.StreamsFeature;
import io.kodama.feature.summaries.SummariesFeature;
import io.kodama.feature.threads.ThreadsFeature;
import io.kodama.feature.transcripts.TranscriptsFeature;
import io.kodama.feature.translations.TranslationsFeature;
import io.kodama.feature.usage.UsageFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.platform.config.SettingsSection;
import io.kodama.platform.version.GatedFeature;
import java.util.ArrayList;
import java.util.List;

/** The list of all features. Each is listed after the features that it depends on. */
public final class Features {

  /** The settings that follow those of {@link SettingsCatalog}. Add those of a new feature here. */
  static final List<SettingsSection> SETTINGS =
      List.of(
          LdapSettings.GROUP,
          ScimSettings.GROUP,
          OpenIdProviderSettings.GROUP,
          DaysOffSettings.GROUP,
          ModelSettings.GROUP,
          MailboxSettings.GROUP);

  /** Everything that waits for the end of a rolling upgrade. */
  public static final List<GatedFeature> GATES =
      List.of(
          ImportExportService.USER_MAPPING,
          RoomPolicy.MEMBERS_MANAGE,
          RoomAdminService.EXPECTED_DATA,
          MessageChangeRoutes.REPLACE_DATA,
          ScheduledMessagesFeature.REPEAT,
          GatedDrafts.REQUESTS,
          GatedDrafts.NOTES,
          ModelsFeature.GATE,
          MailboxFeature.GATE);

  private final List<Feature> all = new ArrayList<>();
  private final List<Feature> replacements;

  /**
   * Creates the features without starting them.
   *
   * @param replacements each is used instead of the listed feature of its class
   */
  public Features(CoreServices core, Feature... replacements) {
    this.replacements = List.of(replacements);
    var users = add(new UsersFeature(core));
    var rooms = add(new RoomsFeature(core));
    var invitations = add(new InvitationsFeature(core));
    var groups = add(new GroupsFeature(core));
    var signIn = add(new SignInFeature(core, users));
    var email = add(new EmailFeature(core, signIn, invitations));
    var attachments = add(new AttachmentsFeature(core));
    add(new LinkPreviewsFeature(core, attachments));
    var integrations = add(new IntegrationsFeature(core));
    var streams = add(new StreamsFeature(core));
    ModelsFeature models = add(new ModelsFeature(core));
    add(new PollsFeature(core));
    add(new ReactionsFeature(core));
    add(new ThreadsFeature(core));
    add(new PinsFeature(core));
    add(new NotesFeature(core));
    add(new MentionsFeature(core));
    add(new InboxFeature(core));
    add(new ReadReceiptsFeature(core));
    add(new GuestsFeature(core));
    add(new PermissionsFeature(core));
    add(new ModerationFeature(core));
    add(new LdapFeature(core, signIn, groups));
    add(new ScimFeature(core, groups));
    add(new SearchFeature(core));
    var notifications = add(new NotificationsFeature(core));
    add(new SavedMessagesFeature(core));
    add(new RequestsFeature(core, notifications));
    add(new CallsFeature(core));
    add(new SidebarFeature(core));
    add(new DraftsFeature(core));
    add(new TranslationsFeature(core, models));
    add(new SummariesFeature(core, models));
    add(new ScheduledMessagesFeature(core));
    add(new EmojiFeature(core));
    add(new ComplianceFeature(core, attachments));
    add(new ImportExportFeature(core, attachments));
    add(new TranscriptsFeature(core, attachments, models));
    add(new MailboxFeature(core, attachments, integrations));
    add(new SlackFeature(core, rooms, streams, attachments, integrations));
    add(new AdminFeature(core, users, signIn, rooms, email, integrations));
    add(new McpFeature(core));
    add(new HealthFeature(core));
    add(new UsageFeature(core));
  }

  public List<Feature> all() {
    return List.copyOf(all);
  }

  public <T extends Feature> T get(Class<T> type) {
    return all.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
  }

  @SuppressWarnings("unchecked") // the replacement has the same class
  private <T extends Feature> T add(T feature) {
    T chosen =
        (T)
            replacements.stream()
                .filter(feature.getClass()::isInstance)
                .findFirst()
                .orElse(feature);
    all.add(chosen);
    return chosen;
  }
}
