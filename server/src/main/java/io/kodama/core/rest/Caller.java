package io.kodama.core.rest;

import io.kodama.core.permissions.Grantee;
import io.kodama.core.store.Credential;
import io.kodama.core.store.Right;
import io.kodama.core.store.Viewer;
import io.kodama.model.DeviceId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The authenticated caller of a request. */
public sealed interface Caller {

  Caller ANONYMOUS = new Anonymous();

  /** What the caller authenticated with. Links and tokens that it obtains depend on this. */
  Credential credential();

  /** Whether responses may contain stored content. */
  boolean mayRead();

  /** Whether the caller is an administrator, or an API key that acts for no user. */
  boolean isAdministrator();

  /** Whether the caller is an API key with the manage right that acts for a user. */
  boolean isBackend();

  /** A caller without a token. */
  record Anonymous() implements Caller {
    @Override
    public boolean isBackend() {
      return false;
    }

    @Override
    public boolean isAdministrator() {
      return false;
    }

    @Override
    public Credential credential() {
      return Credential.NONE;
    }

    @Override
    public boolean mayRead() {
      return false;
    }
  }

  /**
   * A user or a bot.
   *
   * @param deviceId null if the token is valid for any device
   * @param expiresAt when the caller's access ends; null if it can be renewed or does not expire
   * @param mayRead false for an API key or a bot without the read right
   * @param application the API key that acts for the user; null for the user's own token
   */
  record Person(
      UserId userId,
      @Nullable DeviceId deviceId,
      boolean admin,
      boolean userManager,
      boolean mayRead,
      Credential credential,
      @Nullable Instant expiresAt,
      @Nullable Application application)
      implements Caller {

    /** The id of the caller's session; 0 for any other credential. */
    public long sessionId() {
      return credential.sessionId();
    }

    @Override
    public boolean isAdministrator() {
      return admin;
    }

    @Override
    public boolean isBackend() {
      return application != null && application.rights().contains(Right.MANAGE);
    }

    public Grantee grantee() {
      return new Grantee(userId, admin, userManager);
    }

    /** Whether the caller is an administrator or a user manager. */
    public boolean managesUsers() {
      return admin || userManager;
    }

    public Viewer viewer() {
      return new Viewer(userId, credential, mayRead);
    }
  }

  /** The backend of an application, authenticated by an API key. */
  record Application(String keyName, Set<Right> rights, Credential credential) implements Caller {
    @Override
    public boolean isBackend() {
      return false;
    }

    @Override
    public boolean isAdministrator() {
      return true;
    }

    @Override
    public boolean mayRead() {
      return rights.contains(Right.READ);
    }
  }
}
