package io.kodama.feature.signin.oidc;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.store.Actor;
import io.kodama.core.user.VoteScope;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Link;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.NewIdentity;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the existing account of the person behind an identity or an address. Users cannot set their
 * own address without verifying it.
 */
public record AccountMatchStore(Database database) {

  private static final Sql FIND_ADDRESS_OWNER = Sql.of("find_address_owner");
  private static final Sql LOCK_ADDRESS_OWNER = Sql.of("lock_address_owner");
  private static final Sql LIST_CANDIDATES = Sql.of("list_link_candidates");
  private static final Sql FIND_HOLDER = Sql.of("find_identity_holder");
  private static final Sql LIST_PREPARED = Sql.of("list_prepared_users");

  /** Returns whether an active or deactivated account has the address. */
  public boolean hasAccount(@Nullable String email) {
    return email != null
        && database.query(FIND_ADDRESS_OWNER).set("email", email).set("any_state", true).exists();
  }

  public static boolean hasActiveAccount(Connection connection, @Nullable String email)
      throws SQLException {
    return email != null
        && FIND_ADDRESS_OWNER.on(connection).set("email", email).set("any_state", false).exists();
  }

  /**
   * Links an identity to the account with its verified address, if the provider's settings allow
   * it. Returns the identity's link.
   */
  public Optional<Link> linkByEmail(
      NewIdentity identity, OpenIdProviderConfig provider, Instant now) {
    return database.transact(
        "link an identity by address",
        connection -> {
          List<UserId> owner =
              LOCK_ADDRESS_OWNER
                  .on(connection)
                  .set("email", identity.email())
                  .set("issuer", identity.issuer())
                  .all(row -> new UserId(row.getLong(1)));
          for (LinkCandidate candidate : listCandidates(connection, owner)) {
            if (candidate.linksByEmail(provider)
                && ExternalIdentityStore.insert(connection, candidate.user(), identity, now)) {
              VoteScope.renew(connection, owner);
              new AuditLogWriter(connection, new Actor(null, provider.id(), ""), now)
                  .add(Action.IDENTITY_LINKED, candidate.user().toString(), provider.id());
            }
          }
          return ExternalIdentityStore.find(connection, identity.issuer(), identity.subject());
        });
  }

  public List<LinkCandidate> listCandidates(List<UserId> users) {
    return database.autocommit(
        "list link candidates", connection -> listCandidates(connection, users));
  }

  private static List<LinkCandidate> listCandidates(Connection connection, List<UserId> users)
      throws SQLException {
    return LIST_CANDIDATES
        .on(connection)
        .setLongs("user_ids", users, UserId::value)
        .all(
            row ->
                new LinkCandidate(
                    new UserId(row.getLong("user_id")),
                    row.getBoolean("is_admin"),
                    row.getBoolean("special_role"),
                    row.getBoolean("provisioned"),
                    row.getBoolean("unique_email"),
                    List.of((String[]) row.getArray("linked").getArray()),
                    List.of((String[]) row.getArray("pending").getArray())));
  }

  /**
   * Returns the username of another account that has a link or a pending link for a subject or an
   * address.
   */
  public Optional<String> findOtherHolder(
      UserId user, String provider, @Nullable String subject, @Nullable String email) {
    return database
        .query(FIND_HOLDER)
        .set("user_id", user)
        .set("provider", provider)
        .set("subject", subject)
        .set("email", email)
        .one(row -> row.getString(1));
  }

  /** Returns the users whose pending link a sign-in at one of the providers can complete. */
  public List<UserId> listPrepared(List<String> providers) {
    return database
        .query(LIST_PREPARED)
        .setTexts("providers", providers, id -> id)
        .all(row -> new UserId(row.getLong(1)));
  }
}
