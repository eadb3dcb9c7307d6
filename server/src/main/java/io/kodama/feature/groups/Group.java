package io.kodama.feature.groups;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.user.Usernames;
import io.kodama.model.CodePoints;
import io.kodama.model.RoomId;
import io.kodama.model.VisibleText;
import io.kodama.platform.db.SqlValues;
import java.text.Normalizer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A group of users.
 *
 * @param externalId the group's id at its source; null if it has none
 * @param rooms the rooms to which its members are added
 */
public record Group(
    long id,
    String handle,
    String name,
    GroupSource source,
    @Nullable String externalId,
    int membersCount,
    List<RoomId> rooms,
    Instant createdAt) {

  /** In code points. */
  public static final int MAX_NAME_LENGTH = 256;

  public static final String HANDLE_RULE =
      "handle must have 1 to 64 letters, digits or . _ -, start with a letter or digit,"
          + " and not be all or here";
  public static final String NAME_RULE =
      "name must have 1 to 256 characters, at least one of them visible, and no control characters";

  /** Returns the normalized name, or empty if it is invalid. */
  public static Optional<String> parseName(String text) {
    return Optional.of(VisibleText.normalizeName(text))
        .filter(name -> name.equals(cleanName(name)));
  }

  /** Returns the normalized handle, or empty if it is not a valid username or is reserved. */
  public static Optional<String> parseHandle(String text) {
    return AccountRules.newUsername(text).filter(handle -> !Usernames.isReserved(handle));
  }

  /** Converts any text to a valid name. A valid name is returned unchanged. */
  public static String cleanName(String text) {
    String name = CodePoints.truncate(text, MAX_NAME_LENGTH).replaceAll("[\\p{Cc}\\p{Cs}]", " ");
    return VisibleText.isBlank(name) ? "group" : name;
  }

  /** Suggests a handle, such as {@code sales-emea} for {@code Sales (EMEA)}. */
  static String suggestHandle(String name) {
    String words =
        SqlValues.nameKey(Normalizer.normalize(name, Normalizer.Form.NFKC))
            .replaceAll("[^\\p{L}\\p{M}\\p{Nd}._]+", "-");
    String handle = Usernames.suggest(words).replaceFirst("[._-]+$", "");
    return VisibleText.isBlank(handle) ? "group" : handle;
  }
}
