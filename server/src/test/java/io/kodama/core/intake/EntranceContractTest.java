package io.kodama.core.intake;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.core.intake.EntranceContractTest.Answer.Kind;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.Refusal;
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
public abstract class EntranceContractTest {

  private static final Rate MANY = Rate.perSecond(1_000_000, 1_000_000);

  /** A message, independent of the entry point. */
  public record Sent(
      String roomId, String clientId, @Nullable String type, String content, Placement placement) {

    public Sent(String roomId, String clientId, @Nullable String type, String content) {
      this(roomId, clientId, type, content, Placement.PLAIN);
    }

    public static Sent to(RoomId room, String content) {
      return new Sent(room.toString(), UUID.randomUUID().toString(), null, content);
    }

    Sent at(Placement where) {
      return new Sent(roomId, clientId, type, content, where);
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
  public record Answer(Kind kind, String clientId, @Nullable Duration retryAfter) {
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
  public interface Entrance extends AutoCloseable {

    /** Creates a room that the author is a member of. */
    RoomId ownRoom();

    /** Creates a room that the author is not a member of. */
    RoomId foreignRoom();

    Answer send(Sent message);

    /** Returns the stored messages of a room. */
    List<Message> history(RoomId room);

    @Override
    void close();
  }

  /** The maximum queue delay of an entry point from {@link #open(Rate, UnaryOperator)}. */
  protected static final Duration MAX_QUEUE_DELAY = Duration.ofMillis(500);

  /** Opens an entry point with generous limits. It may be shared. */
  protected abstract Entrance open();

  /**
   * @param messages the author's message rate limit
   * @param front replaces the ingest log
   */
  protected abstract Entrance open(Rate messages, UnaryOperator<IngestLog> front);

  private final Deque<Entrance> opened = new ArrayDeque<>();

  private Entrance entrance(Rate messages, UnaryOperator<IngestLog> front) {
    Entrance entrance = open(messages, front);
    opened.push(entrance);
    return entrance;
  }

  private Entrance entrance() {
    Entrance entrance = open();
    opened.push(entrance);
    return entrance;
  }

  @AfterEach
  void close() {
    opened.forEach(Entrance::close);
  }

  private static Kind answerTo(Entrance entrance, String content) {
    return entrance.send(Sent.to(entrance.ownRoom(), content)).kind();
  }

  @Test
  void shouldKeepWhatItAcceptsAsItWasSent() {
    Entrance entrance = entrance();
    RoomId room = entrance.ownRoom();
    Sent message =
        new Sent(
            room.toString(),
            UUID.randomUUID().toString(),
            "x.poll",
            "  やまびこ 👨‍👩‍👧\n\"\\\u2028 ");

    Answer answer = entrance.send(message);

    assertThat(answer).isEqualTo(new Answer(Kind.ACCEPTED, message.clientId(), null));
    Awaitility.await().until(() -> !entrance.history(room).isEmpty());
    assertThat(entrance.history(room))
        .singleElement()
        .satisfies(
            stored -> {
              assertThat(stored.content()).isEqualTo(message.content());
              assertThat(stored.messageType()).isEqualTo("x.poll");
              assertThat(stored.clientId()).hasToString(message.clientId());
            });
  }

  @Test
  void shouldAcceptARepeatAndStoreItOnce() {
    Entrance entrance = entrance();
    RoomId room = entrance.ownRoom();
    Sent message = Sent.to(room, "once");
    String capitals = message.clientId().toUpperCase(Locale.ROOT);

    assertThat(entrance.send(message).kind()).isEqualTo(Kind.ACCEPTED);
    assertThat(entrance.send(new Sent(room.toString(), capitals, null, "once")))
        .as("in the spelling of the sender")
        .isEqualTo(new Answer(Kind.ACCEPTED, capitals, null));
    assertThat(entrance.send(Sent.to(room, "last")).kind()).isEqualTo(Kind.ACCEPTED);

    Awaitility.await().until(() -> entrance.history(room).size() > 1);
    assertThat(entrance.history(room)).extracting(Message::content).containsExactly("once", "last");
  }

  @Test
  void shouldKeepWhatAMessageAnswers() {
    Entrance entrance = entrance();
    RoomId room = entrance.ownRoom();
    Placement placement = new Placement(1L, 1L, true, true);
    entrance.send(Sent.to(room, "what?"));
    Awaitility.await().until(() -> !entrance.history(room).isEmpty());

    assertThat(entrance.send(Sent.to(room, "that").at(placement)).kind()).isEqualTo(Kind.ACCEPTED);

    Awaitility.await().until(() -> entrance.history(room).size() > 1);
    assertThat(entrance.history(room).getLast().placement()).isEqualTo(placement);
  }

  @Test
  void shouldRefuseAnAnswerToWhatTheRoomDoesNotHaveUnlessItIsARepeat() {
    Entrance entrance = entrance();
    Sent accepted = Sent.to(entrance.ownRoom(), "@all");
    entrance.send(accepted);

    for (Placement nowhere :
        List.of(
            new Placement(2L, null, false, false),
            new Placement(0L, null, false, false),
            new Placement(null, 7L, false, false))) {
      Sent fresh = new Sent(accepted.roomId(), UUID.randomUUID().toString(), null, "x", nowhere);
      assertThat(entrance.send(fresh)).isEqualTo(new Answer(Kind.INVALID, fresh.clientId(), null));
      assertThat(entrance.send(accepted.at(nowhere)).kind()).isEqualTo(Kind.ACCEPTED);
    }
  }

  @Test
  void shouldMeasureContentInCharactersAsPeopleCountThem() {
    Entrance entrance = entrance();

    assertThat(answerTo(entrance, "木".repeat(4000))).isEqualTo(Kind.ACCEPTED);
    assertThat(answerTo(entrance, "🌲".repeat(4000))).isEqualTo(Kind.ACCEPTED);
    assertThat(answerTo(entrance, "木".repeat(4001))).isEqualTo(Kind.TOO_LARGE);
    assertThat(answerTo(entrance, "🌲".repeat(4001))).isEqualTo(Kind.TOO_LARGE);
  }

  @Test
  void shouldMeasureContentOfOtherTypesInBytes() {
    Entrance entrance = entrance();
    RoomId room = entrance.ownRoom();
    String longest = "木".repeat(10_922) + "ab";

    assertThat(entrance.send(document(room, longest)).kind()).isEqualTo(Kind.ACCEPTED);
    assertThat(entrance.send(document(room, longest + "c")).kind()).isEqualTo(Kind.TOO_LARGE);
    Awaitility.await().until(() -> !entrance.history(room).isEmpty());
    assertThat(entrance.history(room)).extracting(Message::content).containsExactly(longest);
  }

  private static Sent document(RoomId room, String content) {
    return new Sent(room.toString(), UUID.randomUUID().toString(), "document", content);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a\0b"})
  void shouldRefuseWhatIsNoText(String content) {
    assertThat(answerTo(entrance(), content)).isEqualTo(Kind.INVALID);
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
  void shouldCheckTheFormOfTypes(String type, Kind expected) {
    Entrance entrance = entrance();
    Sent typed =
        new Sent(entrance.ownRoom().toString(), UUID.randomUUID().toString(), type, "typed");

    assertThat(entrance.send(typed)).isEqualTo(new Answer(expected, typed.clientId(), null));
  }

  @Test
  void shouldNotTellForeignRoomsFromThoseThatDoNotExist() {
    Entrance entrance = entrance();

    for (String room : List.of(entrance.foreignRoom().toString(), "4711", "0", "-1", "x")) {
      Sent message = new Sent(room, UUID.randomUUID().toString(), null, "hello?");
      assertThat(entrance.send(message).kind()).as(room).isEqualTo(Kind.NO_SUCH_ROOM);
    }
  }

  @Test
  void shouldSayForHowLongWhoIsTooFastHasToWait() {
    Entrance entrance = entrance(Rate.perMinute(1, 2), log -> log);
    RoomId room = entrance.ownRoom();

    List<Answer> answers =
        IntStream.range(0, 3).mapToObj(i -> entrance.send(Sent.to(room, "m" + i))).toList();

    assertThat(answers)
        .extracting(Answer::kind)
        .containsExactly(Kind.ACCEPTED, Kind.ACCEPTED, Kind.RATE_LIMITED);
    assertThat(answers.getLast().retryAfter())
        .isBetween(Duration.ofMillis(1), Duration.ofMinutes(1));
  }

  @Test
  void shouldNeverAcceptWhatTheLogHasNotKept() {
    Entrance busy =
        entrance(
            MANY, _ -> new StubLog(_ -> completedStage(new Receipt.Busy(Duration.ofSeconds(2)))));
    Entrance failing =
        entrance(
            MANY,
            _ -> new StubLog(_ -> CompletableFuture.failedStage(new IllegalStateException("bug"))));

    Answer answer = busy.send(Sent.to(busy.ownRoom(), "later"));

    assertThat(answer.kind()).isEqualTo(Kind.BUSY);
    assertThat(answer.retryAfter()).isEqualTo(Duration.ofSeconds(2));
    assertThat(answerTo(failing, "lost?")).isEqualTo(Kind.BUSY);
  }

  @ParameterizedTest
  @CsvSource({"NOT_MEMBER,NO_SUCH_ROOM", "UNSTORABLE,INVALID"})
  void shouldSayWhatTheStoreRefused(Refusal refusal, Kind expected) {
    Entrance entrance =
        entrance(MANY, _ -> new StubLog(_ -> completedStage(new Receipt.Refused(refusal))));

    assertThat(answerTo(entrance, "too late")).isEqualTo(expected);
  }

  @Test
  void shouldSayBusyWhileMessagesAreStoredTooLateAndTakeThemAgainAfterwards() {
    AtomicReference<HastyLog> log = new AtomicReference<>();
    Entrance entrance = entrance(MANY, behind -> log.updateAndGet(_ -> new HastyLog(behind)));
    try (HastyLog hasty = Objects.requireNonNull(log.get())) {
      RoomId room = entrance.ownRoom();
      Answer answer;
      do {
        answer = entrance.send(Sent.to(room, "again and again"));
      } while (answer.kind() == Kind.ACCEPTED && hasty.waiting() < 20_000);
      assertThat(answer.kind()).isEqualTo(Kind.BUSY);
      assertThat(answer.retryAfter()).isPositive();

      Awaitility.await().until(() -> hasty.waiting() == 0);
      for (int i = 0; i < 10; i++) {
        assertThat(entrance.send(Sent.to(room, "now")).kind()).isEqualTo(Kind.ACCEPTED);
      }
    }
  }
}
