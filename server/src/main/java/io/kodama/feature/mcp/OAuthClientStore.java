package io.kodama.feature.mcp;

import io.kodama.core.store.TokenHash;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.db.Sql;
import java.net.URI;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Dynamically registered clients. Thread-safe; calls block.
 *
 * @param maxUnused the maximum number of clients without a grant
 */
record OAuthClientStore(ChatDatabase database, int maxUnused) {

  private static final Sql PRUNE = Sql.of("prune_oauth_clients");
  private static final Sql INSERT = Sql.of("insert_oauth_client");
  private static final Sql FIND = Sql.of("find_oauth_client");
  private static final Sql EXTEND = Sql.of("extend_oauth_client");

  /** Stores a client, and deletes the expired ones and those over the limit. */
  void add(OAuthClient client, Instant expiresAt, Instant now) {
    TokenHash secret = client.secret();
    database.write(PRUNE).set("now", now).set("kept", maxUnused - 1).update();
    database
        .write(INSERT)
        .set("client_id", client.id())
        .set("name", client.name())
        .setTexts("redirect_uris", client.redirectUris(), URI::toString)
        .set("secret_hash", secret == null ? null : secret.value())
        .set("expires_at", expiresAt)
        .update();
  }

  Optional<OAuthClient> find(String id, Instant now) {
    return database.query(FIND).set("client_id", id).set("now", now).one(row -> read(id, row));
  }

  private static OAuthClient read(String id, ResultSet row) throws SQLException {
    List<URI> uris = Stream.of((String[]) row.getArray(2).getArray()).map(URI::create).toList();
    String secret = row.getString(3);
    return new OAuthClient(
        id, row.getString(1), uris, secret == null ? null : new TokenHash(secret));
  }

  void extend(String id, Instant expiresAt) {
    database.write(EXTEND).set("client_id", id).set("expires_at", expiresAt).update();
  }
}
