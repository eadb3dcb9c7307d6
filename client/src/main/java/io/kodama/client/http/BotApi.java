package io.kodama.client.http;

import io.kodama.client.frame.Button;
import io.kodama.client.frame.NewPost;
import io.kodama.client.frame.Post;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The API for bot messages, commands, buttons and streamed answers. An invalid or missing response
 * from a bot causes a {@link ProblemException} with the code {@code bot_failed}. Threading and
 * exceptions are as in {@link KodamaApi}.
 *
 * <p>A private response that has buttons or blocks also arrives as an ephemeral message.
 */
public final class BotApi {

  private final HttpTransport transport;

  BotApi(HttpTransport transport) {
    this.transport = transport;
  }

  /** Sends a message with up to five buttons. For bots only. */
  public Accepted send(NewPost post, List<Button> buttons) {
    Map<String, Object> body = KodamaApi.body(post);
    body.put("buttons", List.copyOf(buttons));
    return transport.call("POST", roomPath(post.roomId()) + "/messages", body, Accepted.class);
  }

  /** Returns the commands that the user can run in a room. */
  public List<Command> commands(String roomId) {
    return transport
        .call("GET", roomPath(roomId) + "/commands", null, CommandsResponse.class)
        .commands();
  }

  /**
   * Runs a bot command.
   *
   * @param text the text after the command name
   * @return the bot's private response to the caller, or null if there is none
   */
  public @Nullable String run(String roomId, String name, String text) {
    Map<String, String> body = Map.of("name", name, "text", text);
    return transport.call("POST", roomPath(roomId) + "/commands", body, BotResponse.class).text();
  }

  /**
   * Presses a message button. Each press calls the bot again.
   *
   * @return the bot's private response to the caller, or null if there is none
   */
  public @Nullable String press(String roomId, long seq, String buttonId) {
    String button =
        roomPath(roomId) + "/messages/" + seq + "/buttons/" + QueryBuilder.encode(buttonId);
    return transport.call("POST", button, null, BotResponse.class).text();
  }

  /**
   * Sends a message to the open connections of one member, without storing it. For bots only.
   *
   * @return the ID of the ephemeral message
   */
  public String sendEphemeral(
      String roomId,
      String userId,
      String content,
      @Nullable Long threadSeq,
      List<Button> buttons) {
    Map<String, Object> body =
        KodamaApi.body(
            "user_id", userId, "content", content, "thread_seq", threadSeq, "buttons", buttons);
    return transport
        .call("POST", roomPath(roomId) + "/ephemeral-messages", body, EphemeralResponse.class)
        .ephemeralId();
  }

  /** Uses a control in the blocks of a message. The result is as for {@link #press}. */
  public @Nullable String act(String roomId, long seq, BlockAction action) {
    String path = roomPath(roomId) + "/messages/" + seq + "/actions";
    return transport.call("POST", path, action.toBody(), BotResponse.class).text();
  }

  /** Uses a control of an ephemeral message. The result is as for {@link #press}. */
  public @Nullable String actEphemeral(String roomId, String buttonToken, BlockAction action) {
    Map<String, Object> body = action.toBody();
    body.put("button_token", buttonToken);
    return transport
        .call("POST", roomPath(roomId) + "/ephemeral-messages/actions", body, BotResponse.class)
        .text();
  }

  /** Returns the shortcuts of all bots that the user may use. */
  public List<Shortcut> shortcuts() {
    return transport.call("GET", "/shortcuts", null, ShortcutsResponse.class).shortcuts();
  }

  /**
   * Runs a shortcut.
   *
   * @param seq the message to send to the bot, or null for a global shortcut, which needs no room
   * @param tabId identifies the client in which the bot may open a modal
   */
  public void runShortcut(
      String botId,
      String callbackId,
      @Nullable String roomId,
      @Nullable Long seq,
      @Nullable String tabId) {
    transport.call(
        "POST",
        "/bots/" + QueryBuilder.encode(botId) + "/shortcuts",
        KodamaApi.body("callback_id", callbackId, "room_id", roomId, "seq", seq, "tab_id", tabId));
  }

  /** Presses a button of an ephemeral message. The result is as for {@link #press}. */
  public @Nullable String pressEphemeral(String roomId, String buttonToken, String buttonId) {
    Map<String, String> body = Map.of("button_token", buttonToken, "button_id", buttonId);
    return transport
        .call("POST", roomPath(roomId) + "/ephemeral-messages/buttons", body, BotResponse.class)
        .text();
  }

  /**
   * Shows what the bot is doing, until its next message or for two minutes. For bots only.
   *
   * @param text follows the bot's name, as in "is thinking…"; empty to clear the status
   */
  public void setStatus(String roomId, String text, @Nullable Long threadSeq) {
    transport.call(
        "PUT",
        roomPath(roomId) + "/bot-status",
        KodamaApi.body("text", text, "thread_seq", threadSeq));
  }

  /**
   * Returns the titles, statuses and prompts that bots have given the newest threads of a room.
   *
   * @param threadSeq selects one thread and its prompts
   */
  public AgentThreads agentThreads(String roomId, @Nullable Long threadSeq) {
    String query = threadSeq == null ? "" : "?thread_seq=" + threadSeq;
    return transport.call(
        "GET", roomPath(roomId) + "/agent-threads" + query, null, AgentThreads.class);
  }

  /**
   * Posts the placeholder of a streamed answer. For bots only. {@code StreamWriter} is easier to
   * use.
   *
   * @param post supplies the room, the client ID, the thread, the quote and {@code quiet}
   */
  public Post startStream(NewPost post) {
    Map<String, Object> body = KodamaApi.body("client_id", post.clientId());
    body.putAll(post.options());
    return transport.call("POST", roomPath(post.roomId()) + "/streams", body, Post.class);
  }

  /**
   * Appends text to a stream. Idempotent.
   *
   * @param offset the {@link String#length} of the preceding text
   */
  public void appendStream(String roomId, long seq, int offset, String text) {
    transport.call(
        "POST", streamPath(roomId, seq) + "/append", Map.of("offset", offset, "text", text));
  }

  /**
   * Stores the final text of a stream. Idempotent.
   *
   * @param content the whole text, or null for the appended text
   */
  public Post finishStream(
      String roomId, long seq, @Nullable String content, List<Button> buttons) {
    Map<String, Object> body = KodamaApi.body("content", content, "buttons", buttons);
    return transport.call("POST", streamPath(roomId, seq) + "/finish", body, Post.class);
  }

  /** Returns the text of a stream so far. */
  public StreamState stream(String roomId, long seq) {
    return transport.call("GET", streamPath(roomId, seq), null, StreamState.class);
  }

  private static String streamPath(String roomId, long seq) {
    return roomPath(roomId) + "/streams/" + seq;
  }

  private static String roomPath(String roomId) {
    return "/rooms/" + QueryBuilder.encode(roomId);
  }

  private record CommandsResponse(List<Command> commands) {}

  private record ShortcutsResponse(List<Shortcut> shortcuts) {}

  private record BotResponse(@Nullable String text) {}

  private record EphemeralResponse(String ephemeralId) {}
}
