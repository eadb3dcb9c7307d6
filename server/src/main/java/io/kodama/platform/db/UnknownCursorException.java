package io.kodama.platform.db;

/** A cursor that no page gave out; whoever sent it made it up or damaged it. */
public final class UnknownCursorException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public UnknownCursorException() {
    super("a cursor that no page gave out");
  }
}
