package io.kodama.core.intake;

import io.kodama.model.SendOptions;
import io.kodama.platform.version.ClusterVersions;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.stream.Stream;

/**
 * The optional parts of a draft, each with the feature that a worker must know to store it. {@code
 * DraftFieldTest} fails for a property of a draft that belongs to none.
 */
enum DraftField {
  PLACEMENT(GatedFeature.REPLIES),
  FILES(GatedFeature.ATTACHMENTS),
  BUTTONS(GatedFeature.ATTACHMENTS),
  POLL(GatedFeature.POLLS),
  CONFIRMATION(GatedFeature.POLLS),
  FORWARD(GatedFeature.FORWARDS),
  STREAM(GatedFeature.STREAMS),
  SLACK_SOURCE(GatedFeature.SLACK_BOTS),
  BLOCKS(GatedFeature.SLACK_APPS),
  DATA(GatedFeature.MESSAGE_DATA);

  final GatedFeature feature;

  DraftField(GatedFeature feature) {
    this.feature = feature;
  }

  private boolean isSetBy(MessageSubmission submission) {
    SendOptions options = submission.options();
    return switch (this) {
      case PLACEMENT -> !submission.placement().isPlain();
      case FILES -> !submission.fileIds().isEmpty();
      case BUTTONS -> !submission.buttons().isEmpty();
      case POLL -> options.poll() != null;
      case CONFIRMATION -> options.confirm();
      case FORWARD -> options.forward() != null;
      case STREAM -> options.preset().stream() != null;
      case SLACK_SOURCE -> options.preset().source() != null;
      case BLOCKS -> options.preset().blocks() != null;
      case DATA -> options.preset().data() != null;
    };
  }

  /** Returns whether every worker can store the message. Outside an upgrade, it reads one field. */
  static boolean areSupported(MessageSubmission submission, ClusterVersions versions) {
    return versions.isAtLeast(Release.CURRENT)
        || Stream.of(values())
            .allMatch(field -> versions.allows(field.feature) || !field.isSetBy(submission));
  }
}
