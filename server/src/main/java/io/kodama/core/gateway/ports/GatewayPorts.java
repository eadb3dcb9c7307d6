package io.kodama.core.gateway.ports;

import io.kodama.core.call.CallBus;
import io.kodama.core.call.CallDirectory;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.presence.Presence;
import io.kodama.core.rules.SendingRules;
import io.kodama.core.store.MentionStatusStore;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.changes.RoomChangeFeed;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.UserVisibility;

/** The gateway's dependencies. */
public record GatewayPorts(
    IngestLog ingest,
    DeliveryInbox inbox,
    Delivery delivery,
    Presence presence,
    LiveEventBus live,
    DeliveryReceipts receipts,
    RoomStore rooms,
    MessageStore messages,
    MessageChangeStore changes,
    MentionStatusStore mentions,
    ProfileStore profiles,
    UserVisibility visibility,
    SendingRules rules,
    RoomChangeFeed roomChanges,
    CallBus calls,
    CallDirectory callDirectory) {}
