package io.kodama.gateway;

import io.kodama.delivery.Delivery;
import io.kodama.delivery.DeliveryInbox;
import io.kodama.ingest.IngestLog;
import io.kodama.live.LiveBus;
import io.kodama.presence.Presence;
import io.kodama.receipts.DeliveryReceipts;
import io.kodama.store.ChangeStore;
import io.kodama.store.MessageStore;
import io.kodama.store.RoomStore;
import io.kodama.store.postgres.ProfileStore;

/** What the gateway reaches the rest of the system through. */
public record GatewayPorts(
    IngestLog ingest,
    DeliveryInbox inbox,
    Delivery delivery,
    Presence presence,
    LiveBus live,
    DeliveryReceipts receipts,
    RoomStore rooms,
    MessageStore messages,
    ChangeStore changes,
    ProfileStore profiles) {}
