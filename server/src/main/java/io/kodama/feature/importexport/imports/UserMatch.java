package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A user of an export and the account that gets the user's messages and rooms.
 *
 * @param basis null for a new account
 * @param account null for a new account in a dry run
 * @param candidates the accounts that may be this user's. An import cannot run while there are any.
 */
public record UserMatch(
    SourceUser user,
    @Nullable Basis basis,
    @Nullable LocalAccount account,
    List<LocalAccount> candidates) {

  /** How an existing account was found. */
  public enum Basis {
    EARLIER_IMPORT,
    MAPPING,
    EMAIL;

    @JsonValue
    String wireName() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record View(
      String id,
      String name,
      String username,
      @Nullable String email,
      @Nullable Basis matchedBy,
      @Nullable LocalAccount account,
      List<LocalAccount> candidates) {}

  View toView() {
    return new View(
        user.id(),
        user.name(),
        user.username(),
        user.validEmail().orElse(null),
        basis,
        account == null || account.deleted() ? null : account,
        candidates);
  }

  boolean isUndecided() {
    return !candidates.isEmpty();
  }

  String question() {
    return ReportText.printable(
        "Is %s the account %s?".formatted(user.name(), String.join(" or ", candidateNames())));
  }

  boolean needsPassword() {
    return account != null && account.needsPassword();
  }

  List<String> candidateNames() {
    return candidates.stream().map(LocalAccount::username).toList();
  }
}
