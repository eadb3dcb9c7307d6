package io.kodama.client.http;

import io.kodama.client.frame.Button;
import io.kodama.client.frame.NewPost;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The API for bot messages, commands and buttons. An invalid or missing response from a bot causes
 * a {@link ProblemException} with the code {@code bot_failed}. Threading and exceptions are as in
 * {@link KodamaApi}.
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

  /** Returns the commands of the bots that are members of a room. */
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

  private static String roomPath(String roomId) {
    return "/rooms/" + QueryBuilder.encode(roomId);
  }

  private record CommandsResponse(List<Command> commands) {}

  private record BotResponse(@Nullable String text) {}
}
