package io.kodama.client;

/** Indicates that the outbox is full. Nothing was sent. */
public final class OutboxFullException extends KodamaException {

  private static final long serialVersionUID = 1L;

  public OutboxFullException(String message) {
    super(message);
  }
}
