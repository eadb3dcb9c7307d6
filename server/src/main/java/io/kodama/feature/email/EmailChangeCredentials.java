package io.kodama.feature.email;

import io.kodama.core.store.FeatureCredentials;
import io.kodama.platform.db.Sql;

/** Revokes the verification link when all credentials of a user are revoked. */
public record EmailChangeCredentials() implements FeatureCredentials {
  @Override
  public Sql revocationStatement() {
    return Sql.of("revoke_all");
  }
}
