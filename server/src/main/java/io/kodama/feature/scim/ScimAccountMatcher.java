package io.kodama.feature.scim;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.platform.db.Sql;
import io.kodama.platform.db.SqlValues;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the existing account of a user whom the provider creates. */
record ScimAccountMatcher(Connection connection, ScimSettings settings) {
  private static final Sql FIND_RETURNING_USER = Sql.of("find_returning_user");
  private static final Sql FIND_UNMANAGED_USERS = Sql.of("find_unmanaged_users");

  private record Candidate(long id, boolean isProtected) {}

  /** Returns the account that SCIM deleted for the same user, if it may be restored. */
  Optional<Long> findReturning(JsonNode resource, String userName) throws SQLException {
    return FIND_RETURNING_USER
        .on(connection)
        .set("external_id", resource.path("externalId").asText())
        .set("username_key", SqlValues.nameKey(userName))
        .set("restore", settings.restoreDeleted())
        .one(row -> row.getLong(1));
  }

  /**
   * Returns the local account to adopt.
   *
   * @throws ScimException if {@code scim.link-by} matches an account that cannot be linked, because
   *     two accounts cannot be merged later
   */
  Optional<Long> findLocal(JsonNode resource, String userName) throws SQLException {
    List<Candidate> owners = find(userName, null);
    if (owners.size() == 1) {
      return Optional.of(owners.getFirst().id());
    }
    List<Candidate> matches =
        switch (settings.linkBy()) {
          case NONE -> List.of();
          case EMAIL -> find(ScimUser.email(resource), null);
          case USERNAME -> find(null, SqlValues.nameKey(userName));
        };
    if (matches.size() > 1 || matches.stream().anyMatch(Candidate::isProtected)) {
      throw ScimException.uniqueness(
          "scim.link-by matches several accounts, an administrator, a user manager, a guest, or a username that its user has changed. Change that account in Kodama and try again.");
    }
    return matches.stream().map(Candidate::id).findFirst();
  }

  private List<Candidate> find(@Nullable String email, @Nullable String usernameKey)
      throws SQLException {
    return FIND_UNMANAGED_USERS
        .on(connection)
        .set("email", email)
        .set("username_key", usernameKey)
        .all(row -> new Candidate(row.getLong(1), row.getBoolean(2)));
  }
}
