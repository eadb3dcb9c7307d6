package io.kodama.platform.version;

/** A {@link GatedFeature} was used while an older process runs. The message is for the user. */
public final class UpgradePendingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UpgradePendingException(GatedFeature feature) {
    super(
        "%s is unavailable until all servers are upgraded to %s. Try again later."
            .formatted(feature.action(), feature.since()),
        null,
        false,
        false);
  }
}
