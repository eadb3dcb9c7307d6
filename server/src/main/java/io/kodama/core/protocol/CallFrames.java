package io.kodama.core.protocol;

import com.fasterxml.jackson.core.io.SerializedString;
import io.kodama.core.call.Call;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Encodes the frames of calls, like {@link ServerFrames}. */
public final class CallFrames {

  /** The maximum size of a signal's {@code data}, without white space between tokens. */
  public static final int MAX_SIGNAL_DATA_BYTES = 64 * 1024;

  private CallFrames() {}

  /** Encodes a version of a call, for a recipient whose device rings or does not. */
  public static byte[] call(Call call, boolean ring) {
    return ServerFrames.frame(
        "call",
        json -> {
          json.writeStringField("room_id", call.roomId().toString());
          json.writeStringField("call_id", Long.toString(call.id()));
          json.writeStringField("state", call.state().name().toLowerCase(Locale.ROOT));
          json.writeArrayFieldStart("participants");
          for (Call.Participant participant : call.participants()) {
            json.writeStartObject();
            json.writeStringField("session_id", participant.sessionId());
            json.writeStringField("user_id", participant.userId().toString());
            json.writeEndObject();
          }
          json.writeEndArray();
          if (ring) {
            json.writeBooleanField("ring", true);
          }
          if (!call.declined().isEmpty()) {
            json.writeArrayFieldStart("declined_by");
            for (UserId user : call.declined()) {
              json.writeString(user.toString());
            }
            json.writeEndArray();
          }
          if (call.meetingUrl() != null) {
            json.writeStringField("meeting_url", call.meetingUrl());
          }
        });
  }

  /** Encodes a signal from the session {@code from}. */
  public static byte[] signal(long callId, String from, RawJson data) {
    return ServerFrames.frame(
        "signal",
        json -> {
          json.writeStringField("call_id", Long.toString(callId));
          json.writeStringField("from", from);
          json.writeFieldName("data");
          json.writeRawValue(
              new SerializedString(new String(data.bytes(), StandardCharsets.UTF_8)));
        });
  }
}
