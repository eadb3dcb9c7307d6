package io.kodama.core.uploads;

import io.kodama.core.store.postgres.ChatDatabase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Upload policies for tests that assemble services by hand. */
public final class TestUploadPolicy {

  private TestUploadPolicy() {}

  public static UploadPolicy allowingAll(ChatDatabase database) {
    return new UploadPolicy(
        () -> new UploadSettings(AllowedTypes.parse(""), Optional.empty()),
        database,
        InstantSource.system());
  }

  public static UploadPolicy scanning(TestClamd clamd, ChatDatabase database) {
    var client =
        new ClamdClient(ClamdAddress.parse(clamd.socket()), 1 << 20, Duration.ofMinutes(1));
    return new UploadPolicy(
        () -> new UploadSettings(AllowedTypes.parse(""), Optional.of(client)),
        database,
        InstantSource.system());
  }
}
