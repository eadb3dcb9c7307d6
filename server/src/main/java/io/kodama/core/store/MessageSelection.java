package io.kodama.core.store;

/** Selects which of a room's messages to read. */
public sealed interface MessageSelection {

  /** The room's main timeline: all messages except replies that appear only in their thread. */
  record InRoom() implements MessageSelection {}

  /**
   * The replies in a thread.
   *
   * @param seq the thread's root message or any reply in it
   */
  record InThread(long seq) implements MessageSelection {}
}
