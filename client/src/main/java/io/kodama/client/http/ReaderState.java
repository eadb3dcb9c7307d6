package io.kodama.client.http;

/** Selects members by whether they have read or confirmed a message. */
public enum ReaderState {
  READ,
  UNREAD,
  CONFIRMED,
  UNCONFIRMED
}
