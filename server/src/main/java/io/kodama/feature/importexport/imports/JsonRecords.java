package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.Source.Sink;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JSON records of an export one at a time, in bounded memory. A file may have any number
 * of records. A malformed record is reported to the sink as skipped; a record that exceeds a limit
 * ends the import with an {@link ImportLimitException}. Each method closes its stream.
 */
public final class JsonRecords {

  /** The maximum length of a record, in characters. */
  public static final int MAX_LENGTH = 16 << 20;

  /** The maximum number of names, values and brackets in a record. */
  public static final int MAX_TOKENS = 1_000_000;

  /** The maximum nesting of arrays and objects in a record. */
  public static final int MAX_DEPTH = 100;

  private static final ObjectMapper JSON =
      new ObjectMapper(JsonFactory.builder().disable(StreamReadFeature.AUTO_CLOSE_SOURCE).build());

  /** Receives records. */
  public interface Handler {

    /**
     * @param place the file and the number of the record or line
     */
    void accept(JsonNode record, String place) throws IOException;
  }

  private JsonRecords() {}

  /**
   * Reads a file that is an array of objects. A syntax error ends the file but not the import.
   *
   * @param kind the row of the report that counts malformed records
   */
  public static void array(
      InputStream bytes, String file, Report.Kind kind, Sink sink, Handler handler)
      throws IOException {
    try (Text text = new Text(new InputStreamReader(bytes, StandardCharsets.UTF_8), false)) {
      text.begin(file);
      try (Bounded json = new Bounded(text)) {
        if (json.nextToken() != JsonToken.START_ARRAY) {
          sink.leftOut(kind, LeftOut.BROKEN, file);
          return;
        }
        for (long number = 1; ; number++) {
          text.begin(file + ", record " + number);
          json.tokens = 0;
          if (json.nextToken() == JsonToken.END_ARRAY) {
            break;
          }
          accept(JSON.readTree(json), text.place, kind, sink, handler);
        }
        if (json.nextToken() != null) {
          sink.leftOut(kind, LeftOut.BROKEN, "the rest of " + text.place);
        }
      } catch (JsonProcessingException e) {
        boolean isCutOff = e instanceof JsonEOFException;
        sink.leftOut(
            kind,
            isCutOff ? LeftOut.CUT_OFF : LeftOut.BROKEN,
            isCutOff ? text.place : text.place + " (with the rest of the file)");
      }
    }
  }

  /** Reads a file with one object on each line. Blank lines are ignored. */
  public static void lines(Reader lines, String file, Report.Kind kind, Sink sink, Handler handler)
      throws IOException {
    try (Text text = new Text(lines, true)) {
      for (long number = 1; text.hasMore(); number++) {
        text.begin(file + ", line " + number);
        if (text.skipBlanks()) {
          accept(only(text), text.place, kind, sink, handler);
        }
        text.finishLine();
      }
    }
  }

  /** Reads a file that is a single record. Returns empty if the file is malformed. */
  public static Optional<JsonNode> document(InputStream bytes, String file) throws IOException {
    try (Text text = new Text(new InputStreamReader(bytes, StandardCharsets.UTF_8), false)) {
      text.begin(file);
      return Optional.ofNullable(only(text));
    }
  }

  private static @Nullable JsonNode only(Text text) throws IOException {
    try (Bounded json = new Bounded(text)) {
      JsonNode record = JSON.readTree(json);
      return json.nextToken() == null ? record : null;
    } catch (JsonProcessingException e) {
      return null;
    }
  }

  private static void accept(
      @Nullable JsonNode record, String place, Report.Kind kind, Sink sink, Handler handler)
      throws IOException {
    if (record != null && record.isObject()) {
      handler.accept(record, place);
    } else {
      sink.leftOut(kind, LeftOut.BROKEN, place);
    }
  }

  /** Enforces the limits on tokens and depth. */
  private static final class Bounded extends JsonParserDelegate {

    private final Text text;
    private int tokens;

    Bounded(Text text) throws IOException {
      super(JSON.createParser(text));
      this.text = text;
    }

    @Override
    public @Nullable JsonToken nextToken() throws IOException {
      JsonToken token = super.nextToken();
      if (++tokens > MAX_TOKENS) {
        throw text.exceeded("has more than %,d JSON tokens".formatted(MAX_TOKENS));
      }
      if (getParsingContext().getNestingDepth() > MAX_DEPTH) {
        throw text.exceeded("is nested more than %d levels deep".formatted(MAX_DEPTH));
      }
      return token;
    }

    /** The inherited method bypasses {@link #nextToken}. */
    @Override
    public @Nullable String nextFieldName() throws IOException {
      return nextToken() == JsonToken.FIELD_NAME ? currentName() : null;
    }
  }

  /** Text without its byte order mark. Enforces the limit on length. */
  private static final class Text extends Reader {

    /** What the parser reads ahead in an array is counted for the record before. */
    private static final int MAX_READ_AHEAD = 1_024;

    private final Reader in;
    private final boolean endsAtLine;
    private final char[] buffer = new char[1 << 13];
    private int next;
    private int end;
    private boolean isFirst = true;
    private long length;
    private String place = "";

    /**
     * @param endsAtLine whether {@link #read} reports the end of input at each LF, CRLF or CR
     */
    Text(Reader in, boolean endsAtLine) {
      this.in = in;
      this.endsAtLine = endsAtLine;
    }

    void begin(String record) {
      place = record;
      length = 0;
    }

    ImportLimitException exceeded(String limit) {
      return new ImportLimitException(
          "%s %s. Remove or shorten this record and import again.".formatted(place, limit));
    }

    boolean hasMore() throws IOException {
      while (next == end) {
        end = Math.max(0, in.read(buffer));
        next = isFirst && end > 0 && buffer[0] == '\uFEFF' ? 1 : 0;
        isFirst = false;
        if (end == 0) {
          return false;
        }
      }
      return true;
    }

    private boolean hasMoreInRecord() throws IOException {
      return hasMore() && !(endsAtLine && (buffer[next] == '\n' || buffer[next] == '\r'));
    }

    private char take() {
      if (++length > MAX_LENGTH) {
        throw exceeded("is longer than %,d characters".formatted(MAX_LENGTH));
      }
      return buffer[next++];
    }

    /** Returns whether the line has anything but white space. */
    boolean skipBlanks() throws IOException {
      while (hasMoreInRecord() && buffer[next] <= ' ') {
        take();
      }
      return hasMoreInRecord();
    }

    void finishLine() throws IOException {
      while (hasMoreInRecord()) {
        take();
      }
      if (hasMore() && buffer[next++] == '\r' && hasMore() && buffer[next] == '\n') {
        next++;
      }
    }

    @Override
    public int read(char[] into, int offset, int most) throws IOException {
      int count = 0;
      while (count < Math.min(most, MAX_READ_AHEAD) && hasMoreInRecord()) {
        into[offset + count++] = take();
      }
      return count == 0 && most > 0 ? -1 : count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
