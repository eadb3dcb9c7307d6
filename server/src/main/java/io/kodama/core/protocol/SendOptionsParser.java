package io.kodama.core.protocol;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.core.protocol.ClientFrameParser.InvalidFieldException;
import io.kodama.model.MessageExtras;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.platform.runtime.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Parses {@code poll}, {@code confirm}, {@code forward}, {@code data}, {@code request} and {@code
 * note} of a frame or an HTTP request.
 */
public final class SendOptionsParser {

  private static final JsonMapper MAPPER = Json.wireMapper().build();

  private SendOptionsParser() {}

  /** The {@code poll} field, as sent. */
  public record PollFields(
      @Nullable List<@Nullable String> options,
      @Nullable Boolean multiple,
      @Nullable Boolean anonymous) {

    private Poll toPoll() throws InvalidFieldException {
      if (options == null) {
        throw new InvalidFieldException("poll.options is required");
      }
      List<String> texts = new ArrayList<>();
      for (String text : options) {
        if (text == null) {
          throw new InvalidFieldException("poll.options must be a list of strings");
        }
        texts.add(text);
      }
      return Poll.of(texts, Boolean.TRUE.equals(multiple), Boolean.TRUE.equals(anonymous));
    }
  }

  /** The {@code forward} field, as sent. */
  public record ForwardFields(@Nullable String roomId, @Nullable Long seq) {

    private SendOptions.ForwardSource toSource() throws InvalidFieldException {
      RoomId room =
          Optional.ofNullable(roomId)
              .flatMap(RoomId::parse)
              .orElseThrow(() -> new InvalidFieldException("forward.room_id must be a room ID"));
      if (seq == null || seq < 0) {
        throw new InvalidFieldException("forward.seq must be a non-negative integer");
      }
      return new SendOptions.ForwardSource(room, seq);
    }
  }

  /** Allocates nothing for a message without options. The intake checks the limits of a poll. */
  public static SendOptions parse(
      @Nullable PollFields poll,
      @Nullable Boolean confirm,
      @Nullable ForwardFields forward,
      @Nullable JsonNode data,
      @Nullable RequestInput request,
      @Nullable Boolean note)
      throws InvalidFieldException {
    if (poll == null
        && confirm == null
        && forward == null
        && data == null
        && request == null
        && note == null) {
      return SendOptions.NONE;
    }
    boolean isNote = Boolean.TRUE.equals(note);
    if (request != null && (poll != null || Boolean.TRUE.equals(confirm))) {
      throw new InvalidFieldException("request cannot be combined with poll or confirm");
    }
    if (isNote && (request != null || poll != null || Boolean.TRUE.equals(confirm))) {
      throw new InvalidFieldException("note cannot be combined with request, poll or confirm");
    }
    return new SendOptions(
        poll == null ? null : poll.toPoll(),
        Boolean.TRUE.equals(confirm),
        forward == null ? null : forward.toSource(),
        toExtras(data)
            .withRequest(request == null ? null : request.toRequest("request."))
            .withNote(isNote ? MessageExtras.Note.NEW : null));
  }

  private static MessageExtras toExtras(@Nullable JsonNode data) throws InvalidFieldException {
    if (data == null || data.isNull()) {
      return MessageExtras.NONE;
    }
    if (!ApplicationData.isValid(data)) {
      throw new InvalidFieldException(ApplicationData.requirement("data"));
    }
    return MessageExtras.NONE.withData(ApplicationData.toStored(data));
  }

  static SendOptions parse(Map<String, Object> frame) throws InvalidFieldException {
    return parse(
        read(frame, "poll", PollFields.class),
        read(frame, "confirm", Boolean.class),
        read(frame, "forward", ForwardFields.class),
        read(frame, "data", JsonNode.class),
        read(frame, "request", RequestInput.class),
        read(frame, "note", Boolean.class));
  }

  private static <T> @Nullable T read(Map<String, Object> frame, String name, Class<T> type)
      throws InvalidFieldException {
    try {
      return frame.get(name) instanceof RawJson raw ? MAPPER.readValue(raw.bytes(), type) : null;
    } catch (IOException e) {
      String field =
          e instanceof JsonMappingException mapping && !mapping.getPath().isEmpty()
              ? name + "." + mapping.getPath().getFirst().getFieldName()
              : name;
      throw new InvalidFieldException(field + " has the wrong type");
    }
  }
}
