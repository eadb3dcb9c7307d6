package io.kodama.api;

import io.kodama.admission.RateLimiter;
import io.kodama.delivery.Delivery;
import io.kodama.finding.Finder;
import io.kodama.intake.Intake;
import io.kodama.live.LiveBus;
import io.kodama.presence.Presence;
import io.kodama.store.ChangeStore;
import io.kodama.store.MessageStore;
import io.kodama.store.RetentionStore;
import io.kodama.store.RoomStore;
import io.kodama.store.postgres.ArchiveStore;
import io.kodama.store.postgres.CursorStore;
import io.kodama.store.postgres.DeviceStore;
import io.kodama.store.postgres.EmojiStore;
import io.kodama.store.postgres.ExternalIdStore;
import io.kodama.store.postgres.HoldStore;
import io.kodama.store.postgres.MemberStateStore;
import io.kodama.store.postgres.MentionStore;
import io.kodama.store.postgres.ProfileStore;
import io.kodama.store.postgres.RoomCareStore;
import io.kodama.store.postgres.SavedStore;
import io.kodama.store.postgres.ThreadStore;
import io.kodama.store.postgres.UserStore;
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
