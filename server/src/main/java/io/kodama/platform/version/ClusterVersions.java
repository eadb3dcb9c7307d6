package io.kodama.platform.version;

import java.util.List;

/**
 * The oldest release that runs in the cluster. On an embedded server, it is always the current one.
 * Thread-safe and non-blocking. Do not cache a result: an old process can reappear.
 */
public final class ClusterVersions {

  private volatile Release oldest = Release.CURRENT;

  public Release oldest() {
    return oldest;
  }

  public void setOldest(Release release) {
    oldest = release;
  }

  /** Returns whether every process runs this release or a later one. */
  public boolean isAtLeast(Release release) {
    return oldest.compareTo(release) >= 0;
  }

  public boolean allows(GatedFeature feature) {
    return isAtLeast(feature.since());
  }

  /** Throws {@link UpgradePendingException} unless the feature is on. */
  public void require(GatedFeature feature) {
    if (!allows(feature)) {
      throw new UpgradePendingException(feature);
    }
  }

  /** Returns the IDs of the features that are off. */
  public List<String> waitingFeatures(List<GatedFeature> features) {
    return features.stream().filter(feature -> !allows(feature)).map(GatedFeature::id).toList();
  }
}
