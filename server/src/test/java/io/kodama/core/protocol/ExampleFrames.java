package io.kodama.core.protocol;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.call.Call;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.ServerFrames.ErrorSubject;
import io.kodama.core.protocol.ServerFrames.Welcome;
import io.kodama.core.protocol.ServerFrames.WelcomeRoom;
import io.kodama.core.store.EpochChange;
import io.kodama.core.store.MentionStatus;
import io.kodama.core.store.Profile;
import io.kodama.core.store.Profile.Status;
import io.kodama.core.store.Profile.WorkingHours;
import io.kodama.core.store.ProfileDetails;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.HeadVersion;
import io.kodama.core.store.RoomStore.ReadMarker;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.Attachment;
import io.kodama.model.Attachment.Dimensions;
import io.kodama.model.Button;
import io.kodama.model.DeviceId;
import io.kodama.model.FileId;
import io.kodama.model.Mention;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.GroupMention;
import io.kodama.model.Placement;
import io.kodama.model.Revision;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rebuilds the example frames in {@code docs/wire} with the server's encoders. */
final class ExampleFrames {

  private ExampleFrames() {}

  static byte[] encode(JsonNode frame) throws JsonProcessingException {
    return switch (text(frame, "type")) {
      case "welcome" ->
          ServerFrames.welcome(welcome(frame), frame.has("epoch") ? epoch(frame) : null);
      case "epoch" -> EpochFrames.epoch(epoch(frame));
      case "ack" -> ServerFrames.ack(text(frame, "client_id"), time(frame));
      case "error" ->
          ServerFrames.error(
              ErrorCode.valueOf(text(frame, "code").toUpperCase(Locale.ROOT)),
              frame.has("reason")
                  ? ErrorReason.valueOf(text(frame, "reason").toUpperCase(Locale.ROOT))
                  : null,
              text(frame, "message"),
              new ErrorSubject(
                  frame.path("client_id").textValue(),
                  frame.path("room_id").textValue(),
                  frame.path("name").textValue(),
                  frame.path("call_id").textValue(),
                  frame.path("to").textValue()),
              frame.has("retry_after_ms") ? millis(frame, "retry_after_ms") : null);
      case "message" -> ServerFrames.message(message(frame));
      case "sync" -> {
        boolean hasMore = frame.get("has_more").booleanValue();
        yield ServerFrames.sync(room(frame), messages(frame), hasMore, number(frame, "rev"));
      }
      case "changes" ->
          ServerFrames.changes(
              room(frame),
              number(frame, "after_rev"),
              number(frame, "rev"),
              messages(frame),
              frame.has("has_more"));
      case "read" -> ServerFrames.read(room(frame), user(frame), frame.get("seq").longValue());
      case "unread" ->
          ServerFrames.unread(room(frame), number(frame, "read_seq"), number(frame, "unread"));
      case "typing" ->
          ServerFrames.typing(room(frame), user(frame), frame.get("is_typing").booleanValue());
      case "presence" ->
          ServerFrames.presence(
              user(frame), text(frame, "status").equals("online"), lastSeen(frame));
      case "state" ->
          ServerFrames.state(text(frame, "changed"), frame.has("room_id") ? room(frame) : null);
      case "head" -> head(frame);
      case "ephemeral" -> ephemeral(frame).encode();
      case "sidebar" -> ServerFrames.sidebar(number(frame, "rev"));
      case "mention" ->
          ServerFrames.mention(
              room(frame),
              number(frame, "seq"),
              user(frame),
              frame.has("thread_seq") ? number(frame, "thread_seq") : null,
              MentionStatus.valueOf(text(frame, "status").toUpperCase(Locale.ROOT)));
      case "call" -> CallFrames.call(call(frame), frame.has("ring"));
      case "signal" ->
          CallFrames.signal(
              frame.get("call_id").asLong(),
              text(frame, "from"),
              new RawJson(frame.get("data").toString().getBytes(StandardCharsets.UTF_8)));
      case "people" -> ServerFrames.people(people(frame));
      case "room" -> roomChange(frame);
      case "event" -> event(frame);
      case "reconnect" -> ServerFrames.reconnect(millis(frame, "after_ms"));
      case "pong" -> ServerFrames.pong(time(frame));
      default -> throw new AssertionError("the server has no such frame: " + frame);
    };
  }

  private static byte[] head(JsonNode frame) {
    RoomId room = new RoomId(frame.get("room_id").asLong());
    RoomHead head = new RoomHead(frame.get("last_seq").asLong(), frame.get("last_rev").asLong());
    List<ReadMarker> markers = new ArrayList<>();
    for (JsonNode marker : frame.get("read_markers")) {
      markers.add(
          new ReadMarker(
              room, new UserId(marker.get("user_id").asLong()), marker.get("seq").asLong()));
    }
    return ServerFrames.head(
        room,
        new HeadVersion(head, frame.get("expired_seq").asLong(), frame.get("state_rev").asLong()),
        markers);
  }

  private static EphemeralFrame ephemeral(JsonNode frame) throws JsonProcessingException {
    return new EphemeralFrame(
        room(frame),
        text(frame, "ephemeral_id"),
        user(frame),
        text(frame, "content"),
        time(frame),
        frame.has("thread_seq") ? number(frame, "thread_seq") : null,
        frame.has("buttons")
            ? List.of(WireJson.read(frame.get("buttons"), Button[].class))
            : List.of(),
        frame.path("button_token").textValue(),
        frame.has("blocks") ? frame.get("blocks").toString() : null);
  }

  private static Call call(JsonNode frame) throws JsonProcessingException {
    return new Call(
        frame.get("call_id").asLong(),
        room(frame),
        1,
        Call.State.valueOf(text(frame, "state").toUpperCase(Locale.ROOT)),
        List.of(WireJson.read(frame.get("participants"), Call.Participant[].class)),
        Set.of(),
        frame.path("declined_by").valueStream().map(id -> new UserId(id.asLong())).toList(),
        frame.path("meeting_url").textValue());
  }

  private static List<Message> messages(JsonNode frame) throws JsonProcessingException {
    List<Message> messages = new ArrayList<>();
    for (JsonNode message : frame.get("messages")) {
      messages.add(message(message));
    }
    return messages;
  }

  private static Message message(JsonNode json) throws JsonProcessingException {
    ObjectNode plain = json.deepCopy();
    plain.putArray("files");
    if (!plain.has("buttons")) {
      plain.putArray("buttons");
    }
    Message message = WireJson.read(plain, Message.class);
    List<Mention> mentions = json.has("mentions") ? message.mentions() : List.of();
    return message
        .with(WireJson.read(json, Placement.class), mentions)
        .with(files(json))
        .with(extras(json))
        .with(json.has("rev") ? WireJson.read(revision(json), Revision.class) : Revision.NONE);
  }

  private static MessageExtras extras(JsonNode message) throws JsonProcessingException {
    List<GroupMention> mentions = new ArrayList<>();
    for (JsonNode mention : message.path("group_mentions")) {
      long group = mention.path("group_id").asLong(GroupMention.HERE);
      mentions.add(new GroupMention(mention.get("from").asInt(), mention.get("to").asInt(), group));
    }
    ObjectNode json = message.deepCopy();
    json.withArrayProperty("links");
    if (json.get("call") instanceof ObjectNode call) {
      call.set("duration_seconds", call.remove("duration_s"));
    }
    if (json.get("request") instanceof ObjectNode request) {
      request.set("requester", request.remove("requester_id"));
    }
    if (json.get("note") instanceof ObjectNode note) {
      note.set("editor", note.remove("editor_id"));
    }
    json.remove(List.of("group_mentions", "forwarded", "blocks", "data"));
    MessageExtras extras = WireJson.read(json, MessageExtras.class).withGroupMentions(mentions);
    if (message.has("blocks")) {
      extras = extras.withBlocks(message.get("blocks").toString());
    }
    if (message.has("data")) {
      extras = extras.withData(message.get("data").toString());
    }
    if (message.has("streaming")) {
      extras = extras.withStream(new MessageExtras.StreamState.Open());
    } else if (message.has("interrupted")) {
      extras = extras.withStream(new MessageExtras.StreamState.Ended(number(message, "rev"), true));
    }
    return message.get("forwarded") instanceof ObjectNode forwarded
        ? extras.withForwarded(
            WireJson.read(forwarded.deepCopy().without("files"), MessageExtras.Forwarded.class)
                .withFiles(files(forwarded)))
        : extras;
  }

  private static List<Attachment> files(JsonNode message) {
    List<Attachment> files = new ArrayList<>();
    for (JsonNode file : message.path("files")) {
      List<Integer> previews = new ArrayList<>();
      file.path("preview").forEach(width -> previews.add(width.intValue()));
      files.add(
          new Attachment(
              FileId.parse(text(file, "file_id")).orElseThrow(),
              text(file, "name"),
              text(file, "content_type"),
              number(file, "size"),
              new Dimensions((int) number(file, "width"), (int) number(file, "height")),
              number(file, "duration_ms"),
              previews));
    }
    return files;
  }

  /** A message omits empty lists. */
  private static JsonNode revision(JsonNode message) {
    ObjectNode revision = message.deepCopy();
    if (!revision.has("reactions")) {
      revision.putArray("reactions");
    }
    return revision;
  }

  private static long number(JsonNode frame, String name) {
    return frame.required(name).longValue();
  }

  private static Welcome welcome(JsonNode frame) throws JsonProcessingException {
    List<WelcomeRoom> rooms = new ArrayList<>();
    for (JsonNode room : frame.get("rooms")) {
      RoomHead head = new RoomHead(number(room, "last_seq"), number(room, "last_rev"));
      rooms.add(new WelcomeRoom(room(room), head, number(room, "read_seq")));
    }
    return new Welcome(
        user(frame),
        new DeviceId(text(frame, "device_id")),
        text(frame, "session_id"),
        text(frame, "server_id"),
        millis(frame, "heartbeat_ms"),
        rooms,
        frame.has("more_rooms"),
        frame.has("features") ? List.of(ProtocolFeature.STATE) : List.of());
  }

  private static List<UserProfile> people(JsonNode frame) {
    List<UserProfile> people = new ArrayList<>();
    for (JsonNode one : frame.get("users")) {
      User user =
          new User(
              user(one), text(one, "username"), text(one, "display_name"), false, Instant.EPOCH);
      people.add(new UserProfile(user, profile(one)));
    }
    return people;
  }

  private static Profile profile(JsonNode user) {
    JsonNode status = user.path("status");
    JsonNode hours = user.path("working_hours");
    return new Profile(
        user.path("reading").textValue(),
        status.isMissingNode()
            ? null
            : new Status(
                text(status, "emoji"), text(status, "text"), Instant.parse(text(status, "until"))),
        hours.isMissingNode()
            ? null
            : new WorkingHours(
                EnumSet.range(DayOfWeek.MONDAY, DayOfWeek.FRIDAY),
                LocalTime.parse(text(hours, "from")),
                LocalTime.parse(text(hours, "to")),
                ZoneId.of(text(hours, "time_zone"))),
        user.has("picture_url") ? text(user, "picture_url").replaceFirst(".*/", "") : null,
        ProfileDetails.EMPTY.edit(ProfileDetails.collect(field -> user.path(field.key()).asText())),
        user.has("bot"),
        user.has("deactivated"),
        user.has("guest"));
  }

  private static byte[] event(JsonNode frame) {
    if (!frame.has("timestamp")) {
      return LiveEventFrames.watchers(room(frame), frame.get("data").intValue()).frame();
    }
    byte[] event =
        LiveEventFrames.event(
                room(frame),
                text(frame, "name"),
                frame.get("data").toString().getBytes(StandardCharsets.UTF_8),
                RetainMode.parse(frame.path("keep").asText()).orElse(RetainMode.NO),
                UserId.parse(frame.path("user_id").asText()).orElse(null),
                frame.path("from").textValue(),
                time(frame))
            .frame();
    return frame.has("missed")
        ? LiveEventFrames.withMissed(event, frame.get("missed").intValue())
        : event;
  }

  private static byte[] roomChange(JsonNode frame) throws JsonProcessingException {
    if (frame.has("role")) {
      Role role = Role.valueOf(text(frame, "role").toUpperCase(Locale.ROOT));
      return ServerFrames.roleChanged(room(frame), user(frame), role);
    }
    return switch (text(frame, "change")) {
      case "added" -> ServerFrames.roomAdded(roomData(frame));
      case "updated" ->
          ServerFrames.roomUpdated(
              roomData(frame), frame.has("data") ? frame.get("data").toString() : null);
      case "removed" -> ServerFrames.roomRemoved(room(frame));
      case "deleted" -> ServerFrames.roomDeleted(room(frame));
      default -> throw new AssertionError("the server knows no such change: " + frame);
    };
  }

  private static Room roomData(JsonNode frame) throws JsonProcessingException {
    ObjectNode room = frame.deepCopy();
    room.set("type", frame.get("room_type")); // The name of the record component.
    room.put("slow_mode_seconds", frame.path("slow_mode_s").asInt());
    room.put("topic", frame.path("topic").asText());
    room.put("posts_from", frame.path("posts_from").asText("members"));
    room.put("created_at", "2026-05-01T12:00:00.123Z");
    return WireJson.read(room, Room.class);
  }

  private static RoomId room(JsonNode frame) {
    return RoomId.parse(text(frame, "room_id")).orElseThrow();
  }

  private static UserId user(JsonNode frame) {
    return UserId.parse(text(frame, "user_id")).orElseThrow();
  }

  private static String text(JsonNode frame, String name) {
    return frame.required(name).textValue();
  }

  private static Duration millis(JsonNode frame, String name) {
    return Duration.ofMillis(frame.required(name).longValue());
  }

  private static Instant time(JsonNode frame) {
    return Instant.parse(text(frame, "timestamp"));
  }

  private static @Nullable Instant lastSeen(JsonNode frame) {
    return frame.get("last_seen").isNull() ? null : Instant.parse(text(frame, "last_seen"));
  }

  private static EpochChange epoch(JsonNode frame) {
    Map<RoomId, RoomHead> surviving = new LinkedHashMap<>();
    for (JsonNode room : frame.path("surviving_rooms")) {
      surviving.put(room(room), new RoomHead(number(room, "last_seq"), number(room, "last_rev")));
    }
    return new EpochChange(
        Long.parseLong(text(frame, "epoch")), frame.has("epoch_lost"), surviving);
  }
}
