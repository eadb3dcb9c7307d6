package io.kodama.feature.signin.passkey;

/**
 * The data that a browser needs to create or use a passkey.
 *
 * @param options JSON for {@code PublicKeyCredential.parse…OptionsFromJSON}
 * @param ticket to be returned with the credential
 */
public record PasskeyCeremony(String options, String ticket) {

  /** Omits the ticket. */
  @Override
  public String toString() {
    return "PasskeyCeremony[" + options + "]";
  }
}
