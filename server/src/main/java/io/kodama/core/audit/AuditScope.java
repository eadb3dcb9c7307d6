package io.kodama.core.audit;

import io.kodama.core.store.Actor;
import io.kodama.model.UserId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request or command that the current thread executes. Each entry names it, and stores that
 * many entry points share take the actor from it.
 *
 * @param operation for example {@code POST /rooms}, {@code conversations.invite} or {@code kodama
 *     export}
 */
public record AuditScope(String operation, AuditDeclaration declaration, Supplier<Actor> actor) {

  private static final ScopedValue<AuditScope> CURRENT = ScopedValue.newInstance();

  public <T> T call(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }

  /** Returns the caller of the current operation. Background work is attributed to the operator. */
  public static Actor currentActor() {
    return CURRENT.isBound() ? CURRENT.get().actor().get() : Actor.OPERATOR;
  }

  /**
   * Like {@link #currentActor}, but a request without a credential, such as a sign-in, is
   * attributed to the user.
   */
  public static Actor currentActorOr(UserId user) {
    Actor actor = currentActor();
    return actor.userId() == null && actor.application() == null
        ? new Actor(user, null, actor.address())
        : actor;
  }

  static @Nullable String currentOperation() {
    return CURRENT.isBound() ? CURRENT.get().operation() : null;
  }

  static boolean declares(AuditAction action) {
    return !CURRENT.isBound() || CURRENT.get().declaration().actions().contains(action);
  }
}
