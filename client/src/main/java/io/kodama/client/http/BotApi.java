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

  private final HttpCalls calls;

  BotApi(HttpCalls calls) {
    this.calls = calls;
  }

  /** Sends a message with up to five buttons. For bots only. */
  public Accepted send(NewPost post, List<Button> buttons) {
    Map<String, Object> body = KodamaApi.body(post);
    body.put("buttons", List.copyOf(buttons));
    return calls.call("POST", path(post.roomId()) + "/messages", body, Accepted.class);
  }

  /** Returns the commands of the bots that are members of a room. */
  public List<Command> commands(String roomId) {
    return calls.call("GET", path(roomId) + "/commands", null, Commands.class).commands();
  }

  /**
   * Runs a bot command.
   *
   * @param text the text after the command name
   * @return the bot's private response to the caller, or null if there is none
   */
  public @Nullable String run(String roomId, String name, String text) {
    Map<String, String> body = Map.of("name", name, "text", text);
    return calls.call("POST", path(roomId) + "/commands", body, Told.class).text();
  }

  /**
   * Presses a message button. Each press calls the bot again.
   *
   * @return the bot's private response to the caller, or null if there is none
   */
  public @Nullable String press(String roomId, long seq, String buttonId) {
    String button = path(roomId) + "/messages/" + seq + "/buttons/" + Query.encode(buttonId);
    return calls.call("POST", button, null, Told.class).text();
  }

  private static String path(String roomId) {
    return "/rooms/" + Query.encode(roomId);
  }

  private record Commands(List<Command> commands) {}

  private record Told(@Nullable String text) {}
}
