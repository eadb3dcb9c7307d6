package io.kodama.feature.importexport.imports;

/** Why a record is skipped. The text follows the record's place in the report. */
public enum SkipReason {
  SYSTEM("is a system notice, such as a join or a topic change"),
  DELETED("was deleted"),
  NO_TIME("has no date or time"),
  CUT_OFF("is truncated"),
  BROKEN("cannot be parsed"),
  UNKNOWN_TYPE("has an unknown type"),
  UNSUPPORTED("has no equivalent in Kodama"),
  NOT_IN_TOPIC("does not fit: a channel or group has one topic of up to 250 characters"),
  NOT_IMPORTED("is not imported"),
  UNKNOWN_USER("belongs to a user who is not in the export"),
  NO_TARGET("refers to a message that is not imported, or to a room that its user is not in"),
  NOT_APPLICABLE("refers to a user, group or room that is not imported, or bans a current member"),
  OVER_LIMIT("exceeds the limit of 100 pins in a room or 20 different reactions to a message"),
  NO_THREAD("is imported outside its thread, whose first message is not in the export"),
  SPLIT_NOTE("is longer than one note, and is imported as several consecutive notes"),
  NOT_SHARED("is not shared in a conversation of the export"),
  TOO_LONG("is longer than the limit for one line"),
  EMPTY("is empty"),
  DUPLICATE("is a duplicate"),
  BOT("is a bot"),
  DEACTIVATED("is deactivated"),
  UNKNOWN_STATUS(
      "has an unknown status; if the user is active, correct that cell and import again"),
  BAD_ADDRESS("has an invalid email address"),
  NOBODY("has no name or email address"),
  BAD_NAME("is not a valid emoji name"),
  FILE_ELSEWHERE("is not in the export; download it with --files-from"),
  FILE_GONE("is not in the export");

  private final String description;

  SkipReason(String description) {
    this.description = description;
  }

  /** Returns whether the record may hold content that the source failed to understand. */
  boolean isUnreadable() {
    return switch (this) {
      case NO_TIME, CUT_OFF, BROKEN, UNKNOWN_TYPE, TOO_LONG -> true;
      default -> false;
    };
  }

  @Override
  public String toString() {
    return description;
  }
}
