package io.kodama.app;

import io.kodama.core.delivery.Delivery;
import io.kodama.core.intake.Intake;
import io.kodama.core.live.LiveBus;
import io.kodama.core.presence.Presence;
import io.kodama.core.room.CursorStore;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.MentionStore;
import io.kodama.core.store.postgres.ThreadStore;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.ArchiveStore;
import io.kodama.feature.compliance.HoldStore;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.importexport.Moves;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.rooms.RoomCareStore;
import io.kodama.feature.saved.SavedStore;
import io.kodama.feature.search.Finder;
import io.kodama.platform.ratelimit.RateLimiter;
import java.util.Optional;

/** What the API reaches the rest of the system through. */
public record ApiPorts(
    UserStore users,
    ProfileStore profiles,
    RoomStore rooms,
    RoomCareStore care,
    MessageStore messages,
    ChangeStore changes,
    CursorStore cursors,
    SavedStore saved,
    MentionStore mentions,
    MemberStateStore memberStates,
    ThreadStore threads,
    DeviceStore devices,
    RetentionStore retention,
    HoldStore holds,
    ArchiveStore archives,
    EmojiStore emoji,
    ExternalIdStore externalIds,
    Intake intake,
    Delivery delivery,
    Presence presence,
    LiveBus live,
    RateLimiter limiter,
    Optional<Finder> finder,
    FilePorts files,
    Moves moves,
    PeoplePorts people) {}
