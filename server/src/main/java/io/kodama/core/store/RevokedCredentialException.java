package io.kodama.core.store;

/** The caller's credential was revoked while the request ran; the transaction was rolled back. */
public final class RevokedCredentialException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public RevokedCredentialException() {
    super("the caller's credential was revoked");
  }
}
