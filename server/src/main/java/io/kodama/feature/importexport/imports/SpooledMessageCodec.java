package io.kodama.feature.importexport.imports;

import static io.kodama.feature.importexport.imports.JsonRecords.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.feature.importexport.imports.SourceMessage.KodamaFields;
import io.kodama.feature.importexport.imports.SourceMessage.SourceMention;
import io.kodama.feature.importexport.imports.SourceMessage.SourceReaction;
import io.kodama.model.Button;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes messages for the {@link MessageSpool}: common fields in binary, and rare ones as JSON.
 * Any number of threads may decode after the last message is encoded.
 */
final class SpooledMessageCodec {

  private static final int ABSENT = -1;

  /** The IDs of rooms and authors, which a message stores as a number. */
  private final List<String> ids = new ArrayList<>();

  private final Map<String, Integer> numbers = new HashMap<>();

  private int numberOf(String id) {
    return numbers.computeIfAbsent(
        id,
        _ -> {
          ids.add(id);
          return ids.size() - 1;
        });
  }

  byte[] encode(SourceMessage message) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(256);
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(numberOf(message.room()));
    out.writeInt(numberOf(message.author()));
    out.writeLong(message.atMillis());
    out.writeLong(message.order());
    writeText(out, message.id());
    writeText(out, message.thread());
    out.writeBoolean(message.inRoom());
    writeText(out, message.text());
    out.writeLong(message.editedMillis());
    out.writeBoolean(message.pinned());
    writeList(
        out,
        message.reactions(),
        reaction -> {
          writeText(out, reaction.name());
          writeText(out, reaction.user());
        });
    writeList(out, message.files(), file -> writeJson(out, file));
    out.writeBoolean(message.note());
    KodamaFields own = message.own();
    out.writeBoolean(own != null);
    if (own != null) {
      writeOwn(out, own);
    }
    return bytes.toByteArray();
  }

  SourceMessage decode(byte[] bytes) throws IOException {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    return new SourceMessage(
        ids.get(in.getInt()),
        ids.get(in.getInt()),
        in.getLong(),
        in.getLong(),
        readText(in),
        readOptionalText(in),
        readFlag(in),
        readText(in),
        in.getLong(),
        readFlag(in),
        readList(in, () -> new SourceReaction(readText(in), readText(in))),
        readList(in, () -> readJson(in, SourceFile.class)),
        readFlag(in),
        readFlag(in) ? readOwn(in) : null);
  }

  private static void writeOwn(DataOutputStream out, KodamaFields own) throws IOException {
    writeText(out, own.type());
    writeText(out, own.quote());
    out.writeBoolean(own.quiet());
    out.writeLong(own.pinnedMillis());
    out.writeBoolean(own.mentions() != null);
    if (own.mentions() != null) {
      writeList(out, own.mentions(), mention -> writeJson(out, mention));
    }
    writeList(out, own.buttons(), button -> writeJson(out, button));
    boolean hasExtras = !own.extras().equals(SourceExtras.NONE);
    out.writeBoolean(hasExtras);
    if (hasExtras) {
      writeJson(out, own.extras());
    }
  }

  private static KodamaFields readOwn(ByteBuffer in) throws IOException {
    return new KodamaFields(
        readText(in),
        readOptionalText(in),
        readFlag(in),
        in.getLong(),
        readFlag(in) ? readList(in, () -> readJson(in, SourceMention.class)) : null,
        readList(in, () -> readJson(in, Button.class)),
        readFlag(in) ? readJson(in, SourceExtras.class) : SourceExtras.NONE);
  }

  private interface ItemWriter<T> {
    void write(T item) throws IOException;
  }

  private interface ItemReader<T> {
    T read() throws IOException;
  }

  private static <T> void writeList(DataOutputStream out, List<T> items, ItemWriter<T> writer)
      throws IOException {
    out.writeInt(items.size());
    for (T item : items) {
      writer.write(item);
    }
  }

  private static <T> List<T> readList(ByteBuffer in, ItemReader<T> reader) throws IOException {
    int size = in.getInt();
    List<T> items = new ArrayList<>(size);
    while (items.size() < size) {
      items.add(reader.read());
    }
    return items;
  }

  private static void writeJson(DataOutputStream out, Object value) throws IOException {
    writeText(out, JSON.writeValueAsString(value));
  }

  private static <T> T readJson(ByteBuffer in, Class<T> type) throws IOException {
    return JSON.readValue(readText(in), type);
  }

  private static void writeText(DataOutputStream out, @Nullable String text) throws IOException {
    if (text == null) {
      out.writeInt(ABSENT);
    } else {
      byte[] bytes = text.getBytes(UTF_8);
      out.writeInt(bytes.length);
      out.write(bytes);
    }
  }

  private static String readText(ByteBuffer in) {
    return Objects.requireNonNull(readOptionalText(in));
  }

  @SuppressWarnings("ByteBufferBackingArray") // the buffer wraps a whole array
  private static @Nullable String readOptionalText(ByteBuffer in) {
    int length = in.getInt();
    if (length == ABSENT) {
      return null;
    }
    int start = in.position();
    in.position(start + length);
    return new String(in.array(), start, length, UTF_8);
  }

  private static boolean readFlag(ByteBuffer in) {
    return in.get() != 0;
  }
}
