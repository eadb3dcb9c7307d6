package io.kodama.core.ingest.rabbit;

import static io.kodama.core.ingest.TestDrafts.ROOM;
import static io.kodama.core.ingest.TestDrafts.draft;
import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.SeededProperty;
import io.kodama.core.ingest.TestDrafts;
import io.kodama.core.ingest.rabbit.IngestFrameCodec.Decoded;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageProperties;
import io.kodama.model.Placement;
import io.kodama.model.RandomExtras;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FrameCodecTest {

  @Test
  void shouldRoundTripDrafts() {
    SeededProperty.check(
        random -> {
          List<Draft> drafts = randomDrafts(random);
          assertThat(IngestFrameCodec.decode(frame(drafts))).isEqualTo(new Decoded.Drafts(drafts));
        });
  }

  @Test
  void shouldRoundTripRepliesThatKeepTheirThreadUnread() {
    SeededProperty.check(
        random -> {
          List<Draft> drafts =
              randomDrafts(random).stream()
                  .map(d -> d.asScheduled(d.acceptedAt(), d.placement().threadSeq() != null))
                  .toList();
          assertThat(IngestFrameCodec.decode(frame(drafts))).isEqualTo(new Decoded.Drafts(drafts));
        });
  }

  @Test
  void shouldNotDecodePartialDraftFromTruncatedFrame() {
    SeededProperty.check(
        random -> {
          List<Draft> drafts = randomDrafts(random);
          byte[] frame = frame(drafts);
          byte[] part = Arrays.copyOf(frame, random.nextInt(frame.length));

          Decoded decoded = IngestFrameCodec.decode(part);

          if (decoded instanceof Decoded.Drafts(List<Draft> read)) {
            assertThat(read).isEqualTo(drafts.subList(0, read.size()));
            assertThat(part).isEqualTo(frame(read));
          }
        });
  }

  @Test
  void shouldNeverThrow() {
    SeededProperty.check(
        random -> {
          byte[] frame = new byte[random.nextInt(300)];
          random.nextBytes(frame);
          if (random.nextBoolean() && frame.length > 0) {
            frame[0] = IngestFrameCodec.VERSION;
          }
          assertThat(IngestFrameCodec.decode(frame)).isNotNull();
        });
  }

  @Test
  void shouldNeverThrowOnCorruptedByte() {
    SeededProperty.check(
        random -> {
          byte[] frame = frame(randomDrafts(random));
          for (int i = 0; i < 10; i++) {
            byte[] damaged = frame.clone();
            damaged[random.nextInt(frame.length)] = (byte) random.nextInt();
            assertThat(IngestFrameCodec.decode(damaged)).isNotNull();
          }
        });
  }

  @Test
  void shouldLeaveNextVersionToNewerWorker() {
    byte[] frame = frame(TestDrafts.drafts(ROOM, 0, 3));
    frame[0] = 2;
    assertThat(IngestFrameCodec.decode(frame)).isEqualTo(new Decoded.Newer());
  }

  /** Servers of other versions and frames already in the queues depend on these exact bytes. */
  @Test
  void shouldKeepWireFormatStable() {
    Draft withOrigin =
        new DraftBuilder(new RoomId(1), new UserId(2), "木", Instant.ofEpochMilli(5))
            .clientId(UUID.fromString("00000000-0000-0003-0000-000000000004"))
            .origin(new Draft.Origin("g", 6))
            .build();
    byte[] frame =
        HexFormat.of()
            .parseHex(
                "01" // version
                    + "3c" // length
                    + "0000000000000001" // room
                    + "0000000000000002" // user
                    + "00000000000000030000000000000004" // client id
                    + "0000000000000005" // accepted at
                    + "0474657874" // type
                    + "03e69ca8" // content
                    + "01" // origin: gateway, connection
                    + "0167"
                    + "0000000000000006");

    assertThat(frame(List.of(withOrigin))).isEqualTo(frame);
    assertThat(IngestFrameCodec.decode(frame)).isEqualTo(new Decoded.Drafts(List.of(withOrigin)));
  }

  /**
   * The previous version reads a draft only up to its origin, so it treats this one as a plain
   * message.
   */
  @Test
  void shouldEncodePlacementAfterOrigin() {
    Draft plain = draft(ROOM, 1);
    Placement placement = new Placement(7L, 258L, true, true);
    Draft reply =
        new DraftBuilder(plain.roomId(), plain.userId(), plain.content(), plain.acceptedAt())
            .clientId(plain.clientId())
            .messageType(plain.messageType())
            .origin(plain.origin())
            .placement(placement)
            .build();
    byte[] before = IngestFrameCodec.encode(plain);
    byte[] added = HexFormat.of().parseHex("0f" + "0000000000000007" + "0000000000000102");
    byte[] expected = Arrays.copyOf(before, before.length + added.length);
    expected[0] = (byte) (before[0] + added.length);
    System.arraycopy(added, 0, expected, before.length, added.length);

    assertThat(IngestFrameCodec.encode(reply)).isEqualTo(expected);
    assertThat(IngestFrameCodec.decode(frame(List.of(reply))))
        .isEqualTo(new Decoded.Drafts(List.of(reply)));
  }

  @Test
  void shouldLeaveAppendedFieldsToNewerWorker() {
    byte[] draft = IngestFrameCodec.encode(draft(ROOM, 1));
    byte[] extended = Arrays.copyOf(draft, draft.length + 3);
    extended[0] = (byte) (draft[0] + 3);
    byte[] frame =
        IngestFrameCodec.frame(List.of(extended, IngestFrameCodec.encode(draft(ROOM, 2))));

    assertThat(IngestFrameCodec.decode(frame)).isEqualTo(new Decoded.Newer());
  }

  @Test
  void shouldLeaveUnknownExtrasAndStylesToNewerWorker() {
    assertThat(decodeWithExtras("{ \"confirmations\": 0 }")).isInstanceOf(Decoded.Drafts.class);
    assertThat(
            List.of(
                decodeWithExtras("{\"expires\":5}"),
                decodeWithExtras("{\"poll\":{\"quiz\":true}}"),
                decodeWithExtras("{\"groups\":[[1,2,3,4]]}"),
                decodeWithPlacement(HexFormat.of().parseHex("20" + "01" + "09" + "0161" + "0161"))))
        .containsOnly(new Decoded.Newer());
  }

  private static Decoded decodeWithExtras(String json) {
    return decodeWithPlacement(
        ByteBuffer.allocate(2 + json.length())
            .put((byte) 64)
            .put((byte) json.length())
            .put(json.getBytes(StandardCharsets.UTF_8))
            .array());
  }

  private static Decoded decodeWithPlacement(byte[] added) {
    byte[] plain = IngestFrameCodec.encode(draft(ROOM, 1));
    byte[] extended =
        ByteBuffer.allocate(plain.length + added.length).put(plain).put(added).array();
    extended[0] = (byte) (plain[0] + added.length);
    return IngestFrameCodec.decode(IngestFrameCodec.frame(List.of(extended)));
  }

  /** A server without button support reads only the fields before them. */
  @Test
  void shouldEncodeButtonsLast() {
    Draft plain = draft(ROOM, 1);
    Draft withButtons =
        new DraftBuilder(plain.roomId(), plain.userId(), plain.content(), plain.acceptedAt())
            .clientId(plain.clientId())
            .messageType(plain.messageType())
            .origin(plain.origin())
            .buttons(List.of(new Button("a", "木", Button.Style.DANGER)))
            .build();
    byte[] before = IngestFrameCodec.encode(plain);
    byte[] added = HexFormat.of().parseHex("20" + "01" + "02" + "0161" + "03e69ca8");
    byte[] expected = Arrays.copyOf(before, before.length + added.length);
    expected[0] = (byte) (before[0] + added.length);
    System.arraycopy(added, 0, expected, before.length, added.length);

    assertThat(IngestFrameCodec.encode(withButtons)).isEqualTo(expected);
  }

  private static List<Draft> randomDrafts(Random random) {
    return Stream.generate(() -> someDraft(random)).limit(random.nextInt(1, 11)).toList();
  }

  private static Draft someDraft(Random random) {
    return new DraftBuilder(
            new RoomId(random.nextLong(1, Long.MAX_VALUE)),
            new UserId(random.nextLong(1, Long.MAX_VALUE)),
            randomText(random),
            Instant.ofEpochMilli(random.nextLong()))
        .clientId(new UUID(random.nextLong(), random.nextLong()))
        .messageType(randomText(random))
        .origin(
            random.nextInt(3) == 0 ? null : new Draft.Origin(randomText(random), random.nextLong()))
        .placement(random.nextBoolean() ? Placement.PLAIN : somePlacement(random))
        .fileIds(
            random.nextBoolean()
                ? List.of()
                : List.of(new FileId(random.nextLong(1, Long.MAX_VALUE))))
        .buttons(random.nextBoolean() ? List.of() : List.of(someButton(random), someButton(random)))
        .extras(random.nextBoolean() ? MessageExtras.NONE : RandomExtras.next(random))
        .build();
  }

  private static Button someButton(Random random) {
    return new Button(
        randomText(random),
        randomText(random),
        random.nextBoolean()
            ? null
            : random.nextBoolean() ? Button.Style.PRIMARY : Button.Style.DANGER);
  }

  private static Placement somePlacement(Random random) {
    return new Placement(
        random.nextBoolean() ? null : random.nextLong(),
        random.nextBoolean() ? null : random.nextLong(),
        random.nextBoolean(),
        random.nextBoolean());
  }

  /** Returns random, often empty, text with characters of one to four bytes. */
  private static String randomText(Random random) {
    List<String> characters = List.of("a", "é", "木", "😀", "\u0000", "\n");
    return Stream.generate(() -> characters.get(random.nextInt(characters.size())))
        .limit(random.nextInt(5) == 0 ? 0 : random.nextInt(300))
        .collect(Collectors.joining());
  }

  private static byte[] frame(List<Draft> drafts) {
    return IngestFrameCodec.frame(drafts.stream().map(IngestFrameCodec::encode).toList());
  }

  @Test
  void shouldCarryEveryPropertyThatASenderSets() {
    MessageProperties.assertKept(
        "IngestFrameCodec",
        message -> IngestFrameCodec.decode(frame(List.of(draftOf(message)))),
        "seq",
        "messageId",
        "mentions",
        "revision",
        "files.(?!fileId).*",
        MessageProperties.PER_READER);
  }

  private static Draft draftOf(Message message) {
    return new Draft(
        message.roomId(),
        message.userId(),
        message.clientId(),
        message.messageType(),
        message.content(),
        message.timestamp(),
        null,
        message.placement(),
        message.files().stream().map(Attachment::fileId).toList(),
        message.buttons(),
        message.extras(),
        null,
        false);
  }
}
