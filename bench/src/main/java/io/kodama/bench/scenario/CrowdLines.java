package io.kodama.bench.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.scenario.Crowd.Told;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The line protocol between the load generator and its child processes.
 *
 * <p>A command is one word. The response is any number of {@code connected N} lines, followed by
 * {@code done} with the result or by {@code failed} with an error message.
 */
final class CrowdLines {

  /** The commands, sent in lower case. */
  enum Call {
    POPULATE,
    CONNECT,
    ONLINE,
    TELL,
    RECONCILE
  }

  static final String DONE = "done ";
  static final String CONNECTED = "connected ";
  static final String FAILED = "failed ";

  private static final JsonMapper JSON = new JsonMapper();

  private CrowdLines() {}

  static String told(Told told) {
    Histogram histogram = told.deliveries();
    ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoCompressedByteBuffer(bytes);
    return told.settled()
        + " "
        + Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length));
  }

  static Told told(String text) {
    String[] words = text.split(" ", 2);
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(words[1]));
      return new Told(
          Boolean.parseBoolean(words[0]), Histogram.decodeFromCompressedByteBuffer(bytes, 0));
    } catch (DataFormatException e) {
      throw new IllegalStateException("not a histogram", e);
    }
  }

  static String account(Reconciliation account) {
    try {
      return JSON.writeValueAsString(account);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("an account can always be written", e);
    }
  }

  static Reconciliation account(String text) {
    try {
      return JSON.readValue(text, Reconciliation.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("not an account: " + text, e);
    }
  }
}
