package io.kodama.feature.integrations.bots;

/**
 * The HTTP endpoint at which a bot or integration is called.
 *
 * @param secret the key that signs the requests
 */
public record CallbackEndpoint(String url, String secret) {

  /** Omits the secret. */
  @Override
  public String toString() {
    return "CallbackEndpoint[" + url + "]";
  }
}
