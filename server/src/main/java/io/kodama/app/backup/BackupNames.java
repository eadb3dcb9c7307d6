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
final class BackupNames {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm");
  private static final Pattern ARCHIVE =
      Pattern.compile("kodama-(\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d)\\.tar\\.gz");

  private BackupNames() {}

  static String of(ZonedDateTime time) {
    return "kodama-" + TIME.format(time) + ".tar.gz";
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
