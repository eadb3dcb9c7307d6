package io.kodama.core.store;

import io.kodama.platform.db.Sql;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Credentials that a feature stores, and that end when all credentials of a user are revoked. List
 * each implementation in {@code META-INF/services}: commands also revoke credentials, and they
 * create no features.
 */
public interface FeatureCredentials {

  /**
   * Returns the statement that revokes the credentials of {@code :user_ids}. It may use {@code
   * :now}, and runs in the revoking transaction, after the sessions were revoked.
   */
  Sql revocationStatement();

  /** Returns the statements of all features. */
  static List<Sql> revocationStatements() {
    List<Sql> statements =
        ServiceLoader.load(FeatureCredentials.class, FeatureCredentials.class.getClassLoader())
            .stream()
            .map(provider -> provider.get().revocationStatement())
            .toList();
    if (statements.isEmpty()) {
      throw new IllegalStateException("The build has no service file for FeatureCredentials");
    }
    return statements;
  }
}
