package io.kodama.core.ingest.rabbit;

import io.kodama.core.store.MessageExtrasJson;
import io.kodama.model.Button;
import io.kodama.model.Draft;
import io.kodama.model.FileId;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the drafts in the log. Stateless and thread-safe.
 *
 * <pre>
 * frame     = version:u8 draft+
 * draft     = length:varint roomId:i64 userId:i64 clientId:2×i64 acceptedAt:i64
 *             type:text content:text origin placement?
 * origin    = 0:u8 | 1:u8 gatewayId:text connectionId:i64
 * placement = flags:u8 quoteSeq:i64? threadSeq:i64? files? buttons? extras:text?
 * files     = count:u8 fileId:i64+
 * buttons   = count:u8 (style:u8 id:text label:text)+
 * text      = length:varint UTF-8
 * </pre>
 *
 * <p>A plain message has no placement. The flags are: has a quote (1), is in a thread (2), is also
 * shown in the room (4), is quiet (8), has files (16), has buttons (32), and has extras (64), in
 * the form of {@link MessageExtrasJson}. Flag 128 keeps the thread unread. A button's style is its
 * 1-based position in the enum, or 0 for none.
 *
 * <p>Numbers are big-endian, and {@code acceptedAt} is in epoch milliseconds. A varint has seven
 * bits per byte, least significant first, with the high bit set in all bytes but the last.
 *
 * <p>A release can add a field after the placement, in the extras, or with a new version. An
 * earlier reader reports each of these as {@link Decoded.Newer}. That stops the partition, so the
 * field must also be gated in {@code GatedDrafts}.
 */
public final class IngestFrameCodec {

  /** The format version that is written. */
  static final byte VERSION = 1;

  /** A frame with a higher version is not from Kodama, and must not block its partition. */
  private static final byte MAX_VERSION = 15;

  private static final int HAS_QUOTE = 1;
  private static final int HAS_THREAD = 2;
  private static final int IN_ROOM = 4;
  private static final int QUIET = 8;
  private static final int HAS_FILES = 16;
  private static final int HAS_BUTTONS = 32;
  private static final int HAS_EXTRAS = 64;
  private static final int KEEPS_THREAD_UNREAD = 128;

  private static final int FIXED_BYTES = 5 * Long.BYTES;
  private static final int MAX_VARINT_BYTES = 5;

  /** The result of decoding a frame. */
  sealed interface Decoded {

    /** One or more drafts, in order. */
    record Drafts(List<Draft> drafts) implements Decoded {}

    /** The frame has a version or a field that only a later release can store. */
    record Newer() implements Decoded {}

    /** The frame is malformed. */
    record Unreadable(String reason) implements Decoded {}
  }

  private IngestFrameCodec() {}

  /** Encodes one draft of a frame. Its strings must not contain unpaired surrogates. */
  static byte[] encode(Draft draft) {
    byte[] type = draft.messageType().getBytes(StandardCharsets.UTF_8);
    byte[] content = draft.content().getBytes(StandardCharsets.UTF_8);
    Draft.Origin origin = draft.origin();
    byte[] gateway =
        origin == null ? new byte[0] : origin.gatewayId().getBytes(StandardCharsets.UTF_8);
    int originBytes = origin == null ? 1 : 1 + textBytes(gateway) + Long.BYTES;
    String extrasJson = MessageExtrasJson.write(draft.extras());
    byte[] extras = extrasJson == null ? null : utf8(extrasJson);
    int length =
        FIXED_BYTES
            + textBytes(type)
            + textBytes(content)
            + originBytes
            + (isPlain(draft) ? 0 : placementBytes(draft))
            + (extras == null ? 0 : textBytes(extras));

    ByteBuffer out = ByteBuffer.allocate(varintBytes(length) + length);
    putVarint(out, length);
    out.putLong(draft.roomId().value());
    out.putLong(draft.userId().value());
    out.putLong(draft.clientId().getMostSignificantBits());
    out.putLong(draft.clientId().getLeastSignificantBits());
    out.putLong(draft.acceptedAt().toEpochMilli());
    putText(out, type);
    putText(out, content);
    if (origin == null) {
      out.put((byte) 0);
    } else {
      out.put((byte) 1);
      putText(out, gateway);
      out.putLong(origin.connectionId());
    }
    if (!isPlain(draft)) {
      putPlacement(out, draft);
    }
    if (extras != null) {
      putText(out, extras);
    }
    return out.array();
  }

  private static boolean isPlain(Draft draft) {
    return draft.placement().isPlain()
        && draft.fileIds().isEmpty()
        && draft.buttons().isEmpty()
        && draft.extras().isEmpty();
  }

  private static int placementBytes(Draft draft) {
    Placement placement = draft.placement();
    List<FileId> files = draft.fileIds();
    return 1
        + (placement.quoteSeq() == null ? 0 : Long.BYTES)
        + (placement.threadSeq() == null ? 0 : Long.BYTES)
        + (files.isEmpty() ? 0 : 1 + files.size() * Long.BYTES)
        + buttonBytes(draft.buttons());
  }

  private static int buttonBytes(List<Button> buttons) {
    return buttons.isEmpty()
        ? 0
        : buttons.stream()
            .mapToInt(button -> 1 + textBytes(utf8(button.id())) + textBytes(utf8(button.label())))
            .reduce(1, Integer::sum);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static void putPlacement(ByteBuffer out, Draft draft) {
    Placement placement = draft.placement();
    List<FileId> files = draft.fileIds();
    Long quoteSeq = placement.quoteSeq();
    Long threadSeq = placement.threadSeq();
    out.put(
        (byte)
            ((quoteSeq == null ? 0 : HAS_QUOTE)
                | (threadSeq == null ? 0 : HAS_THREAD)
                | (placement.inRoom() ? IN_ROOM : 0)
                | (placement.quiet() ? QUIET : 0)
                | (draft.keepsThreadUnread() ? KEEPS_THREAD_UNREAD : 0)
                | (files.isEmpty() ? 0 : HAS_FILES)
                | (draft.buttons().isEmpty() ? 0 : HAS_BUTTONS)
                | (draft.extras().isEmpty() ? 0 : HAS_EXTRAS)));
    if (quoteSeq != null) {
      out.putLong(quoteSeq);
    }
    if (threadSeq != null) {
      out.putLong(threadSeq);
    }
    if (!files.isEmpty()) {
      out.put((byte) files.size());
      files.forEach(file -> out.putLong(file.value()));
    }
    if (!draft.buttons().isEmpty()) {
      out.put((byte) draft.buttons().size());
      for (Button button : draft.buttons()) {
        out.put((byte) button.styleNumber());
        putText(out, utf8(button.id()));
        putText(out, utf8(button.label()));
      }
    }
  }

  /** Builds a frame from drafts encoded by {@link #encode}. */
  static byte[] frame(Collection<byte[]> parts) {
    int length = 1;
    for (byte[] part : parts) {
      length += part.length;
    }
    ByteBuffer out = ByteBuffer.allocate(length).put(VERSION);
    parts.forEach(out::put);
    return out.array();
  }

  /** Decodes the body of a log message. Never throws. */
  static Decoded decode(byte[] frame) {
    if (frame.length < 2) {
      return new Decoded.Unreadable("no drafts in the frame");
    }
    if (frame[0] > VERSION && frame[0] <= MAX_VERSION) {
      return new Decoded.Newer();
    }
    if (frame[0] != VERSION) {
      return new Decoded.Unreadable("unknown version " + Byte.toUnsignedInt(frame[0]));
    }
    ByteBuffer in = ByteBuffer.wrap(frame, 1, frame.length - 1);
    List<Draft> drafts = new ArrayList<>();
    try {
      while (in.hasRemaining()) {
        ByteBuffer draft = getSlice(in);
        drafts.add(getDraft(draft));
        requireKnown(!draft.hasRemaining());
      }
    } catch (UnknownFieldException e) {
      return new Decoded.Newer();
    } catch (BufferUnderflowException e) {
      return new Decoded.Unreadable("truncated in draft " + drafts.size());
    } catch (IllegalArgumentException | CharacterCodingException e) {
      return new Decoded.Unreadable("malformed draft " + drafts.size() + ": " + e.getMessage());
    }
    return new Decoded.Drafts(List.copyOf(drafts));
  }

  private static final class UnknownFieldException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private static void requireKnown(boolean isKnown) {
    if (!isKnown) {
      throw new UnknownFieldException();
    }
  }

  private static Draft getDraft(ByteBuffer in) throws CharacterCodingException {
    RoomId room = new RoomId(in.getLong());
    UserId user = new UserId(in.getLong());
    UUID clientId = new UUID(in.getLong(), in.getLong());
    Instant acceptedAt = Instant.ofEpochMilli(in.getLong());
    String type = getText(in);
    String content = getText(in);
    Draft.Origin origin = getOrigin(in);
    int flags = in.hasRemaining() ? in.get() : 0;
    Placement placement = flags == 0 ? Placement.PLAIN : getPlacement(flags, in);
    return new Draft(
        room,
        user,
        clientId,
        type,
        content,
        acceptedAt,
        origin,
        placement,
        (flags & HAS_FILES) == 0 ? List.of() : getFiles(in),
        (flags & HAS_BUTTONS) == 0 ? List.of() : getButtons(in),
        (flags & HAS_EXTRAS) == 0
            ? MessageExtras.NONE
            : MessageExtrasJson.readCompletely(getText(in)).orElseThrow(UnknownFieldException::new),
        null,
        (flags & KEEPS_THREAD_UNREAD) != 0);
  }

  private static List<Button> getButtons(ByteBuffer in) throws CharacterCodingException {
    List<Button> buttons = new ArrayList<>();
    for (int left = in.get(); left > 0; left--) {
      byte number = in.get();
      Button.Style style = Button.Style.of(number);
      requireKnown(number == 0 || style != null);
      String id = getText(in);
      String label = getText(in);
      buttons.add(new Button(id, label, style));
    }
    return List.copyOf(buttons);
  }

  private static List<FileId> getFiles(ByteBuffer in) {
    List<FileId> files = new ArrayList<>();
    for (int left = in.get(); left > 0; left--) {
      files.add(new FileId(in.getLong()));
    }
    return List.copyOf(files);
  }

  private static Placement getPlacement(int flags, ByteBuffer in) {
    return new Placement(
        (flags & HAS_QUOTE) == 0 ? null : in.getLong(),
        (flags & HAS_THREAD) == 0 ? null : in.getLong(),
        (flags & IN_ROOM) != 0,
        (flags & QUIET) != 0);
  }

  private static Draft.@Nullable Origin getOrigin(ByteBuffer in) throws CharacterCodingException {
    byte present = in.get();
    return switch (present) {
      case 0 -> null;
      case 1 -> new Draft.Origin(getText(in), in.getLong());
      default -> throw new IllegalArgumentException("invalid origin marker " + present);
    };
  }

  private static String getText(ByteBuffer in) throws CharacterCodingException {
    return StandardCharsets.UTF_8.newDecoder().decode(getSlice(in)).toString();
  }

  private static ByteBuffer getSlice(ByteBuffer in) {
    int length = getVarint(in);
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    ByteBuffer slice = in.slice(in.position(), length);
    in.position(in.position() + length);
    return slice;
  }

  private static int getVarint(ByteBuffer in) {
    int value = 0;
    for (int i = 0; i < MAX_VARINT_BYTES; i++) {
      byte b = in.get();
      value |= (b & 0x7f) << (7 * i);
      if (b >= 0) {
        if (value < 0) {
          break;
        }
        return value;
      }
    }
    throw new IllegalArgumentException("length exceeds 31 bits");
  }

  private static void putVarint(ByteBuffer out, int value) {
    int rest = value;
    while (rest >= 0x80) {
      out.put((byte) (rest | 0x80));
      rest >>>= 7;
    }
    out.put((byte) rest);
  }

  private static int varintBytes(int value) {
    int bits = Integer.SIZE - Integer.numberOfLeadingZeros(value | 1);
    return (bits + 6) / 7;
  }

  private static void putText(ByteBuffer out, byte[] utf8) {
    putVarint(out, utf8.length);
    out.put(utf8);
  }

  private static int textBytes(byte[] utf8) {
    return varintBytes(utf8.length) + utf8.length;
  }
}
