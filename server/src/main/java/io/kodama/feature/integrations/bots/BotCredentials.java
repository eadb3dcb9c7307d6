package io.kodama.feature.integrations.bots;

import io.kodama.core.store.FeatureCredentials;
import io.kodama.platform.db.Sql;

/** Revokes bot tokens when all credentials of a user are revoked. */
public record BotCredentials() implements FeatureCredentials {

  @Override
  public Sql revocationStatement() {
    return Sql.of("revoke_all");
  }
}
