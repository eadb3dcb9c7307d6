package io.kodama.client.frame;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts parsed fields to frames. */
final class FrameReader {

  private FrameReader() {}

  /** Returns the frame in its release 1 form, without message changes. */
  static ServerFrame toFrame(FrameFields in) {
    String type = in.text("type");
    return switch (type) {
      case "message" -> new ServerFrame.Live(message(in));
      case "ack" -> new ServerFrame.Ack(in.text("client_id"), in.instantOrNull("timestamp"));
      case "sync" ->
          new ServerFrame.SyncPage(
              in.text("room_id"),
              in.objects("messages").stream().map(FrameReader::message).toList(),
              in.flag("has_more"));
      case "welcome" -> welcome(in);
      case "read" -> new ServerFrame.Read(in.text("room_id"), in.text("user_id"), in.number("seq"));
      case "typing" ->
          new ServerFrame.Typing(in.text("room_id"), in.text("user_id"), in.flag("is_typing"));
      case "presence" ->
          new ServerFrame.Presence(
              in.text("user_id"), in.text("status"), in.instantOrNull("last_seen"));
      case "room" -> room(in);
      case "reconnect" -> new ServerFrame.Reconnect(in.number("after_ms"));
      case "pong" -> new ServerFrame.Pong(in.instantOrNull("timestamp"));
      case "error" -> error(in);
      default -> new ServerFrame.Unknown(type);
    };
  }

  /** Passes the frame to the handler, with the full state of each message. */
  static void dispatch(FrameFields in, FrameHandler handler) {
    switch (in.text("type")) {
      case "message" -> handler.onPost(post(in));
      case "sync" -> handler.onPage(in.text("room_id"), page(in));
      case "changes" -> handler.onChanges(changes(in));
      case "welcome" -> {
        if (in.textOrNull("epoch") != null) {
          handler.onEpoch(epoch(in));
        }
        handler.onWelcome(welcome(in), revs(in.objects("rooms")), in.texts("features"));
      }
      case "epoch" -> handler.onEpoch(epoch(in));
      case "room" -> handler.onRoom(room(in), in.numberOrNull("last_rev"));
      case "unread" ->
          handler.onUnread(
              new MarkedUnread(in.text("room_id"), in.number("read_seq"), in.number("unread")));
      case "head" -> handler.onHead(head(in));
      case "sidebar" -> handler.onSidebar(in.number("rev"));
      case "ephemeral" -> handler.onEphemeral(ephemeral(in), in.blocks());
      case "event" -> handler.onEvent(event(in));
      case "call" -> {
        RoomCall call = call(in);
        List<String> declined = in.texts("declined_by");
        handler.onCall(call);
        if (!declined.isEmpty()) {
          handler.onCallDeclined(call, declined);
        }
      }
      case "signal" ->
          handler.onSignal(
              new CallSignal(in.text("call_id"), in.text("from"), in.textOr("data", "null")));
      case "error" -> dispatchError(in, handler);
      default -> handler.onOther(toFrame(in));
    }
  }

  private static void dispatchError(FrameFields in, FrameHandler handler) {
    String callId = in.textOrNull("call_id");
    String reason = in.textOrNull("reason");
    if (callId != null) {
      handler.onSignalRefused(callId, in.textOrNull("to"), error(in));
    } else if (reason != null) {
      handler.onRefused(error(in), reason);
    } else {
      handler.onOther(error(in));
    }
  }

  private static Head head(FrameFields in) {
    return new Head(
        in.text("room_id"),
        in.number("last_seq"),
        in.number("last_rev"),
        in.number("expired_seq"),
        in.text("state_rev"),
        in.objects("read_markers").stream()
            .map(marker -> new Head.ReadMarker(marker.text("user_id"), marker.number("seq")))
            .toList());
  }

  private static EphemeralMessage ephemeral(FrameFields in) {
    return new EphemeralMessage(
        in.text("room_id"),
        in.text("ephemeral_id"),
        in.text("user_id"),
        in.text("content"),
        in.instant("timestamp"),
        in.numberOrNull("thread_seq"),
        in.objects("buttons").stream().map(FrameReader::button).toList(),
        in.textOrNull("button_token"));
  }

  private static RoomCall call(FrameFields in) {
    return new RoomCall(
        in.text("room_id"),
        in.text("call_id"),
        in.text("state"),
        in.objects("participants").stream().map(FrameReader::participant).toList(),
        in.flag("ring"),
        in.textOrNull("meeting_url"));
  }

  private static CallParticipant participant(FrameFields in) {
    return new CallParticipant(in.text("session_id"), in.text("user_id"));
  }

  private static LiveEvent event(FrameFields in) {
    String keep = in.textOrNull("keep");
    return new LiveEvent(
        in.text("room_id"),
        in.text("name"),
        in.textOr("data", "null"),
        keep == null ? null : Keep.fromWire(keep),
        in.textOrNull("user_id"),
        in.textOrNull("from"),
        in.instantOrNull("timestamp"),
        in.numberOr("missed", 0));
  }

  private static ServerFrame.RoomChange room(FrameFields in) {
    return new ServerFrame.RoomChange(
        in.text("room_id"),
        in.text("change"),
        in.numberOrNull("last_seq"),
        in.textOrNull("name"),
        in.textOrNull("user_id"),
        in.textOrNull("role"));
  }

  private static Epoch epoch(FrameFields in) {
    return new Epoch(
        in.text("epoch"),
        in.flag("epoch_lost"),
        in.objects("surviving_rooms").stream()
            .map(
                room ->
                    new Epoch.SurvivingRoom(
                        room.text("room_id"), room.number("last_seq"), room.number("last_rev")))
            .toList());
  }

  private static ServerFrame.Welcome welcome(FrameFields in) {
    return new ServerFrame.Welcome(
        in.text("user_id"),
        in.text("device_id"),
        in.text("session_id"),
        in.text("server_id"),
        in.number("heartbeat_ms"),
        (int) in.number("max_content"),
        in.objects("rooms").stream()
            .map(
                room ->
                    new ServerFrame.RoomPosition(
                        room.text("room_id"),
                        room.number("last_seq"),
                        room.numberOr("read_seq", 0)))
            .toList(),
        in.flag("more_rooms"));
  }

  private static Map<String, Long> revs(List<FrameFields> rooms) {
    Map<String, Long> revs = new HashMap<>();
    for (FrameFields room : rooms) {
      Long rev = room.numberOrNull("last_rev");
      if (rev != null) {
        revs.put(room.text("room_id"), rev);
      }
    }
    return revs;
  }

  private static ServerFrame.Refusal error(FrameFields in) {
    String word = in.text("code");
    return new ServerFrame.Refusal(
        ErrorCode.of(word),
        word,
        in.textOr("message", ""),
        in.textOrNull("client_id"),
        in.textOrNull("room_id"),
        in.textOrNull("name"),
        in.numberOrNull("retry_after_ms"));
  }

  private static PostPage page(FrameFields in) {
    return new PostPage(
        posts(in),
        in.numberOr("rev", 0),
        in.flag("has_more"),
        in.flag("has_before"),
        in.flag("has_after"));
  }

  private static Changes changes(FrameFields in) {
    return new Changes(
        in.text("room_id"),
        in.number("after_rev"),
        in.number("rev"),
        posts(in),
        in.flag("has_more"));
  }

  private static List<Post> posts(FrameFields in) {
    return in.objects("messages").stream().map(FrameReader::post).toList();
  }

  private static Message message(FrameFields in) {
    return new Message(
        in.text("room_id"),
        in.number("seq"),
        in.text("message_id"),
        in.text("user_id"),
        in.text("client_id"),
        in.text("content"),
        in.textOr("message_type", "text"),
        in.instant("timestamp"));
  }

  static Post post(FrameFields in) {
    FrameFields replies = in.objectOrNull("replies");
    FrameFields request = in.objectOrNull("request");
    FrameFields note = in.objectOrNull("note");
    return Post.of(message(in))
        .rev(in.numberOr("rev", 0))
        .editedAt(in.instantOrNull("edited_at"))
        .pinnedAt(in.instantOrNull("pinned_at"))
        .reactions(in.objects("reactions").stream().map(FrameReader::reaction).toList())
        .quoteSeq(in.numberOrNull("quote_seq"))
        .threadSeq(in.numberOrNull("thread_seq"))
        .inRoom(in.flag("in_room"))
        .quiet(in.flag("quiet"))
        .replies(replies == null ? null : replies(replies))
        .mentions(in.objects("mentions").stream().map(FrameReader::mention).toList())
        .groupMentions(
            in.objects("group_mentions").stream().map(FrameReader::groupMention).toList())
        .files(in.objects("files").stream().map(FrameReader::file).toList())
        .buttons(in.objects("buttons").stream().map(FrameReader::button).toList())
        .poll(poll(in.objectOrNull("poll")))
        .confirmations(confirmations(in.objectOrNull("confirmations")))
        .request(request == null ? null : AssignedRequest.read(request))
        .note(note == null ? null : new Note(note.textOrNull("editor_id")))
        .forwarded(forwarded(in.objectOrNull("forwarded")))
        .links(in.objects("links").stream().map(FrameReader::link).toList())
        .call(callSummary(in.objectOrNull("call")))
        .streaming(in.flag("streaming"))
        .interrupted(in.flag("interrupted"))
        .blocks(in.blocks())
        .build();
  }

  private static @Nullable Poll poll(@Nullable FrameFields in) {
    return in == null
        ? null
        : new Poll(
            in.objects("options").stream().map(FrameReader::pollOption).toList(),
            in.flag("multiple"),
            in.flag("anonymous"),
            in.flag("closed"));
  }

  private static Poll.Option pollOption(FrameFields in) {
    return new Poll.Option(
        in.text("text"), (int) in.number("count"), in.texts("user_ids"), in.flagOrNull("mine"));
  }

  private static @Nullable Confirmations confirmations(@Nullable FrameFields in) {
    return in == null ? null : new Confirmations((int) in.number("count"), in.flagOrNull("mine"));
  }

  private static @Nullable Forwarded forwarded(@Nullable FrameFields in) {
    return in == null
        ? null
        : new Forwarded(
            in.instant("timestamp"),
            in.text("content"),
            in.objects("files").stream().map(FrameReader::file).toList(),
            in.textOrNull("user_id"),
            in.textOrNull("room_id"),
            in.numberOrNull("seq"));
  }

  private static @Nullable CallSummary callSummary(@Nullable FrameFields in) {
    return in == null
        ? null
        : new CallSummary(in.number("duration_s"), in.texts("user_ids"), in.flag("missed"));
  }

  private static LinkPreview link(FrameFields in) {
    return new LinkPreview(
        in.text("url"),
        in.textOrNull("title"),
        in.textOrNull("description"),
        in.textOrNull("site"),
        in.textOrNull("image_url"));
  }

  private static Button button(FrameFields in) {
    return new Button(in.text("id"), in.text("label"), in.textOrNull("style"));
  }

  private static Reaction reaction(FrameFields in) {
    return new Reaction(
        in.text("reaction"), (int) in.number("count"), in.texts("user_ids"), in.flagOrNull("mine"));
  }

  private static Replies replies(FrameFields in) {
    return new Replies(
        (int) in.number("count"),
        in.number("last_seq"),
        in.instant("last_at"),
        in.texts("user_ids"));
  }

  private static Attachment file(FrameFields in) {
    return new Attachment(
        in.text("file_id"),
        in.textOr("name", ""),
        in.textOr("content_type", ""),
        in.numberOr("size", 0),
        intOrNull(in, "width"),
        intOrNull(in, "height"),
        in.numberOrNull("duration_ms"),
        in.numbers("preview"));
  }

  private static @Nullable Integer intOrNull(FrameFields in, String name) {
    Long number = in.numberOrNull(name);
    return number == null ? null : number.intValue();
  }

  private static GroupMention groupMention(FrameFields in) {
    return new GroupMention(
        (int) in.number("from"), (int) in.number("to"), in.textOrNull("group_id"), in.flag("here"));
  }

  private static Mention mention(FrameFields in) {
    return new Mention((int) in.number("from"), (int) in.number("to"), in.textOrNull("user_id"));
  }
}
