package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.TeamSettingsStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.attachments.FileReceiver;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.personal.PersonalStateStore;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.sidebar.SidebarStore;
import io.kodama.feature.users.UserAdminStore;
import java.time.InstantSource;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The importer's dependencies.
 *
 * @param emoji the server's custom emoji
 * @param teamSettings the team settings in effect
 * @param receiver stores files; null if there is no file storage
 * @param isDryRun whether this is a dry run, which changes nothing
 */
public record ImportDependencies(
    ImportStore imports,
    UserStore users,
    MessageStore messages,
    MessageChangeStore changes,
    CustomEmojiStore emoji,
    UserAdminStore people,
    ProfileStore profiles,
    BotStore bots,
    RoomStore rooms,
    RetentionStore retention,
    TeamSettingsStore settings,
    SendingRuleStore sendingRules,
    SidebarStore sidebars,
    PersonalStateStore personal,
    TeamSettingsService teamSettings,
    LongSupplier ids,
    InstantSource clock,
    @Nullable FileReceiver receiver,
    ImportFileFetcher files,
    boolean isDryRun) {}
