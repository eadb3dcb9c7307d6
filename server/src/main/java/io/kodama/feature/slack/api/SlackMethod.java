package io.kodama.feature.slack.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.audit.Exemption;
import io.kodama.core.store.Right;
import io.kodama.feature.integrations.bots.BotGrant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A method of the Web API.
 *
 * @param name such as {@code chat.postMessage}
 */
public record SlackMethod(String name, Handler handler, @Nullable AuditDeclaration audit) {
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
    return new SlackMethod(name, handler, null);
  }

  public static SlackMethod of(String name, Right right, Handler handler) {
    return new SlackMethod(
        name,
        request -> {
          request.requireRight(right);
          return handler.handle(request);
        },
        right == Right.READ ? Exemption.READ_ONLY : null);
  }

  public static SlackMethod of(String name, BotGrant grant, Handler handler) {
    return of(
        name,
        request -> {
          request.requireGrant(grant);
          return handler.handle(request);
        });
  }

  /** A method that reads no messages, and so accepts a narrower right in place of {@code read}. */
  public static SlackMethod listing(String name, BotGrant grant, Handler handler) {
    return of(
            name,
            request -> {
              if (!request.bot().grants().contains(grant)) {
                request.requireRight(Right.READ);
              }
              return handler.handle(request);
            })
        .notAudited(Exemption.READ_ONLY);
  }

  /**
   * Returns a copy that declares its audit actions. Only a method with the read right needs no
   * declaration.
   */
  public SlackMethod audited(Action... actions) {
    return new SlackMethod(name, handler, AuditDeclaration.of(actions));
  }

  /** Returns a copy that declares why the handler writes nothing to the audit log. */
  public SlackMethod notAudited(Exemption reason) {
    return new SlackMethod(name, handler, reason);
  }

  /** Runs the handler in the method's {@link AuditScope}. */
  public ObjectNode handle(SlackRequest request) {
    return new AuditScope(name, Objects.requireNonNull(audit), request::actor)
        .call(() -> handler.handle(request));
  }
}
