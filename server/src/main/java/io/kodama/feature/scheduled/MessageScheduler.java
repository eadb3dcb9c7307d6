package io.kodama.feature.scheduled;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.scheduled.ScheduledMessageStore.WriteResult;
import io.kodama.feature.scheduled.repeat.RepeatFields;
import io.kodama.model.MessageKey;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the messages that another API has converted. The caller applies rate limits.
 * Thread-safe and blocking.
 */
public final class MessageScheduler {
  private final ScheduledMessageStore store;
  private final IntakeCheck intake;
  private final SeriesPlanner planner;
  private final Consumer<UserId> onChange;

  /**
   * @param createdAt the epoch, unless this class scheduled the message
   * @param source see {@link MessageExtras}
   */
  public record Entry(
      long id,
      RoomId room,
      Instant sendAt,
      Instant createdAt,
      String content,
      @Nullable String source) {}

  MessageScheduler(
      ScheduledMessageStore store,
      IntakeCheck intake,
      SeriesPlanner planner,
      Consumer<UserId> onChange) {
    this.store = store;
    this.intake = intake;
    this.planner = planner;
    this.onChange = onChange;
  }

  /**
   * Schedules a message with a new client ID.
   *
   * @throws ApiException if the sender could not send it now, or has too many
   */
  public Entry add(UserId sender, MessageSubmission submission, Instant sendAt) {
    intake.requireSendable(submission, sender);
    MessageKey key =
        new MessageKey(Objects.requireNonNull(submission.roomId()), sender, submission.clientId());
    String body = ScheduledMessageJson.toBody(submission, intake.clock().instant());
    return switch (store.add(key, sendAt, body, submission.fileIds())) {
      case WriteResult.Written(ScheduledMessage added) -> {
        onChange.accept(sender);
        yield ScheduledMessageJson.toEntry(added);
      }
      case WriteResult.Conflict() -> throw RoomAccess.notFound();
      case WriteResult.TooMany() -> throw ScheduledMessageRoutes.tooMany();
    };
  }

  /**
   * Repeats a text on working days. The text and the sender's rights are checked at each
   * occurrence.
   */
  public void addOnWorkingDays(
      UserId sender, RoomId room, String content, String time, String timeZone) {
    store.database().versions().require(ScheduledMessagesFeature.REPEAT);
    SeriesPlanner.Plan plan =
        planner.plan(
            new RepeatFields("working_days", null, null, null, null, time, timeZone, null, null));
    UUID clientId = UUID.randomUUID();
    var body =
        Map.of(
            "client_id", clientId.toString(), "content", content, SeriesBody.REPEAT, plan.repeat());
    String json = new String(ApiJson.write(body), StandardCharsets.UTF_8);
    switch (store.add(
        new MessageKey(room, sender, clientId), plan.next().getFirst(), json, List.of())) {
      case WriteResult.Written _ -> onChange.accept(sender);
      case WriteResult.Conflict() -> throw RoomAccess.notFound();
      case WriteResult.TooMany() -> throw ScheduledMessageRoutes.tooMany();
    }
  }

  /** Lists the sender's unsent messages, soonest first. */
  public Slice<Entry> list(
      UserId sender, ScheduleFilter filter, @Nullable String cursor, int limit) {
    Slice<ScheduledMessage> page = store.list(sender, filter, cursor, limit);
    return new Slice<>(
        page.items().stream().map(ScheduledMessageJson::toEntry).toList(), page.nextCursor());
  }

  /**
   * Cancels a message. Returns false if the sender has no unsent message with this ID.
   *
   * @param room the room that the message must be for, or null for any
   */
  public boolean cancel(UserId sender, long id, @Nullable RoomId room) {
    boolean cancelled =
        store
            .find(sender, id)
            .filter(ScheduledMessage::isEditable)
            .filter(found -> room == null || found.key().roomId().equals(room))
            .map(store::cancel)
            .orElse(false);
    if (cancelled) {
      onChange.accept(sender);
    }
    return cancelled;
  }
}
