package io.kodama.platform.config;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * The PostgreSQL connection.
 *
 * @param login reads the secret files, so call it once for each new connection
 * @param poolSize the maximum number of connections of this process
 * @param timeout how long a call may wait for a connection or a response
 * @param idleInTransactionTimeout PostgreSQL ends a session that is idle in a transaction for this
 *     long, which releases the room locks of a paused process
 */
public record DbConfig(
    Supplier<Login> login, int poolSize, Duration timeout, Duration idleInTransactionTimeout) {

  public static final Duration IDLE_IN_TRANSACTION_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The address and the credentials at one time.
   *
   * @param url a {@code jdbc:postgresql:} URL
   */
  public record Login(String url, String user, String password) {

    /** Omits passwords. */
    @Override
    public String toString() {
      return "Login[url=" + PasswordRedactor.redact(url) + ", user=" + user + "]";
    }
  }

  public DbConfig(Supplier<Login> login, int poolSize, Duration timeout) {
    this(login, poolSize, timeout, IDLE_IN_TRANSACTION_TIMEOUT);
  }

  /** Creates a configuration whose login never changes. */
  public DbConfig(String url, String user, String password, int poolSize, Duration timeout) {
    this(() -> new Login(url, user, password), poolSize, timeout);
  }

  public String url() {
    return login.get().url();
  }

  public String user() {
    return login.get().user();
  }

  public String password() {
    return login.get().password();
  }
}
