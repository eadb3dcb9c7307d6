package io.kodama.core.uploads;

import io.kodama.core.rest.ApiException;
import io.kodama.platform.http.ErrorReason;
import java.io.IOException;
import java.time.Duration;

/**
 * The upload policy does not let a file in or out. It is an {@link IOException}, so code that does
 * not expect it fails closed.
 */
public final class FileRejectedException extends IOException {

  private static final long serialVersionUID = 1;
  private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

  private final ErrorReason reason;

  private FileRejectedException(String message, ErrorReason reason) {
    super(message);
    this.reason = reason;
  }

  static FileRejectedException type(String explanation) {
    return new FileRejectedException(
        "This file type is not allowed. " + explanation, ErrorReason.FILE_TYPE);
  }

  /** Throws for every result but a clean one. */
  public static void requireClean(ScanResult result) throws FileRejectedException {
    switch (result) {
      case ScanResult.Clean() -> {}
      case ScanResult.Infected(String signature) ->
          throw new FileRejectedException(
              "The virus scanner found malware in this file. Signature: " + signature,
              ErrorReason.MALWARE);
      case ScanResult.Encrypted() ->
          throw new FileRejectedException(
              "The virus scanner cannot check an encrypted file. Upload it without a password.",
              ErrorReason.ENCRYPTED_FILE);
      case ScanResult.OverLimit() ->
          throw new FileRejectedException(
              "This file exceeds the limits of the virus scanner. An administrator can raise them.",
              ErrorReason.SCAN_LIMIT);
      case ScanResult.Unavailable _ ->
          throw new FileRejectedException(
              "The virus scanner is unavailable. Try again later or contact an administrator.",
              ErrorReason.SCANNER_UNAVAILABLE);
    }
  }

  /** Returns whether the scanner is unavailable, so that the same file may pass later. */
  public boolean isTemporary() {
    return reason == ErrorReason.SCANNER_UNAVAILABLE;
  }

  /** Lets an outage fail an operation that skips rejected files. */
  public void rethrowIfTemporary() throws FileRejectedException {
    if (isTemporary()) {
      throw this;
    }
  }

  public ApiException toUploadError() {
    return toError(ApiException.Code.INVALID);
  }

  public ApiException toDownloadError() {
    return toError(ApiException.Code.NOT_ALLOWED);
  }

  private ApiException toError(ApiException.Code code) {
    String detail = String.valueOf(getMessage());
    return (isTemporary() ? ApiException.busy(detail, RETRY_AFTER) : ApiException.of(code, detail))
        .withReason(reason);
  }
}
