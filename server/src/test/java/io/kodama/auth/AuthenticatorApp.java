package io.kodama.auth;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;

/** What people have on their phones. */
public record AuthenticatorApp(String secret) {

  /**
   * The code that it shows.
   *
   * @param steps how many half minutes from now
   */
  public String code(int steps) {
    if (steps < 0) { // it has to reach the server before it is one step older still
      await().pollDelay(Duration.ZERO).until(() -> Instant.now().getEpochSecond() % 30 < 27);
    }
    return new Totp().code(secret, Instant.now().plusSeconds(30L * steps));
  }
}
