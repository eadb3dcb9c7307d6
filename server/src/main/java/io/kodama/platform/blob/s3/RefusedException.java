package io.kodama.platform.blob.s3;

import java.io.IOException;

/** The store answers, and does not grant this: its keys, its bucket or the clock may be wrong. */
public final class RefusedException extends IOException {

  private static final long serialVersionUID = 1L;

  RefusedException(Exception cause) {
    super("the store of files refuses", cause);
  }
}
