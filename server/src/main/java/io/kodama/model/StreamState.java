package io.kodama.model;

/** The state of a message that a bot writes piece by piece. */
public sealed interface StreamState {

  /** The content is a placeholder. */
  record Open() implements StreamState {}

  /**
   * The content is the stream's text.
   *
   * @param rev the revision that replaced the placeholder
   * @param interrupted whether the server ended the stream, so that the text may be incomplete
   */
  record Ended(long rev, boolean interrupted) implements StreamState {}
}
