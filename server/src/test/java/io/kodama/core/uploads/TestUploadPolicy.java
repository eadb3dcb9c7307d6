package io.kodama.core.uploads;

import io.kodama.core.store.postgres.ChatDatabase;
import java.time.InstantSource;
import java.util.Optional;

/** The default upload policy, for tests that assemble services by hand. */
public final class TestUploadPolicy {

  private TestUploadPolicy() {}

  public static UploadPolicy allowingAll(ChatDatabase database) {
    return new UploadPolicy(
        () -> new UploadSettings(AllowedTypes.parse(""), Optional.empty()),
        database,
        InstantSource.system());
  }
}
