package io.kodama.core.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.client.frame.ErrorCode;
import io.kodama.client.frame.ServerFrame;
import io.kodama.client.raw.RawConnection;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.intake.IntakeContractTest;
import io.kodama.core.intake.IntakeContractTest.SendResult.Kind;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.RoomHead;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class WebSocketIntakeIT extends IntakeContractTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final ObjectMapper JSON = new ObjectMapper();

  private static GatewayFixture shared;

  @BeforeAll
  static void start() {
    shared = new GatewayFixture();
  }

  @AfterAll
  static void stop() {
    shared.close();
  }

  @Override
  protected EntryPoint open() {
    return new WebSocketEntryPoint(shared);
  }

  @Override
  protected EntryPoint open(Rate messages, UnaryOperator<IngestLog> logDecorator) {

    return new WebSocketEntryPoint(
        shared.another(GatewayFixture.config(TIMEOUT, messages, MAX_QUEUE_DELAY), logDecorator));
  }

  /**
   * A message that mentions all members needs a store lookup, and later messages wait for its
   * result.
   */
  @Test
  void shouldPreserveOrderOfMessagesThatMentionAll() throws IOException {
    UserId author = shared.user();
    RoomId room = shared.group(List.of(author, shared.user()));
    List<String> texts =
        IntStream.range(0, 60).mapToObj(i -> (i % 3 == 0 ? "@all " : "") + i).toList();
    try (RawConnection connection = shared.connect(author)) {
      for (String text : texts) {
        connection.send(GatewayFixture.send(room, text));
      }
      await()
          .untilAsserted(
              () ->
                  assertThat(shared.messages.readRange(room, 1, 100, 100))
                      .extracting(Message::content)
                      .isEqualTo(texts));
    }
  }

  @Test
  void shouldAllowOnlyAdminsToMentionAllInLargeRoom() throws IOException {
    List<UserId> users = shared.users(502);
    RoomId room = shared.group(users);
    try (RawConnection member = shared.connect(users.getLast());
        RawConnection owner = shared.connect(users.getFirst())) {
      member.send(GatewayFixture.send(room, "hey ＠all"));
      assertThat(member.await(ServerFrame.Refusal.class, TIMEOUT).code())
          .isEqualTo(ErrorCode.BAD_REQUEST);
      owner.send(GatewayFixture.send(room, "hey @all"));
      owner.await(ServerFrame.Ack.class, TIMEOUT);
    }
  }

  private static final class WebSocketEntryPoint implements EntryPoint {

    private final GatewayFixture fixture;
    private final UserId author;
    private final RawConnection connection;

    WebSocketEntryPoint(GatewayFixture fixture) {
      this.fixture = fixture;
      this.author = fixture.user();
      try {
        this.connection = fixture.connect(author);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public RoomId ownRoom() {
      return fixture.announcedGroup(List.of(author));
    }

    @Override
    public RoomId foreignRoom() {
      return fixture.group(List.of(fixture.user()));
    }

    @Override
    public SendResult send(OutgoingMessage message) {
      try {
        Map<String, Object> frame = message.fields();
        frame.put("type", "send");
        frame.put("room_id", message.roomId());
        connection.sendText(JSON.writeValueAsString(frame));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return switch (connection.await(
          frame -> frame instanceof ServerFrame.Ack || frame instanceof ServerFrame.Refusal,
          TIMEOUT)) {
        case ServerFrame.Ack ack -> new SendResult(Kind.ACCEPTED, ack.clientId(), null);
        case ServerFrame.Refusal refusal ->
            new SendResult(
                kind(refusal),
                String.valueOf(refusal.clientId()),
                refusal.retryAfterMs() == null ? null : Duration.ofMillis(refusal.retryAfterMs()));
        case ServerFrame other -> throw new AssertionError(other);
      };
    }

    private static Kind kind(ServerFrame.Refusal refusal) {
      return switch (refusal.code()) {
        case NOT_MEMBER -> Kind.NO_SUCH_ROOM;
        case TOO_LARGE -> Kind.TOO_LARGE;
        case BAD_REQUEST -> Kind.INVALID;
        case RATE_LIMITED -> Kind.RATE_LIMITED;
        case BUSY -> Kind.BUSY;
        default -> throw new AssertionError(refusal);
      };
    }

    @Override
    public List<Message> history(RoomId room) {
      return fixture
          .messages
          .readPage(room, new PageRange.Newest(), 100, RoomHead.START)
          .messages();
    }

    @Override
    public void close() {
      connection.close();
      if (fixture != shared) {
        fixture.close();
      }
    }
  }
}
