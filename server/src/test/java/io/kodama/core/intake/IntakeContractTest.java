package io.kodama.core.intake;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.IntakeContractTest.SendResult.Kind;
import io.kodama.model.DraftRejection;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Contract for every entry point that sends messages: what it accepts, rejects and returns. Each
 * entry point has a subclass.
 */
public abstract class IntakeContractTest {

  private static final Rate UNLIMITED = Rate.perSecond(1_000_000, 1_000_000);

  /** A message, independent of the entry point. */
  public record OutgoingMessage(
      String roomId, String clientId, @Nullable String type, String content, Placement placement) {

    public OutgoingMessage(String roomId, String clientId, @Nullable String type, String content) {
      this(roomId, clientId, type, content, Placement.PLAIN);
    }

    public static OutgoingMessage to(RoomId room, String content) {
      return new OutgoingMessage(room.toString(), UUID.randomUUID().toString(), null, content);
    }

    OutgoingMessage withPlacement(Placement where) {
      return new OutgoingMessage(roomId, clientId, type, content, where);
    }

    /** Returns the message's wire fields. */
    public Map<String, Object> fields() {
      Map<String, Object> fields = new HashMap<>();
      fields.put("client_id", clientId);
      fields.put("content", content);
      fields.put("message_type", type);
      fields.put("quote_seq", placement.quoteSeq());
      fields.put("thread_seq", placement.threadSeq());
      fields.put("in_room", placement.inRoom() ? true : null);
      fields.put("quiet", placement.quiet() ? true : null);
      fields.values().removeIf(Objects::isNull);
      return fields;
    }
  }

  /**
   * The response that the author received.
   *
   * @param clientId the client ID of the message that it refers to
   * @param retryAfter the retry delay, or null if the response had none
   */
  public record SendResult(Kind kind, String clientId, @Nullable Duration retryAfter) {
    public enum Kind {
      ACCEPTED,
      BUSY,
      RATE_LIMITED,
      TOO_LARGE,
      INVALID,
      /**
       * The author is not a member or the room does not exist. The two cases are indistinguishable.
       */
      NO_SUCH_ROOM
    }
  }

  /** An author connected to an entry point. */
  public interface EntryPoint extends AutoCloseable {

    /** Creates a room that the author is a member of. */
    RoomId ownRoom();

    /** Creates a room that the author is not a member of. */
    RoomId foreignRoom();

    SendResult send(OutgoingMessage message);

    /** Returns the stored messages of a room. */
    List<Message> history(RoomId room);

    @Override
    void close();
  }

  /** The maximum queue delay of an entry point from {@link #open(Rate, UnaryOperator)}. */
  protected static final Duration MAX_QUEUE_DELAY = Duration.ofMillis(500);

  /** Opens an entry point with generous limits. It may be shared. */
  protected abstract EntryPoint open();

  /**
   * @param messages the author's message rate limit
   * @param logDecorator replaces the ingest log
   */
  protected abstract EntryPoint open(Rate messages, UnaryOperator<IngestLog> logDecorator);

  private final Deque<EntryPoint> opened = new ArrayDeque<>();

  private EntryPoint openEntryPoint(Rate messages, UnaryOperator<IngestLog> logDecorator) {
    EntryPoint entryPoint = open(messages, logDecorator);
    opened.push(entryPoint);
    return entryPoint;
  }

  private EntryPoint openEntryPoint() {
    EntryPoint entryPoint = open();
    opened.push(entryPoint);
    return entryPoint;
  }

  @AfterEach
  void close() {
    opened.forEach(EntryPoint::close);
  }

  private static Kind resultOf(EntryPoint entryPoint, String content) {
    return entryPoint.send(OutgoingMessage.to(entryPoint.ownRoom(), content)).kind();
  }

  @Test
  void shouldStoreAcceptedMessageUnchanged() {
    EntryPoint entryPoint = openEntryPoint();
    RoomId room = entryPoint.ownRoom();
    OutgoingMessage message =
        new OutgoingMessage(
            room.toString(),
            UUID.randomUUID().toString(),
            "x.poll",
            "  やまびこ 👨‍👩‍👧\n\"\\\u2028 ");

    SendResult result = entryPoint.send(message);

    assertThat(result).isEqualTo(new SendResult(Kind.ACCEPTED, message.clientId(), null));
    Awaitility.await().until(() -> !entryPoint.history(room).isEmpty());
    assertThat(entryPoint.history(room))
        .singleElement()
        .satisfies(
            stored -> {
              assertThat(stored.content()).isEqualTo(message.content());
              assertThat(stored.messageType()).isEqualTo("x.poll");
              assertThat(stored.clientId()).hasToString(message.clientId());
            });
  }

  @Test
  void shouldAcceptDuplicateAndStoreItOnce() {
    EntryPoint entryPoint = openEntryPoint();
    RoomId room = entryPoint.ownRoom();
    OutgoingMessage message = OutgoingMessage.to(room, "once");
    String capitals = message.clientId().toUpperCase(Locale.ROOT);

    assertThat(entryPoint.send(message).kind()).isEqualTo(Kind.ACCEPTED);
    assertThat(entryPoint.send(new OutgoingMessage(room.toString(), capitals, null, "once")))
        .as("keeps the sender's spelling")
        .isEqualTo(new SendResult(Kind.ACCEPTED, capitals, null));
    assertThat(entryPoint.send(OutgoingMessage.to(room, "last")).kind()).isEqualTo(Kind.ACCEPTED);

    Awaitility.await().until(() -> entryPoint.history(room).size() > 1);
    assertThat(entryPoint.history(room))
        .extracting(Message::content)
        .containsExactly("once", "last");
  }

  @Test
  void shouldStorePlacement() {
    EntryPoint entryPoint = openEntryPoint();
    RoomId room = entryPoint.ownRoom();
    Placement placement = new Placement(1L, 1L, true, true);
    entryPoint.send(OutgoingMessage.to(room, "what?"));
    Awaitility.await().until(() -> !entryPoint.history(room).isEmpty());

    assertThat(entryPoint.send(OutgoingMessage.to(room, "that").withPlacement(placement)).kind())
        .isEqualTo(Kind.ACCEPTED);

    Awaitility.await().until(() -> entryPoint.history(room).size() > 1);
    assertThat(entryPoint.history(room).getLast().placement()).isEqualTo(placement);
  }

  @Test
  void shouldRejectReplyToMissingMessageUnlessDuplicate() {
    EntryPoint entryPoint = openEntryPoint();
    OutgoingMessage accepted = OutgoingMessage.to(entryPoint.ownRoom(), "@all");
    entryPoint.send(accepted);

    for (Placement nowhere :
        List.of(
            new Placement(2L, null, false, false),
            new Placement(0L, null, false, false),
            new Placement(null, 7L, false, false))) {
      OutgoingMessage fresh =
          new OutgoingMessage(accepted.roomId(), UUID.randomUUID().toString(), null, "x", nowhere);
      assertThat(entryPoint.send(fresh))
          .isEqualTo(new SendResult(Kind.INVALID, fresh.clientId(), null));
      assertThat(entryPoint.send(accepted.withPlacement(nowhere)).kind()).isEqualTo(Kind.ACCEPTED);
    }
  }

  @Test
  void shouldMeasureTextInCodePoints() {
    EntryPoint entryPoint = openEntryPoint();

    assertThat(resultOf(entryPoint, "木".repeat(4000))).isEqualTo(Kind.ACCEPTED);
    assertThat(resultOf(entryPoint, "🌲".repeat(4000))).isEqualTo(Kind.ACCEPTED);
    assertThat(resultOf(entryPoint, "木".repeat(4001))).isEqualTo(Kind.TOO_LARGE);
    assertThat(resultOf(entryPoint, "🌲".repeat(4001))).isEqualTo(Kind.TOO_LARGE);
  }

  @Test
  void shouldMeasureContentOfOtherTypesInBytes() {
    EntryPoint entryPoint = openEntryPoint();
    RoomId room = entryPoint.ownRoom();
    String longest = "木".repeat(10_922) + "ab";

    assertThat(entryPoint.send(document(room, longest)).kind()).isEqualTo(Kind.ACCEPTED);
    assertThat(entryPoint.send(document(room, longest + "c")).kind()).isEqualTo(Kind.TOO_LARGE);
    Awaitility.await().until(() -> !entryPoint.history(room).isEmpty());
    assertThat(entryPoint.history(room)).extracting(Message::content).containsExactly(longest);
  }

  private static OutgoingMessage document(RoomId room, String content) {
    return new OutgoingMessage(room.toString(), UUID.randomUUID().toString(), "document", content);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a\0b"})
  void shouldRejectInvalidText(String content) {
    assertThat(resultOf(openEntryPoint(), content)).isEqualTo(Kind.INVALID);
  }

  @ParameterizedTest
  @CsvSource({
    "text,ACCEPTED",
    "x-1_a.b,ACCEPTED",
    "Text,INVALID",
    "'a b',INVALID",
    "'',INVALID",
    "deleted,INVALID",
    "file,INVALID"
  })
  void shouldValidateMessageType(String type, Kind expected) {
    EntryPoint entryPoint = openEntryPoint();
    OutgoingMessage typed =
        new OutgoingMessage(
            entryPoint.ownRoom().toString(), UUID.randomUUID().toString(), type, "typed");

    assertThat(entryPoint.send(typed)).isEqualTo(new SendResult(expected, typed.clientId(), null));
  }

  @Test
  void shouldNotDistinguishForeignFromMissingRooms() {
    EntryPoint entryPoint = openEntryPoint();

    for (String room : List.of(entryPoint.foreignRoom().toString(), "4711", "0", "-1", "x")) {
      OutgoingMessage message =
          new OutgoingMessage(room, UUID.randomUUID().toString(), null, "hello?");
      assertThat(entryPoint.send(message).kind()).as(room).isEqualTo(Kind.NO_SUCH_ROOM);
    }
  }

  @Test
  void shouldReturnRetryAfterWhenRateLimited() {
    EntryPoint entryPoint = openEntryPoint(Rate.perMinute(1, 2), log -> log);
    RoomId room = entryPoint.ownRoom();

    List<SendResult> results =
        IntStream.range(0, 3)
            .mapToObj(i -> entryPoint.send(OutgoingMessage.to(room, "m" + i)))
            .toList();

    assertThat(results)
        .extracting(SendResult::kind)
        .containsExactly(Kind.ACCEPTED, Kind.ACCEPTED, Kind.RATE_LIMITED);
    assertThat(results.getLast().retryAfter())
        .isBetween(Duration.ofMillis(1), Duration.ofMinutes(1));
  }

  @Test
  void shouldReturnBusyWhenLogDoesNotPersistDraft() {
    EntryPoint busy =
        openEntryPoint(
            UNLIMITED,
            _ -> new StubIngestLog(_ -> completedStage(new Receipt.Busy(Duration.ofSeconds(2)))));
    EntryPoint failing =
        openEntryPoint(
            UNLIMITED,
            _ ->
                new StubIngestLog(
                    _ -> CompletableFuture.failedStage(new IllegalStateException("bug"))));

    SendResult result = busy.send(OutgoingMessage.to(busy.ownRoom(), "later"));

    assertThat(result.kind()).isEqualTo(Kind.BUSY);
    assertThat(result.retryAfter()).isEqualTo(Duration.ofSeconds(2));
    assertThat(resultOf(failing, "lost?")).isEqualTo(Kind.BUSY);
  }

  @ParameterizedTest
  @CsvSource({"NOT_MEMBER,NO_SUCH_ROOM", "UNSTORABLE,INVALID"})
  void shouldReportStoreRejection(DraftRejection rejection, Kind expected) {
    EntryPoint entryPoint =
        openEntryPoint(
            UNLIMITED, _ -> new StubIngestLog(_ -> completedStage(new Receipt.Refused(rejection))));

    assertThat(resultOf(entryPoint, "too late")).isEqualTo(expected);
  }

  @Test
  void shouldReturnBusyWhileQueueDelayIsHighAndRecover() {
    AtomicReference<EagerAckIngestLog> log = new AtomicReference<>();
    EntryPoint entryPoint =
        openEntryPoint(UNLIMITED, behind -> log.updateAndGet(_ -> new EagerAckIngestLog(behind)));
    try (EagerAckIngestLog eagerLog = Objects.requireNonNull(log.get())) {
      RoomId room = entryPoint.ownRoom();
      SendResult result;
      do {
        result = entryPoint.send(OutgoingMessage.to(room, "again and again"));
      } while (result.kind() == Kind.ACCEPTED && eagerLog.queueSize() < 20_000);
      assertThat(result.kind()).isEqualTo(Kind.BUSY);
      assertThat(result.retryAfter()).isPositive();

      Awaitility.await().until(() -> eagerLog.queueSize() == 0);
      for (int i = 0; i < 10; i++) {
        assertThat(entryPoint.send(OutgoingMessage.to(room, "now")).kind())
            .isEqualTo(Kind.ACCEPTED);
      }
    }
  }
}
