package io.kodama.core.feature;

import io.kodama.core.audit.AuditAction;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.runtime.StartupException;
import java.util.List;

/**
 * The entry class of a feature. {@code app.Features} lists all of them.
 *
 * <p>A constructor only stores its arguments: {@link CoreServices} and the features that this one
 * depends on. The thread that starts the server then calls {@link #start} and {@link
 * #registerRoutes}. Register everything that must be closed with {@link CoreServices#lifecycle}.
 */
public interface Feature {

  /**
   * Called once in every process, before the port opens. Starts the background jobs of the
   * process's roles.
   */
  default void start() throws StartupException {}

  /** Called once in a process with the API role, after {@link #start}. */
  default void registerRoutes(ApiContext api) throws StartupException {}

  /** Returns the audit actions that this feature declares, by which the log can be filtered. */
  default List<AuditAction> auditActions() {
    return List.of();
  }

  /**
   * Adds what this feature stores about a user to the user's data export. Never add a credential.
   * Called on a request thread.
   */
  default void exportUserData(UserId user, UserDataExport export) {}

  /**
   * Returns whether this feature takes a user's username and email address from a directory.
   * Blocks.
   */
  default boolean managesAccount(UserId user) {
    return false;
  }

  /**
   * Returns the statements that delete what this feature stores about a user. Each has the
   * parameter {@code :user_id}. They run in the transaction that deletes the user, before the
   * account is anonymized, and again a minute later.
   */
  default List<Sql> userErasureStatements() {
    return List.of();
  }

  /**
   * Returns the statements that delete this feature's expired rows. They have no parameters. {@link
   * DataExpiry} repeats them until they change nothing, so a statement on a large table can have a
   * limit.
   */
  default List<Sql> expiryStatements() {
    return List.of();
  }
}
