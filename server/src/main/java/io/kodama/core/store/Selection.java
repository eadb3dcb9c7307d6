package io.kodama.core.store;

/** Which of a room's messages somebody wants to see. */
public sealed interface Selection {

  /** Those that the room shows: all but the answers that only their thread shows. */
  record InRoom() implements Selection {}

  /**
   * The answers in a thread.
   *
   * @param seq of the message that begins it, or of an answer in it
   */
  record InThread(long seq) implements Selection {}
}
