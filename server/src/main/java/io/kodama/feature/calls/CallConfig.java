package io.kodama.feature.calls;

import java.time.Duration;
import java.util.List;

/** The values of {@link CallSettings}. */
public record CallConfig(
    int maxParticipants,
    List<String> stunUrls,
    List<String> turnUrls,
    String turnSecret,
    Duration credentialLifetime,
    boolean relayOnly) {

  /** Omits the secret. */
  @Override
  public String toString() {
    return "CallConfig[stunUrls=" + stunUrls + ", turnUrls=" + turnUrls + "]";
  }
}
