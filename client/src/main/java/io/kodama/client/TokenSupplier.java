package io.kodama.client;

/** Supplies access tokens to the client. Called on a dedicated virtual thread and may block. */
@FunctionalInterface
public interface TokenSupplier {

  /** The reason for a token request. */
  enum Need {
    /** For a new connection. A cached token that is still valid is acceptable. */
    CONNECT,
    /** The last token was rejected or is about to expire, so a new one is required. */
    FRESH
  }

  /**
   * Returns an access token.
   *
   * @throws UnauthenticatedException if no token can ever be obtained; the client stops permanently
   * @throws Exception for any other failure; the client retries later
   */
  AccessToken token(Need need) throws Exception;

  /** Returns a supplier of one token, which is used until the server rejects it. */
  static TokenSupplier fixed(String token) {
    return need -> {
      if (need == Need.FRESH) {
        throw new UnauthenticatedException("the token was rejected and cannot be renewed");
      }
      return new AccessToken(token, null);
    };
  }
}
