package io.kodama.bench.scenario;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.bench.load.Reconciliation;
import io.kodama.bench.scenario.UserGroup.BroadcastResult;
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
final class UserGroupProtocol {

  /** The commands, sent in lower case. */
  enum Command {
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

  private UserGroupProtocol() {}

  static String convertBroadcastResult(BroadcastResult result) {
    Histogram histogram = result.deliveries();
    ByteBuffer bytes = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
    int length = histogram.encodeIntoCompressedByteBuffer(bytes);
    return result.settled()
        + " "
        + Base64.getEncoder().encodeToString(Arrays.copyOf(bytes.array(), length));
  }

  static BroadcastResult convertBroadcastResult(String text) {
    String[] words = text.split(" ", 2);
    try {
      ByteBuffer bytes = ByteBuffer.wrap(Base64.getDecoder().decode(words[1]));
      return new BroadcastResult(
          Boolean.parseBoolean(words[0]), Histogram.decodeFromCompressedByteBuffer(bytes, 0));
    } catch (DataFormatException e) {
      throw new IllegalStateException("Invalid histogram", e);
    }
  }

  static String convertReconciliation(Reconciliation reconciliation) {
    try {
      return JSON.writeValueAsString(reconciliation);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Failed to serialize the reconciliation", e);
    }
  }

  static Reconciliation convertReconciliation(String text) {
    try {
      return JSON.readValue(text, Reconciliation.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Invalid reconciliation: " + text, e);
    }
  }
}
