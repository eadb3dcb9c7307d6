package io.kodama.feature.importexport.exports;

import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.user.MeetingUrlTemplate;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.UserVisibility;
import io.kodama.feature.attachments.StoredFileScanner;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.personal.PersonalStateStore;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.sidebar.SidebarStore;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.config.TeamOverrides;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The data sources of an export.
 *
 * @param settings the team settings from the configuration or from administrators
 */
public record ExportDependencies(
    ExportStore exports,
    RoomStore rooms,
    MessageStore messages,
    MessageChangeStore changes,
    CustomEmojiStore emoji,
    ProfileStore profiles,
    UserVisibility visibility,
    BotStore bots,
    RetentionStore retention,
    TeamOverrides settings,
    boolean linkPreviews,
    Optional<MeetingUrlTemplate> meetingUrlTemplate,
    SendingRuleStore sendingRules,
    SidebarStore sidebars,
    PersonalStateStore personal,
    @Nullable BlobStore blobStore,
    StoredFileScanner scanner) {}
