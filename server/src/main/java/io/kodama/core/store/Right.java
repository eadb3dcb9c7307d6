package io.kodama.core.store;

/** A permission of an API key. */
public enum Right {
  /** Read-only operations. */
  READ,
  /** Acting on behalf of users. */
  WRITE,
  /** Administrative operations. */
  MANAGE
}
