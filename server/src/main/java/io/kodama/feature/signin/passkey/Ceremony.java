package io.kodama.feature.signin.passkey;

/**
 * What a browser needs to make a passkey, or to use one.
 *
 * @param options JSON as browsers take it ({@code PublicKeyCredential.parse…OptionsFromJSON})
 * @param ticket to come back with
 */
public record Ceremony(String options, String ticket) {

  /** Without the ticket. */
  @Override
  public String toString() {
    return "Ceremony[" + options + "]";
  }
}
