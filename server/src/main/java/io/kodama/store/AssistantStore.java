package io.kodama.store;

import io.kodama.message.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What people let their assistants in with. Any thread; blocks. */
public interface AssistantStore {

  /** Most of a person. */
  int MOST = 20;

  /** Keeps a new one; false when its person has {@link #MOST}. */
  boolean add(Assistant assistant, TokenHash token, Actor by);

  List<Assistant> list(UserId user);

  /** Whose it is; nothing when they may not sign in any more. */
  Optional<Assistant> find(TokenHash token);

  /** Notes when it was used last. */
  void use(long id, Instant now);

  /** Ends one; false when the person has none like it. */
  boolean remove(long id, UserId user, Actor by, Instant now);

  /**
   * @param usedAt to the hour; null for never
   * @param issuer the administrators and API key behind the credential that created it
   * @param expiresAt null if it does not expire
   */
  record Assistant(
      long id,
      UserId userId,
      String name,
      Instant createdAt,
      @Nullable Instant usedAt,
      Credential issuer,
      @Nullable Instant expiresAt) {}
}
