package io.kodama.platform.http;

import java.util.Locale;

/**
 * The {@code reason} of a problem document or an error frame. It distinguishes errors that share a
 * {@code code}, which released clients read as a closed enum. {@code docs/openapi.yaml} describes
 * each.
 */
public enum ErrorReason {
  ARCHIVED,
  ANNOUNCEMENT,
  DIRECT_ROOM,
  MANAGED,
  CHECK_REJECTED,
  CHECK_UNAVAILABLE,
  DATA_CHANGED,
  BLOCKED,
  BLOCKED_WORD,
  MENTION_LIMIT,
  UPGRADING,
  DISK_FULL,
  NETWORK_REFUSED,
  ACCOUNT_EXISTS,
  SETUP_CODE,
  ENCODING,
  INVALID_URL,
  BOT_ERROR,
  FILE_TYPE,
  MALWARE,
  ENCRYPTED_FILE,
  SCAN_LIMIT,
  SCANNER_UNAVAILABLE,
  MODEL_NOT_CONNECTED,
  MODEL_NOT_ALLOWED,
  MODEL_UNAVAILABLE,
  MODEL_TIMEOUT,
  MODEL_BAD_ANSWER,
  MODEL_BUSY,
  MODEL_DAILY_LIMIT;

  public String wireName() {
    return name().toLowerCase(Locale.ROOT);
  }
}
