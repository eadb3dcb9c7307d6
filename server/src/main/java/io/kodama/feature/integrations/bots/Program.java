package io.kodama.feature.integrations.bots;

/**
 * Another program that is called.
 *
 * @param secret with which calls are signed
 */
public record Program(String url, String secret) {

  /** Without the secret. */
  @Override
  public String toString() {
    return "Program[" + url + "]";
  }
}
