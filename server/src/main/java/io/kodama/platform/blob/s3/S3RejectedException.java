package io.kodama.platform.blob.s3;

import java.io.IOException;

/**
 * Thrown when S3 rejects a request, for example because of wrong credentials, a wrong bucket or
 * clock skew.
 */
public final class S3RejectedException extends IOException {

  private static final long serialVersionUID = 1L;

  S3RejectedException(Exception cause) {
    super("S3 rejected the request", cause);
  }
}
