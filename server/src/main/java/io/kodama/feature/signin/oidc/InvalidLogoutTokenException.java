package io.kodama.feature.signin.oidc;

/** A logout token was rejected. The message can quote the token. */
public final class InvalidLogoutTokenException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final boolean authentic;

  InvalidLogoutTokenException(Exception cause, boolean authentic) {
    super(String.valueOf(cause.getMessage()), cause);
    this.authentic = authentic;
  }

  /**
   * Returns whether the provider has signed the token for this server, so that a logout was missed.
   */
  public boolean isAuthentic() {
    return authentic;
  }
}
