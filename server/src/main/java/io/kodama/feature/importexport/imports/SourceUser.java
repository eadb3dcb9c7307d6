package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.integrations.bots.BotStore;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A user of the source system.
 *
 * @param username the username in the source system; may be any text
 * @param name the display name
 * @param isActive whether the user can still sign in to the source system
 * @param own null unless the source is Kodama
 * @param details the profile fields that have a value
 */
public record SourceUser(
    String id,
    String username,
    String name,
    @Nullable String email,
    boolean isActive,
    Type type,
    @Nullable KodamaFields own,
    Map<ProfileField, String> details) {

  static final String UNKNOWN_USERNAME = "unknown";
  static final String UNKNOWN_NAME = "Unknown user";

  /**
   * The fields that only a Kodama export has.
   *
   * @param createdMillis 0 if unknown
   * @param expiresAt when the account is deactivated; null for never
   * @param bot the permissions and commands of a bot; null for users and webhook accounts
   */
  public record KodamaFields(
      boolean isAdmin,
      boolean isUserManager,
      long createdMillis,
      @Nullable Instant expiresAt,
      ProfileStore.@Nullable Update profile,
      @Nullable Avatar picture,
      BotStore.@Nullable Update bot) {}

  /** The paths of an avatar in the export. */
  public record Avatar(String small, String large) {}

  /** The type of account. */
  public enum Type {
    MEMBER,
    /** Restricted to their own rooms. Never an administrator. */
    GUEST,
    /** A bot, an app or the account of a webhook. */
    BOT
  }

  /** Creates a member. */
  public SourceUser(
      String id, String username, String name, @Nullable String email, boolean isActive) {
    this(id, username, name, email, isActive, Type.MEMBER, null, Map.of());
  }

  /** Creates an active member. */
  public SourceUser(String id, String username, String name, @Nullable String email) {
    this(id, username, name, email, true);
  }

  /** Creates an author whom the export neither lists nor names. */
  public static SourceUser unknown(String id) {
    return new SourceUser(id, UNKNOWN_USERNAME, UNKNOWN_NAME, null, false);
  }

  /** Returns this user with another type of account. */
  public SourceUser withType(Type other) {
    return new SourceUser(id, username, name, email, isActive, other, own, details);
  }

  public SourceUser withDetails(Map<ProfileField, String> other) {
    return new SourceUser(id, username, name, email, isActive, type, own, other);
  }

  boolean isUnknown() {
    return equals(unknown(id));
  }

  /** Returns whether this is a human with a name, who could have an account already. */
  boolean isPerson() {
    return type != Type.BOT && !isUnknown() && !isDeleted();
  }

  /** Returns the form in which email addresses are compared. */
  Optional<String> emailKey() {
    return validEmail().map(address -> address.toLowerCase(Locale.ROOT));
  }

  boolean isGuest() {
    return type == Type.GUEST;
  }

  boolean isAdmin() {
    return own != null && own.isAdmin() && type == Type.MEMBER && !isDeleted();
  }

  boolean isUserManager() {
    return own != null && own.isUserManager() && type == Type.MEMBER && !isDeleted();
  }

  /** A Kodama export keeps nothing but the id of a deleted user. */
  boolean isDeleted() {
    return own != null && username.isEmpty();
  }

  /**
   * Returns the email address if it is valid. Bots have none, which prevents signing in as a bot.
   */
  Optional<String> validEmail() {
    return Optional.ofNullable(type == Type.BOT ? null : email).flatMap(AccountRules::email);
  }
}
