package io.kodama.releases;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The client-side state of a released server when it was stopped: the users' credentials and the
 * responses they received. It is stored next to the database, as {@link DatabaseDump}, and the
 * server's signing keys.
 *
 * @param apiKey the API key of an application backend
 * @param revokedApiKey a revoked API key
 * @param kept credentials and IDs by name, for {@link UpgradedServer}; release 1 has none
 * @param answers the recorded responses
 */
public record ReleaseArchive(
    String postgres,
    List<ArchivedUser> people,
    String apiKey,
    String revokedApiKey,
    Map<String, String> kept,
    List<RecordedResponse> answers) {

  public ReleaseArchive {
    kept = Objects.requireNonNullElse(kept, Map.of());
  }

  /** The schema shared by all archives of a release, stored next to their directories. */
  public static final String SCHEMA = "schema.sql";

  public static final String ROWS = "rows.sql";
  public static final String KEYS = "keys.json";

  /** The stored files, as {@link DirectoryDump}; release 1 has none. */
  public static final String FILES = "files.txt";

  private static final String RESPONSES_FILE = "seen.json";
  private static final ObjectMapper JSON = new ObjectMapper();

  /**
   * @param username the user who sent the request, or the name of a stored credential
   * @param get a path, as for {@link PlainApiClient#call}
   */
  public record RecordedResponse(
      String username, String get, int status, @JsonProperty("answer") JsonNode answer) {}

  /** Returns the directories of all archives of a release. */
  public static List<Path> folders(Release release) {
    try (Stream<Path> folders = Files.list(release.data())) {
      return folders.filter(Files::isDirectory).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static ReleaseArchive read(Path folder, ExternalServices services) throws IOException {
    String json = services.fromPlaceholders(Files.readString(folder.resolve(RESPONSES_FILE)));
    return JSON.readValue(json, ReleaseArchive.class);
  }

  /** Writes the archive as JSON with one line per list item. */
  void write(Path folder, ExternalServices services) throws IOException {
    DefaultPrettyPrinter lines =
        new DefaultPrettyPrinter()
            .withObjectIndenter(new DefaultPrettyPrinter.FixedSpaceIndenter())
            .withArrayIndenter(new DefaultIndenter("  ", "\n"));
    String json = JSON.writer(lines).writeValueAsString(this);
    Files.writeString(folder.resolve(RESPONSES_FILE), services.toPlaceholders(json) + "\n");
  }
}
