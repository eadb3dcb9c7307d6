package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.platform.runtime.Json;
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

  /**
   * Has no token limit, because this class counts the tokens of each record and not of the file.
   */
  static final ObjectMapper JSON =
      new ObjectMapper(
          Json.factory(
              options ->
                  options
                      .streamReadConstraints(StreamReadConstraints.defaults())
                      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
                      .disable(StreamReadFeature.AUTO_CLOSE_SOURCE)));

  /** Receives records. */
  public interface Handler {

    /**
     * @param location the file and the number of the record or line
     */
    void accept(JsonNode record, String location) throws IOException;
  }

  private JsonRecords() {}

  /**
   * Reads a file that is an array of objects. A syntax error ends the file but not the import.
   *
   * @param kind the row of the report that counts malformed records
   */
  public static void readArray(
      InputStream bytes, String file, ImportReport.Kind kind, Sink sink, Handler handler)
      throws IOException {
    try (RecordReader text =
        new RecordReader(new InputStreamReader(bytes, StandardCharsets.UTF_8), false)) {
      text.begin(file);
      try (BoundedParser json = new BoundedParser(text)) {
        if (json.nextToken() != JsonToken.START_ARRAY) {
          sink.skipped(kind, SkipReason.BROKEN, file);
          return;
        }
        for (long number = 1; ; number++) {
          text.begin(file + ", record " + number);
          json.tokens = 0;
          if (json.nextToken() == JsonToken.END_ARRAY) {
            break;
          }
          accept(JSON.readTree(json), text.location, kind, sink, handler);
        }
        if (json.nextToken() != null) {
          sink.skipped(kind, SkipReason.BROKEN, "the rest of " + text.location);
        }
      } catch (JsonProcessingException e) {
        boolean isCutOff = e instanceof JsonEOFException;
        sink.skipped(
            kind,
            isCutOff ? SkipReason.CUT_OFF : SkipReason.BROKEN,
            isCutOff ? text.location : text.location + " (with the rest of the file)");
      }
    }
  }

  /** Reads a file with one object on each line. Blank lines are ignored. */
  public static void readLines(
      Reader lines, String file, ImportReport.Kind kind, Sink sink, Handler handler)
      throws IOException {
    try (RecordReader text = new RecordReader(lines, true)) {
      for (long number = 1; text.hasMore(); number++) {
        text.begin(file + ", line " + number);
        if (text.skipBlanks()) {
          accept(readSingle(text), text.location, kind, sink, handler);
        }
        text.finishLine();
      }
    }
  }

  /** Reads a file that is a single record. Returns empty if the file is malformed. */
  public static Optional<JsonNode> readDocument(InputStream bytes, String file) throws IOException {
    try (RecordReader text =
        new RecordReader(new InputStreamReader(bytes, StandardCharsets.UTF_8), false)) {
      text.begin(file);
      return Optional.ofNullable(readSingle(text));
    }
  }

  private static @Nullable JsonNode readSingle(RecordReader text) throws IOException {
    try (BoundedParser json = new BoundedParser(text)) {
      JsonNode record = JSON.readTree(json);
      return json.nextToken() == null ? record : null;
    } catch (JsonProcessingException e) {
      return null;
    }
  }

  private static void accept(
      @Nullable JsonNode record,
      String location,
      ImportReport.Kind kind,
      Sink sink,
      Handler handler)
      throws IOException {
    if (record != null && record.isObject()) {
      handler.accept(record, location);
    } else {
      sink.skipped(kind, SkipReason.BROKEN, location);
    }
  }

  /** Enforces the limits on tokens and depth. */
  private static final class BoundedParser extends JsonParserDelegate {

    private final RecordReader text;
    private int tokens;

    BoundedParser(RecordReader text) throws IOException {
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
  private static final class RecordReader extends Reader {

    /** What the parser reads ahead in an array is counted for the record before. */
    private static final int MAX_READ_AHEAD = 1_024;

    private final Reader in;
    private final boolean endsAtLine;
    private final char[] buffer = new char[1 << 13];
    private int next;
    private int end;
    private boolean isFirst = true;
    private long length;
    private long cost;
    private String location = "";

    /**
     * @param endsAtLine whether {@link #read} reports the end of input at each LF, CRLF or CR
     */
    RecordReader(Reader in, boolean endsAtLine) {
      this.in = in;
      this.endsAtLine = endsAtLine;
    }

    void begin(String record) {
      location = record;
      length = 0;
      cost = 0;
    }

    ImportLimitException exceeded(String limit) {
      return new ImportLimitException(
          "%s %s. Remove or shorten this record and import again.".formatted(location, limit));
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
      return hasMore() && !(endsAtLine && isLineBreak(buffer[next]));
    }

    /** Charges the next characters of the buffer to the record, and moves past them. */
    private void consume(int count) {
      length += count;
      if (length > MAX_LENGTH) {
        throw exceeded("is longer than %,d characters".formatted(MAX_LENGTH));
      }
      cost += MemoryBudget.parseCost(buffer, next, next + count);
      if (cost > MemoryBudget.MAX_BYTES) {
        throw exceeded("needs more than a quarter of the Java heap (-Xmx in KODAMA_JAVA_OPTS)");
      }
      next += count;
    }

    /** Returns how many of the buffered characters belong to the record, up to a limit. */
    private int available(int limit) {
      int stop = Math.min(end, next + limit);
      if (endsAtLine) {
        for (int at = next; at < stop; at++) {
          if (isLineBreak(buffer[at])) {
            return at - next;
          }
        }
      }
      return stop - next;
    }

    private static boolean isLineBreak(char character) {
      return character == '\n' || character == '\r';
    }

    /** Returns whether the line has anything but white space. */
    boolean skipBlanks() throws IOException {
      while (hasMoreInRecord() && buffer[next] <= ' ') {
        consume(1);
      }
      return hasMoreInRecord();
    }

    void finishLine() throws IOException {
      while (hasMoreInRecord()) {
        consume(available(buffer.length));
      }
      if (hasMore() && buffer[next++] == '\r' && hasMore() && buffer[next] == '\n') {
        next++;
      }
    }

    @Override
    public int read(char[] into, int offset, int maxChars) throws IOException {
      if (!hasMoreInRecord()) {
        return maxChars > 0 ? -1 : 0;
      }
      int count = available(Math.min(maxChars, MAX_READ_AHEAD));
      System.arraycopy(buffer, next, into, offset, count);
      consume(count);
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
