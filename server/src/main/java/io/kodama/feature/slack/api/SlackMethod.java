package io.kodama.feature.slack.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.store.Right;
import io.kodama.feature.integrations.bots.BotGrant;

/**
 * A method of the Web API.
 *
 * @param name such as {@code chat.postMessage}
 */
public record SlackMethod(String name, Handler handler) {
  /** Runs on a request thread and may block. */
  @FunctionalInterface
  public interface Handler {
    /**
     * Returns the response, which starts as {@link SlackJson#ok}.
     *
     * @throws SlackException if the request is rejected
     */
    ObjectNode handle(SlackRequest request);
  }

  /** A method that any bot may call. */
  public static SlackMethod of(String name, Handler handler) {
    return new SlackMethod(name, handler);
  }

  public static SlackMethod of(String name, Right right, Handler handler) {
    return of(
        name,
        request -> {
          request.requireRight(right);
          return handler.handle(request);
        });
  }

  public static SlackMethod of(String name, BotGrant grant, Handler handler) {
    return of(
        name,
        request -> {
          request.requireGrant(grant);
          return handler.handle(request);
        });
  }
}
