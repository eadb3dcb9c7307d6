package io.kodama.feature.signin.password;

import java.time.Duration;

/** Cheap password hashing for tests that do not depend on its cost. */
public final class TestPasswords {

  private TestPasswords() {}

  /** Returns a hasher whose hashes use 64 KiB instead of 19 MiB. */
  public static PasswordHasher fastHasher() {
    return new PasswordHasher(PasswordHasher.newSlots(2, Duration.ofSeconds(60)), 64);
  }
}
