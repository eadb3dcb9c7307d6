package io.kodama.core.store;

/** What an API key may do. */
public enum Right {
  /** Whatever only reads. */
  READ,
  /** What people do, in their name. */
  WRITE,
  /** What administrators do. */
  MANAGE
}
