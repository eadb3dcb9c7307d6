package io.kodama.core.store;

import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an operation, as the audit log records it.
 *
 * @param userId null if no user is signed in
 * @param application the name of the API key or the command; null if neither is used
 * @param address the client's address; empty for this machine
 * @param credential the credential that the caller authenticated with; it is not written to the
 *     audit log
 */
public record Actor(
    @Nullable UserId userId, @Nullable String application, String address, Credential credential) {

  /** The operator, who runs commands on the server. */
  public static final Actor OPERATOR = new Actor(null, "kodama", "");

  /** A caller without a credential that could be revoked. */
  public Actor(@Nullable UserId userId, @Nullable String application, String address) {
    this(userId, application, address, Credential.NONE);
  }
}
