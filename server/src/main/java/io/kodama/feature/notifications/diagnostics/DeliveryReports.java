package io.kodama.feature.notifications.diagnostics;

import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.diagnostics.DeliveryFacts.KnownDevice;
import io.kodama.feature.notifications.diagnostics.DeliveryFacts.MemberFacts;
import io.kodama.feature.notifications.store.PushLog;
import io.kodama.feature.notifications.store.PushResult;
import io.kodama.model.DeviceId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.ids.IdGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes delivery reports. Thread-safe; blocks.
 *
 * @param expiry the age after which a message causes no notification
 * @param recordedSince when this installation began to keep the records
 */
public record DeliveryReports(
    ChatDatabase database,
    MessageStore messages,
    DeliveryReceipts receipts,
    Duration expiry,
    Instant recordedSince,
    InstantSource clock) {
  private static final Duration RETENTION = DeliveryReceipts.DEVICE_RETENTION;
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(1);
  private static final int LIST_SIZE = 20;

  /** The number of rooms, and of messages in each, from which a list is selected. */
  private static final int SCAN_SIZE = 50;

  /** Deletes the records that no report needs any more. */
  public static void prune(ChatDatabase database, Instant now) {
    new PushLog(database).prune(now.minus(RETENTION));
    new DeliveryFacts(database).pruneHistory(now.minus(RETENTION));
  }

  /** Returns empty if the message does not exist or the user is not a member of its room. */
  public Optional<DeliveryReport> find(UserId user, RoomId room, long seq) {
    return findMessage(room, seq).flatMap(message -> report(user, message));
  }

  /** Returns the reports of the newest messages from other users, newest first. */
  List<DeliveryReport> listRecent(UserId user, @Nullable RoomId room) {
    Instant since = clock.instant().minus(RETENTION);
    return new DeliveryFacts(database)
        .listRecentRooms(user, room, since, SCAN_SIZE).entrySet().stream()
            .flatMap(
                head ->
                    messages
                        .readPage(
                            head.getKey(),
                            null,
                            new PageRange.Before(head.getValue() + 1),
                            SCAN_SIZE,
                            new RoomHead(head.getValue(), 0),
                            MessageFields.METADATA)
                        .messages()
                        .stream()
                        .map(MessageFields.METADATA::select))
            .filter(message -> !message.userId().equals(user) && message.timestamp().isAfter(since))
            .sorted(Comparator.comparing(Message::messageId).reversed())
            .limit(LIST_SIZE)
            .flatMap(message -> findMessage(message.roomId(), message.seq()).stream())
            .flatMap(message -> report(user, message).stream())
            .toList();
  }

  private Optional<Message> findMessage(RoomId room, @Nullable Long seq) {
    return seq == null || seq < 1
        ? Optional.empty()
        : messages.readRange(room, seq, seq, 1).stream().findFirst();
  }

  /** A message gets its ID in the transaction that stores it, which can be long after the ack. */
  private static Instant storedAt(Message message) {
    Instant generated = IdGenerator.timeOf(message.messageId().value());
    return generated.isAfter(message.timestamp()) ? generated : message.timestamp();
  }

  private Optional<DeliveryReport> report(UserId user, Message message) {
    Instant storedAt = storedAt(message);
    boolean tooOld =
        storedAt.isBefore(recordedSince) || storedAt.isBefore(clock.instant().minus(RETENTION));
    boolean startedThread =
        findMessage(message.roomId(), message.placement().threadSeq())
            .filter(root -> root.userId().equals(user))
            .isPresent();
    return new DeliveryFacts(database)
        .findMember(user, message, storedAt, tooOld, startedThread)
        .map(member -> report(user, message, member));
  }

  private DeliveryReport report(UserId user, Message message, MemberFacts member) {
    // Read in the order of processing, so that a notification that advances meanwhile is not
    // missed.
    DeliveryFacts facts = new DeliveryFacts(database);
    Map<DeviceId, Instant> waiting =
        member.rule() == null ? facts.findWaiting(user, message) : Map.of();
    Map<DeviceId, List<PushLog.Entry>> log = new PushLog(database).list(user, message.roomId());

    Map<DeviceId, KnownDevice> known = new LinkedHashMap<>();
    facts.listDevices(user).forEach(device -> known.put(device.id(), device));
    Set<DeviceId> received = receivedBy(user, message, known.values());
    Map<DeviceId, List<PushLog.Entry>> relevant = new HashMap<>();
    log.forEach(
        (id, entries) -> {
          List<PushLog.Entry> ofMessage =
              entriesOf(message, member, entries, waiting.containsKey(id));
          if (!ofMessage.isEmpty()) {
            relevant.put(id, ofMessage);
            known.putIfAbsent(id, new KnownDevice(id, id, null, null)); // removed since
          }
        });
    List<DeviceEvidence> devices =
        known.values().stream()
            .map(
                device ->
                    DeviceEvidence.of(
                        device,
                        received.contains(device.sessionDevice()),
                        relevant.getOrDefault(device.id(), List.of()),
                        waiting.get(device.id())))
            .toList();

    boolean read = member.hasRead(message);
    DeliveryStatus status =
        devices.stream()
            .flatMap(
                device ->
                    device.status(message.timestamp().plus(expiry), clock.instant(), read).stream())
            .min(Comparator.naturalOrder())
            .orElseGet(() -> statusWithoutPush(message, member, log.values(), !received.isEmpty()));
    return new DeliveryReport(
        message.roomId(),
        member.roomName(),
        message.seq(),
        message.userId(),
        storedAt(message),
        read,
        status.name().toLowerCase(Locale.ROOT),
        status == DeliveryStatus.NOTIFICATIONS_OFF ? member.pausedUntil() : null,
        devices.stream().map(DeviceEvidence::toReport).toList());
  }

  private static List<PushLog.Entry> entriesOf(
      Message message, MemberFacts member, List<PushLog.Entry> entries, boolean waiting) {
    // A notification's range also spans the messages that it left out.
    boolean eligible = member.rule() == null && !message.isDeleted();
    List<PushLog.Entry> covering =
        entries.stream()
            .filter(entry -> eligible ? entry.covers(message) : entry.seq() == message.seq())
            .toList();
    // A message joins a postponed notification without a new attempt.
    PushResult.Type last = entries.getLast().result().type();
    return covering.isEmpty() && waiting && last == PushResult.Type.QUIET_HOURS
        ? List.of(entries.getLast())
        : covering;
  }

  private static DeliveryStatus statusWithoutPush(
      Message message, MemberFacts member, Collection<List<PushLog.Entry>> logs, boolean received) {
    DeliveryStatus rule = member.rule();
    if (rule != null) {
      return rule;
    }
    if (message.isDeleted()) {
      return DeliveryStatus.DELETED;
    }
    if (member.undecided()) {
      return DeliveryStatus.PENDING;
    }
    if (logs.stream()
        .anyMatch(
            log ->
                log.size() >= PushLog.CAPACITY
                    && log.getFirst().at().isAfter(message.timestamp()))) {
      return DeliveryStatus.UNKNOWN; // its entry may have been dropped
    }
    if (received) {
      return DeliveryStatus.SHOWN;
    }
    return message.seq() <= Math.max(member.readSeq(), member.threadReadSeq())
        ? DeliveryStatus.READ
        : DeliveryStatus.UNKNOWN;
  }

  private Set<DeviceId> receivedBy(UserId user, Message message, Collection<KnownDevice> devices) {
    List<DeviceId> ids = devices.stream().map(KnownDevice::sessionDevice).toList();
    List<Long> seqs =
        ids.isEmpty()
            ? List.of()
            : TimedWaits.await(
                    receipts.deliveredToDevices(message.roomId(), user, ids),
                    RECEIPT_TIMEOUT,
                    "Delivery receipt lookup")
                .orElse(List.of());
    return IntStream.range(0, seqs.size())
        .filter(i -> seqs.get(i) >= message.seq())
        .mapToObj(ids::get)
        .collect(Collectors.toSet());
  }
}
