package io.kodama.app.backup;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file names of nightly backups, which contain their local start time. */
public final class BackupNames {

  /**
   * The directory beside deduplicated archives that has their uploads. It is not a backup itself.
   */
  public static final String UPLOAD_STORE = "upload-store";

  static final String TEMP_FILE = ".kodama-object.tmp";

  private static final String DEDUPLICATED = ".dedup";

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm");
  private static final Pattern ARCHIVE =
      Pattern.compile("kodama-(\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d)(\\.dedup)?\\.tar\\.gz(\\.age)?");
  private static final Pattern TEMP_ARCHIVE =
      Pattern.compile("\\.%1$s|\\.\\.%1$s\\.unfinished".formatted(ARCHIVE.pattern()));

  private BackupNames() {}

  static String of(ZonedDateTime time, boolean isDeduplicated, boolean isEncrypted) {
    return "kodama-"
        + TIME.format(time)
        + (isDeduplicated ? DEDUPLICATED : "")
        + ".tar.gz"
        + suffix(isEncrypted);
  }

  static String suffix(boolean isEncrypted) {
    return isEncrypted ? ".age" : "";
  }

  /** Returns whether a file may need the upload store. An administrator may have renamed it. */
  static boolean isDeduplicated(String name) {
    return !name.startsWith(".") && name.contains(DEDUPLICATED + ".tar.gz");
  }

  /** Returns whether a nightly backup writes the file only temporarily. */
  static boolean isTemporary(String name) {
    return name.equals(TEMP_FILE) || TEMP_ARCHIVE.matcher(name).matches();
  }

  static boolean isArchive(String name) {
    return ARCHIVE.matcher(name).matches();
  }

  /** Returns the time in a name that contains the name of an archive. */
  static Optional<Instant> timeOf(String name, ZoneId zone) {
    Matcher archive = ARCHIVE.matcher(name);
    if (!archive.find()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          LocalDateTime.parse(archive.group(1), TIME)
              .atZone(zone)
              .withLaterOffsetAtOverlap()
              .toInstant());
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
