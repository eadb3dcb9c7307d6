package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.access.AccessRule;
import io.kodama.feature.importexport.personal.PersonalState;
import io.kodama.platform.config.TeamOverrides;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An export of a chat product, read once from start to end. Not thread-safe. */
public interface ImportSource extends AutoCloseable {

  /** Returns the prefix of all source ids, which prevents collisions between products. */
  String name();

  /**
   * Passes every record to the sink once, in any order. Unusable records are reported as skipped
   * and do not end the import.
   */
  void read(Sink sink) throws IOException;

  /** Describes the author of a message if the export has no such user. It must be inactive. */
  default SourceUser unlistedAuthor(String id) {
    return SourceUser.unknown(id);
  }

  /** Opens a file that is included in the export. */
  default Optional<InputStream> open(String path) throws IOException {
    return Optional.empty();
  }

  @Override
  default void close() throws IOException {}

  /** Receives the records of an export. */
  interface Sink {

    void user(SourceUser person);

    void room(SourceRoom room);

    void message(SourceMessage message) throws IOException;

    /** Adds a custom emoji. The file name is the emoji name. */
    void emoji(SourceFile emoji);

    /**
     * @param addedBy the id of the user who added it; null if unknown
     */
    default void emoji(SourceFile emoji, @Nullable String addedBy) {
      emoji(emoji);
    }

    /** Downloads a file that the source must read. Returns empty if its host is not allowed. */
    default Optional<InputStream> download(SourceFile file) throws IOException {
      return Optional.empty();
    }

    /** Adds a sentence to the report. */
    default void note(String text) {}

    /** The team settings of another Kodama server. */
    default void settings(TeamOverrides chosen) {}

    /** The blocked words of another Kodama server. */
    default void blockedWords(List<String> words) {}

    /** An item of a user's private state. */
    default void personal(PersonalState item) {}

    /** A group, block or ban of another Kodama server. */
    default void accessRule(AccessRule rule) {}

    /**
     * Counts and names a record that is not imported.
     *
     * @param kind the row of the report that counts it
     * @param location the file and line, or another way for the administrator to find the record
     */
    void skipped(ImportReport.Kind kind, SkipReason reason, String location);

    /**
     * Counts and names a skipped message, or a skipped user if the reason applies only to users.
     */
    default void skipped(SkipReason reason, String location) {
      skipped(
          switch (reason) {
            case DUPLICATE, BOT, DEACTIVATED, UNKNOWN_STATUS, BAD_ADDRESS, NOBODY ->
                ImportReport.Kind.PEOPLE;
            default -> ImportReport.Kind.MESSAGES;
          },
          reason,
          location);
    }
  }
}
