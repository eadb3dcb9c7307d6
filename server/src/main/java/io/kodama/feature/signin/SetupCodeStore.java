package io.kodama.feature.signin;

import io.kodama.core.auth.Secrets;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.db.InstallationValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The codes that allow creating the first administrator. Each API server issues one when it starts,
 * and all servers accept all codes until an administrator exists. Only hashes are stored.
 */
public record SetupCodeStore(ChatDatabase database) {

  private static final String PREFIX = "setup-code.";

  /** Returns a new code, or empty if the server is already set up. */
  public Optional<String> issue() {
    return database.transact(
        "issue a setup code",
        connection -> {
          if (!RegistrationStore.hasNoAdmin(connection)) {
            deleteAll(connection);
            return Optional.<String>empty();
          }
          String code = new Secrets().newCode();
          InstallationValues.add(connection, keyOf(code));
          return Optional.of(code);
        });
  }

  boolean contains(String code) {
    return database.installation().find(keyOf(code)).isPresent();
  }

  static void deleteAll(Connection connection) throws SQLException {
    InstallationValues.deleteAll(connection, PREFIX);
  }

  private static String keyOf(String code) {
    return PREFIX + Secrets.hash(code).value();
  }
}
