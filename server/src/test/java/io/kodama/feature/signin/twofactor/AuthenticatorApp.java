package io.kodama.feature.signin.twofactor;

import java.time.Instant;

/** Simulates a TOTP authenticator app. */
public record AuthenticatorApp(String secret) {

  /** Returns the code that is the given number of 30-second steps after {@code time}. */
  public String code(Instant time, int steps) {
    return new Totp().code(secret, time.plusSeconds(30L * steps));
  }
}
