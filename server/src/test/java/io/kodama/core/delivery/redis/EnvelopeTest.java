package io.kodama.core.delivery.redis;

import static io.kodama.core.delivery.Hints.COMMITTED;
import static io.kodama.core.delivery.Hints.ROOM;
import static io.kodama.core.delivery.Hints.USER;
import static io.kodama.core.delivery.Hints.message;
import static io.kodama.core.delivery.Hints.messages;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.Hints;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.model.Button;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

class EnvelopeTest {

  private static final RoomSignal SIGNAL = new RoomSignal.Typing(ROOM, USER, true);

  private final AtomicLong numbers = new AtomicLong();
  private final Envelopes envelopes = new Envelopes(-7, numbers::incrementAndGet);

  @Test
  void shouldNumberEnvelopesThatAreCutAtTheirBound() {
    List<Message> sent = new ArrayList<>();
    for (RoomId room : Hints.rooms(1, 100)) {
      for (int seq = 1; seq <= 10; seq++) {
        sent.add(message(room, seq, "木".repeat(1000)));
      }
    }
    envelopes.add(Encoding.signal(SIGNAL));
    envelopes.add(COMMITTED, encoded(sent));
    envelopes.add(Encoding.signal(SIGNAL));

    List<byte[]> full = envelopes.finish();
    List<Envelope> read = full.stream().map(bytes -> Envelope.read(bytes).orElseThrow()).toList();

    assertThat(full).hasSizeBetween(3, 6);
    assertThat(full).allSatisfy(bytes -> assertThat(bytes.length).isLessThanOrEqualTo(1 << 20));
    assertThat(read).allMatch(Envelope::isComplete).allMatch(one -> one.publisher() == -7);
    assertThat(read).extracting(Envelope::number).startsWith(1L, 2L, 3L);
    List<Hint> hints = read.stream().flatMap(one -> one.hints().stream()).toList();
    assertThat(hints.getFirst()).isEqualTo(new Hint.Signal(SIGNAL));
    assertThat(hints.getLast()).isEqualTo(new Hint.Signal(SIGNAL));
    assertThat(hints.stream().filter(Hint.Committed.class::isInstance))
        .flatMap(hint -> ((Hint.Committed) hint).messages())
        .containsExactlyElementsOf(sent);
  }

  @Test
  void shouldTellWhatMessagesAreBesidesTheirText() {
    List<Message> sent = new ArrayList<>();
    RandomGenerator random = RandomGeneratorFactory.getDefault().create(42);
    for (RoomId room : Hints.rooms(1, 20)) {
      for (int seq = 1; seq <= 10; seq++) {
        Message plain = message(room, seq, "m" + seq);
        sent.add(random.nextBoolean() ? plain : more(plain, random));
      }
    }

    envelopes.add(COMMITTED, encoded(sent));

    assertThat(envelopes.finish())
        .flatMap(bytes -> Envelope.read(bytes).orElseThrow().hints())
        .flatMap(hint -> ((Hint.Committed) hint).messages())
        .containsExactlyElementsOf(sent);
  }

  private static Message more(Message message, RandomGenerator random) {
    Placement placement =
        new Placement(
            random.nextBoolean() ? null : random.nextLong(1, Long.MAX_VALUE),
            random.nextBoolean() ? null : random.nextLong(1, 1000),
            random.nextBoolean(),
            random.nextBoolean());
    List<Mention> mentions =
        random
            .ints(random.nextInt(3), 0, 4000)
            .mapToObj(from -> new Mention(from, from + 4, from % 2 == 0 ? null : USER))
            .toList();
    List<Button> buttons =
        random
            .ints(random.nextInt(3), 0, 1000)
            .mapToObj(id -> new Button("" + id, "木", id % 2 == 0 ? null : Button.Style.DANGER))
            .toList();
    return message.with(placement, mentions).withButtons(buttons);
  }

  /** The previous version reads only the room and the message count of each run. */
  @Test
  void shouldHideItInRunsWithoutMessages() {
    Message named = message(ROOM, 1, "").with(Placement.PLAIN, List.of(new Mention(0, 4, null)));
    byte[] plain = bytes(encoded(List.of(message(ROOM, 1, ""))).getFirst());
    byte[] run = bytes(encoded(List.of(named)).getFirst());

    assertThat(run).startsWith(plain);
    WireReader added = new WireReader(Arrays.copyOfRange(run, plain.length, run.length));
    while (added.hasMore()) {
      assertThat(new RoomId(added.fixed())).isNotNull();
      assertThat(added.varint()).isZero();
    }
  }

  @Test
  void shouldCutTheMessagesOfOneRoom() {
    List<Message> sent = new ArrayList<>();
    for (int seq = 1; seq <= 300; seq++) {
      sent.add(message(ROOM, seq, "🌲".repeat(4000)));
    }

    envelopes.add(COMMITTED, encoded(sent));
    List<byte[]> full = envelopes.finish();

    assertThat(full).allSatisfy(bytes -> assertThat(bytes.length).isLessThanOrEqualTo(1 << 20));
    assertThat(full)
        .flatMap(bytes -> Envelope.read(bytes).orElseThrow().hints())
        .flatMap(hint -> ((Hint.Committed) hint).messages())
        .containsExactlyElementsOf(sent);
  }

  @Test
  void shouldBeSmall() {
    envelopes.add(COMMITTED, encoded(messages(ROOM, 1, 101)));

    assertThat(envelopes.finish().getFirst().length).isLessThan(100 * 75);
  }

  @Test
  void shouldSkipWhatANewerServerSays() {
    byte[] bytes =
        Envelope.begin(3, 9)
            .octet(200)
            .varint(3)
            .raw(new byte[] {1, 2, 3})
            .raw(bytes(Encoding.signal(SIGNAL)))
            .toBytes();

    Envelope read = Envelope.read(bytes).orElseThrow();

    assertThat(read.hints()).containsExactly(new Hint.Signal(SIGNAL));
    assertThat(read.isComplete()).isFalse();
  }

  @Test
  void shouldReadABodyThatHasGrown() {
    byte[] body = new WireWriter(9).fixed(17).octet(99).toBytes();
    byte[] bytes = Envelope.begin(3, 9).octet(Kind.REPLACED.code()).varint(9).raw(body).toBytes();

    Envelope read = Envelope.read(bytes).orElseThrow();

    assertThat(read.hints()).containsExactly(new Hint.Direct(new Directive.Replaced(17)));
    assertThat(read.isComplete()).isTrue();
  }

  @Test
  void shouldReadNoOtherVersion() {
    assertThat(Envelope.read(new WireWriter(20).octet(2).fixed(1).varint(1).toBytes())).isEmpty();
    assertThat(Envelope.read(new byte[0])).isEmpty();
  }

  @Test
  void shouldNeverThrowWhateverComes() {
    RandomGenerator random = RandomGeneratorFactory.getDefault().create(42);
    envelopes.add(COMMITTED, encoded(messages(ROOM, 1, 20)));
    envelopes.add(Encoding.signal(SIGNAL));
    byte[] whole = envelopes.finish().getFirst();
    for (int i = 0; i < 20_000; i++) {
      byte[] broken = whole.clone();
      for (int bit = 0; bit < 3; bit++) {
        broken[1 + random.nextInt(broken.length - 1)] ^= (byte) (1 << random.nextInt(8));
      }
      Envelope.read(Arrays.copyOf(broken, random.nextInt(broken.length)));
      Envelope.read(broken);
    }
  }

  private static List<Encoded> encoded(List<Message> messages) {
    return Encoding.runs(messages).stream().map(Encoding.Run::messages).toList();
  }

  private static byte[] bytes(Encoded encoded) {
    WireWriter out = new WireWriter(64);
    encoded.writeTo(out);
    return out.toBytes();
  }
}
