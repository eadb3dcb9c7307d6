package io.kodama.client.frame;

/** Indicates that the server sent an invalid frame. */
public final class FrameException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public FrameException(String message, Throwable cause) {
    super(message, cause);
  }

  public FrameException(String message) {
    super(message);
  }
}
