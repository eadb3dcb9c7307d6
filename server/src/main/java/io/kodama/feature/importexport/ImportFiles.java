package io.kodama.feature.importexport;

import io.kodama.feature.importexport.imports.Archive;
import io.kodama.feature.importexport.imports.Bundle;
import io.kodama.feature.importexport.imports.Lines;
import io.kodama.feature.importexport.imports.RosterSource;
import io.kodama.feature.importexport.imports.Source;
import io.kodama.feature.importexport.imports.line.LineSource;
import io.kodama.feature.importexport.imports.mattermost.MattermostSource;
import io.kodama.feature.importexport.imports.own.KodamaSource;
import io.kodama.feature.importexport.imports.slack.SlackSource;
import io.kodama.feature.users.csv.Encoding;
import io.kodama.feature.users.csv.Roster;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Detects the format of an export from its content, not its file name. */
final class ImportFiles {

  /** Limits on the text inspected for detection: the number of lines, and characters per line. */
  private static final int MOST_LINES = 50;

  private static final int LONGEST_LINE = 10_000;

  /** Maximum size of a user list, in bytes. */
  private static final long LARGEST_LIST = 10 << 20;

  private static final Set<String> USUAL_MANIFESTS = Set.of("kodama.jsonl", "import.jsonl");

  private ImportFiles() {}

  /**
   * Opens an export.
   *
   * @param zone the time zone of timestamps that specify none
   * @throws IOException with a user-facing message, also if the format is not supported
   */
  static Source open(Path file, ZoneId zone) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("there is no file " + file);
    }
    return isZip(file) ? packed(file) : text(file, zone);
  }

  private static boolean isZip(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      byte[] first = bytes.readNBytes(4);
      return first.length == 4 && first[0] == 'P' && first[1] == 'K' && first[2] < 9;
    }
  }

  private static Source packed(Path file) throws IOException {
    Archive archive;
    try {
      archive = Archive.open(file, name -> SlackSource.isList(name) || Bundle.isLines(name));
    } catch (IOException e) {
      throw new IOException("%s is not a readable zip: %s".formatted(file, e.getMessage()), e);
    }
    try {
      return source(file, archive);
    } catch (IOException | RuntimeException e) {
      archive.close();
      throw e;
    }
  }

  /** A manifest is at the top level of the archive. Any file in a subdirectory is an attachment. */
  private static Source source(Path file, Archive archive) throws IOException {
    List<String> manifests = new ArrayList<>();
    for (String name : archive.names()) {
      if (Bundle.isLines(name) && name.indexOf('/') < 0 && isManifest(beginning(archive, name))) {
        manifests.add(name);
      }
    }
    if (manifests.stream().anyMatch(USUAL_MANIFESTS::contains)) {
      manifests.retainAll(USUAL_MANIFESTS);
    }
    if (manifests.size() > 1) {
      throw new IOException(
          "%s contains several exports (%s and %s). Import them one at a time."
              .formatted(file, manifests.get(0), manifests.get(1)));
    }
    if (manifests.size() == 1) {
      Bundle bundle = Bundle.in(archive, manifests.getFirst());
      return isOwn(beginning(archive, bundle.name()))
          ? new KodamaSource(bundle)
          : new MattermostSource(bundle);
    }
    if (archive.names().stream().anyMatch(SlackSource::isList)) {
      return new SlackSource(archive);
    }
    throw unknown(file);
  }

  private static boolean isOwn(List<String> beginning) {
    return !beginning.isEmpty() && KodamaSource.isFirst(beginning.getFirst());
  }

  private static boolean isManifest(List<String> beginning) {
    return isOwn(beginning) || beginning.stream().anyMatch(MattermostSource::isRecord);
  }

  private static Source text(Path file, ZoneId zone) throws IOException {
    Charset charset = Encoding.of(file).orElseThrow(() -> unknown(file)).charset();
    List<String> beginning = beginning(Files.newInputStream(file), charset);
    if (isManifest(beginning)) {
      Bundle bundle = Bundle.at(file, charset);
      return isOwn(beginning) ? new KodamaSource(bundle) : new MattermostSource(bundle);
    }
    if (LineSource.isTalk(beginning)) {
      return new LineSource(file, charset, zone);
    }
    if (Files.size(file) <= LARGEST_LIST) {
      switch (Roster.read(Files.readAllBytes(file), null)) {
        case Roster.Result.People(_, var entries) -> {
          return new RosterSource(String.valueOf(file.getFileName()), entries);
        }
        case Roster.Result.TooMany() ->
            throw new IOException(
                "%s has more than %,d people: split it".formatted(file, Roster.MOST));
        case Roster.Result.NoText(), Roster.Result.NoHeading() -> {}
      }
    }
    throw unknown(file);
  }

  private static List<String> beginning(Archive archive, String name) throws IOException {
    return beginning(archive.open(name), StandardCharsets.UTF_8);
  }

  private static List<String> beginning(InputStream bytes, Charset charset) throws IOException {
    List<String> beginning = new ArrayList<>();
    try (Lines lines = new Lines(bytes, charset, LONGEST_LINE)) {
      for (String line = lines.next();
          line != null && beginning.size() < MOST_LINES;
          line = lines.next()) {
        beginning.add(line);
      }
    }
    return beginning;
  }

  private static IOException unknown(Path file) {
    return new IOException(
        "%s is neither an export of Slack or Mattermost nor a talk of LINE nor a table of people"
            .formatted(file));
  }
}
