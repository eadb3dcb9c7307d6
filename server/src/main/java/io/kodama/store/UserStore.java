package io.kodama.store;

import io.kodama.message.UserId;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Users and their passwords (hashed by the caller). User names are unique without regard to case.
 */
public interface UserStore {

  /**
   * Creates a user; the first one on an empty server becomes its administrator, and so does the
   * next one where {@link #switchOff} left none. Nothing when the name is taken.
   */
  default Optional<User> create(NewUser user) {
    return create(user, new Admission.Open(), new Actor(user.userId(), null, ""))
            instanceof Admission.Outcome.Created(User created, _)
        ? Optional.of(created)
        : Optional.empty();
  }

  /** The same for somebody who needs a right to come. A refusal changes nothing. */
  default Admission.Outcome create(NewUser user, Admission admission, Actor by) {
    return create(user, null, admission, by);
  }

  /**
   * The same for somebody who signs in through a provider.
   *
   * @param identity null for none
   */
  Admission.Outcome create(
      NewUser user, IdentityStore.@Nullable NewIdentity identity, Admission admission, Actor by);

  /** Whether that right is one now. */
  boolean admits(Admission admission, Instant now);

  /** Creates those that do not exist, in one transaction; returns all, in the order given. */
  List<User> createAll(List<NewUser> users);

  /**
   * Creates users for an application and audits each. A known external id returns its user.
   * Otherwise an existing username returns that account, unless that is a {@link
   * Provisioning.Conflict}.
   *
   * @param rejectExisting whether every existing username is a conflict
   */
  Provisioning provision(
      List<Provisioning.Request> requests, boolean rejectExisting, Actor by, Instant now);

  Optional<User> find(UserId id);

  List<User> findAll(Collection<UserId> ids);

  Optional<Credentials> credentials(String username);

  /**
   * By a text anywhere in user name or display name, however it is written. Those that begin with
   * it come first, then those with a word that does; alphabetically otherwise. An empty text finds
   * people only, any other also the accounts of programs.
   */
  List<User> search(String text, int limit);

  Optional<User> rename(UserId id, String displayName);

  /**
   * Replaces the password hash and revokes the user's credentials, in one transaction. Does nothing
   * for a user who does not exist.
   *
   * @param kept as in {@link CredentialStore#revokeAll}
   */
  void changePassword(UserId id, String passwordHash, Credential kept, Instant now);

  /** Replaces a hash by another of the same password, unless it has been replaced meanwhile. */
  void replaceHash(UserId id, String oldHash, String newHash);

  /**
   * Takes from a user the password, the rights of an administrator and every sign-in: all or
   * nothing. What the user wrote stays. A new password switches the account on again.
   */
  void switchOff(UserId id, Instant now);

  /** Those of the named that are switched off. */
  List<User> switchedOff(Collection<String> usernames);

  /**
   * Whose standing changed at or after a time, by the database's clock, and what it is now. Who is
   * deactivated has no good token, whatever it says.
   */
  List<Standing> standingsSince(Instant time);

  /** The current status of those of these users who exist. A removed user is deactivated. */
  List<Standing> standings(Collection<UserId> ids);

  /** Names administrators by user name; unknown names are ignored and returned. */
  NewAdmins makeAdmins(Collection<String> usernames, Actor by, Instant now);

  /**
   * What came of {@link #makeAdmins}.
   *
   * @param named user names of those who were none before
   * @param unknown names that nobody has
   */
  record NewAdmins(List<String> named, List<String> unknown) {}

  /**
   * @param username empty for somebody who was removed, of whom nothing but the id is left
   */
  record User(
      UserId userId, String username, String displayName, boolean admin, Instant createdAt) {

    public boolean isFormer() {
      return username.isEmpty();
    }
  }

  /**
   * @param passwordHash null for a user who cannot sign in with a password (made by an
   *     application's backend, or with a passkey)
   * @param passkey null for none
   */
  record NewUser(
      UserId userId,
      String username,
      String displayName,
      @Nullable String passwordHash,
      Instant now,
      PasskeyStore.@Nullable NewPasskey passkey) {

    /** Without a passkey. */
    public NewUser(
        UserId userId,
        String username,
        String displayName,
        @Nullable String passwordHash,
        Instant now) {
      this(userId, username, displayName, passwordHash, now, null);
    }
  }

  /**
   * @param epoch the {@link Standing#epoch} that belongs to this password hash
   */
  record Credentials(User user, @Nullable String passwordHash, long epoch) {}
}
