package io.kodama.feature.notifications.store;

import io.kodama.core.store.FeatureCredentials;
import io.kodama.platform.db.Sql;

/** Deletes push subscriptions when all credentials of a user are revoked. */
public record PushSubscriptionCredentials() implements FeatureCredentials {

  @Override
  public Sql revocationStatement() {
    return Sql.of("revoke_all");
  }
}
