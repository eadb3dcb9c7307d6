package io.kodama.feature.mcp;

import io.kodama.core.store.FeatureCredentials;
import io.kodama.platform.db.Sql;

/** Revokes MCP tokens and OAuth grants when all credentials of a user are revoked. */
public record McpCredentials() implements FeatureCredentials {

  @Override
  public Sql revocationStatement() {
    return Sql.of("revoke_all");
  }
}
