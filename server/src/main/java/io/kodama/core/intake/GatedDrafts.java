package io.kodama.core.intake;

import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The messages that are rejected until all workers can store them. {@code GatedDraftsTest} fails
 * for a new property of a draft that has no gate.
 */
public final class GatedDrafts {

  public static final GatedFeature REQUESTS =
      new GatedFeature(
          "requests",
          Release.V0_6_0,
          "Creating or answering a task or an approval",
          "It drops the request when it changes the message, and lets the author edit an approved text.");

  public static final GatedFeature NOTES =
      new GatedFeature(
          "shared_notes",
          Release.V0_6_0,
          "Creating a shared note",
          "It turns a note into an ordinary message when it changes it, and keeps no versions.");

  /** Each value returns whether a message uses the feature. */
  static final Map<GatedFeature, Predicate<MessageSubmission>> FEATURES =
      Map.of(
          REQUESTS,
          message -> message.options().preset().request() != null,
          NOTES,
          message -> message.options().preset().note() != null);

  private GatedDrafts() {}

  /** Returns whether every worker can store the message. Outside an upgrade, it reads one field. */
  static boolean areSupported(MessageSubmission submission, ClusterVersions versions) {
    return versions.isAtLeast(Release.CURRENT)
        || FEATURES.entrySet().stream()
            .allMatch(gate -> versions.allows(gate.getKey()) || !gate.getValue().test(submission));
  }
}
