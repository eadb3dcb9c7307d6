package io.kodama.core.call.redis;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import io.kodama.core.call.Call;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message on a Redis channel of calls, in JSON. Releases exchange these during an upgrade, so the
 * names of the components, also those of {@link Call}, must not change. Unknown fields are ignored.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
  @JsonSubTypes.Type(name = "change", value = BusMessage.Change.class),
  @JsonSubTypes.Type(name = "find_device", value = BusMessage.FindDevice.class),
  @JsonSubTypes.Type(name = "reply", value = BusMessage.Reply.class),
  @JsonSubTypes.Type(name = "signal", value = BusMessage.Signal.class)
})
sealed interface BusMessage {

  ObjectReader READER =
      Json.JSON
          .readerFor(BusMessage.class)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /** Identifies a request and the process that waits for its replies. */
  record ReplyTo(String instance, long request) {}

  record Change(ReplyTo replyTo, Call call) implements BusMessage {}

  record FindDevice(ReplyTo replyTo, long userId, String sessionId) implements BusMessage {}

  /** Acknowledges a {@link Change}, or returns the result of a {@link FindDevice}. */
  record Reply(long request, @Nullable String deviceId) implements BusMessage {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Signal(long roomId, String sessionId, byte[] frame) implements BusMessage {}

  default byte[] encode() {
    try {
      return Json.JSON.writeValueAsBytes(this);
    } catch (IOException e) {
      throw new UncheckedIOException("failed to encode a message of the call bus", e);
    }
  }

  /** Returns empty for a message that is malformed or has an unknown type. */
  static Optional<BusMessage> decode(byte[] bytes) {
    try {
      return Optional.ofNullable(READER.readValue(bytes));
    } catch (IOException e) {
      return Optional.empty(); // not logged, because the exception may quote a signal
    }
  }
}
