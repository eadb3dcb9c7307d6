package io.kodama.feature.importexport;

import io.kodama.feature.importexport.imports.BoundedLineReader;
import io.kodama.feature.importexport.imports.ImportArchive;
import io.kodama.feature.importexport.imports.ImportBundle;
import io.kodama.feature.importexport.imports.ImportSource;
import io.kodama.feature.importexport.imports.MemoryBudget;
import io.kodama.feature.importexport.imports.UserListSource;
import io.kodama.feature.importexport.imports.line.LineSource;
import io.kodama.feature.importexport.imports.mattermost.MattermostSource;
import io.kodama.feature.importexport.imports.own.KodamaSource;
import io.kodama.feature.importexport.imports.slack.SlackLayout;
import io.kodama.feature.importexport.imports.slack.SlackSource;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.feature.users.csv.UserList;
import io.kodama.platform.runtime.StrictText;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Detects the format of an export from its content, not its file name. */
final class ImportFormatDetector {

  /** Limits on the text inspected for detection: the number of lines, and characters per line. */
  private static final int MAX_LINES = 50;

  private static final int MAX_LINE_LENGTH = 10_000;

  /** Maximum size of a user list, in bytes. */
  private static final long MAX_USER_LIST_BYTES = 10 << 20;

  private static final Set<String> DEFAULT_MANIFESTS = Set.of("kodama.jsonl", "import.jsonl");

  private ImportFormatDetector() {}

  /**
   * Opens an export.
   *
   * @throws IOException with a user-facing message, also if the format is not supported
   */
  static ImportSource open(ImportFile export) throws IOException {
    Path file = export.path();
    if (!Files.isRegularFile(file)) {
      throw new IOException("File not found: " + file);
    }
    return isZip(file) ? openZip(file) : openText(export);
  }

  private static boolean isZip(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      byte[] first = bytes.readNBytes(4);
      return first.length == 4 && first[0] == 'P' && first[1] == 'K' && first[2] < 9;
    }
  }

  private static ImportSource openZip(Path file) throws IOException {
    ImportArchive archive;
    try {
      archive =
          ImportArchive.open(
              file, name -> SlackLayout.isList(name) || ImportArchive.isManifest(name));
    } catch (IOException e) {
      throw new IOException("%s is not a valid zip file: %s".formatted(file, e.getMessage()), e);
    }
    try {
      return detectArchive(file, archive);
    } catch (IOException | RuntimeException e) {
      archive.close();
      throw e;
    }
  }

  /** A manifest is at the top level of the archive. Any file in a subdirectory is an attachment. */
  private static ImportSource detectArchive(Path file, ImportArchive archive) throws IOException {
    List<String> manifests = new ArrayList<>();
    for (String name : archive.names()) {
      if (ImportArchive.isManifest(name)
          && name.indexOf('/') < 0
          && isManifest(firstLines(archive, name))) {
        manifests.add(name);
      }
    }
    if (manifests.stream().anyMatch(DEFAULT_MANIFESTS::contains)) {
      manifests.retainAll(DEFAULT_MANIFESTS);
    }
    if (manifests.size() > 1) {
      throw new IOException(
          "%s contains several exports (%s and %s). Import them one at a time."
              .formatted(file, manifests.get(0), manifests.get(1)));
    }
    if (manifests.size() == 1) {
      ImportBundle bundle = ImportBundle.ofArchive(archive, manifests.getFirst());
      return isKodamaExport(firstLines(archive, bundle.name()))
          ? new KodamaSource(bundle)
          : new MattermostSource(bundle);
    }
    if (archive.names().stream().anyMatch(SlackLayout::isList)) {
      return new SlackSource(archive);
    }
    throw unknownFormat(file);
  }

  private static boolean isKodamaExport(List<String> head) {
    return !head.isEmpty() && KodamaSource.isHeader(head.getFirst());
  }

  private static boolean isManifest(List<String> head) {
    return isKodamaExport(head) || head.stream().anyMatch(MattermostSource::isRecord);
  }

  /** Checks the whole file, so that a wrong encoding is reported before anything is stored. */
  private static Charset validCharset(ImportFile export) throws IOException {
    try (InputStream bytes = new BufferedInputStream(Files.newInputStream(export.path()))) {
      bytes.mark(4);
      Charset charset = ImportEncoding.of(bytes.readNBytes(4), export.encoding()).charset();
      bytes.reset();
      StrictText.decode(bytes, charset, Writer.nullWriter());
      return charset;
    } catch (IllegalArgumentException e) {
      throw new IOException(
          export.path() + " is unreadable: " + e.getMessage() + ImportEncoding.ADVICE, e);
    }
  }

  private static ImportSource openText(ImportFile export) throws IOException {
    Path file = export.path();
    Charset charset = validCharset(export);
    List<String> head = firstLines(Files.newInputStream(file), charset);
    if (isManifest(head)) {
      ImportBundle bundle = ImportBundle.ofFile(file, charset);
      return isKodamaExport(head) ? new KodamaSource(bundle) : new MattermostSource(bundle);
    }
    if (LineSource.isChatHistory(head)) {
      return new LineSource(file, charset, export.zone());
    }
    if (Files.size(file) <= MAX_USER_LIST_BYTES) {
      byte[] list = Files.readAllBytes(file);
      new MemoryBudget("rows and columns").chargeParsing(list);
      switch (UserList.parse(list, export.encoding())) {
        case UserList.Result.Users(_, var entries) -> {
          return new UserListSource(String.valueOf(file.getFileName()), entries);
        }
        case UserList.Result.TooMany() ->
            throw new IOException(
                "%s has more than %,d users. Split it and import each part."
                    .formatted(file, UserList.MAX_USERS));
        case UserList.Result.NotText(_), UserList.Result.NoHeading() -> {}
      }
    }
    throw unknownFormat(file);
  }

  private static List<String> firstLines(ImportArchive archive, String name) throws IOException {
    return firstLines(archive.open(name), StandardCharsets.UTF_8);
  }

  private static List<String> firstLines(InputStream bytes, Charset charset) throws IOException {
    List<String> head = new ArrayList<>();
    try (BoundedLineReader lines = new BoundedLineReader(bytes, charset, MAX_LINE_LENGTH)) {
      for (String line = lines.next();
          line != null && head.size() < MAX_LINES;
          line = lines.next()) {
        head.add(line);
      }
    }
    return head;
  }

  private static IOException unknownFormat(Path file) {
    return new IOException(
        "%s is empty or not in a supported format: a Slack, Mattermost or Kodama export, a LINE chat history, or a CSV user list."
            .formatted(file));
  }
}
