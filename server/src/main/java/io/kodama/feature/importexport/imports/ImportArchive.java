package io.kodama.feature.importexport.imports;

import io.kodama.model.Normalization;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * The files of a zip archive by normalized name, regardless of the tool that created it. Japanese
 * Windows writes CP932 and backslashes without declaring either, macOS decomposes characters and
 * adds metadata files, and many archives include an enclosing folder. Not thread-safe.
 */
public final class ImportArchive implements AutoCloseable {

  private static final Charset CP932 = Charset.forName("windows-31j");
  private static final Set<String> OS_METADATA_FILES =
      Set.of(".DS_Store", "Thumbs.db", "desktop.ini");

  /** Directories in which exports keep attachments, one subdirectory per attachment. */
  private static final Pattern ATTACHMENT_DIRECTORY =
      Pattern.compile("(?:^|/)(?:data|__uploads)/[^/]++/");

  private final ZipFile zip;
  private final Map<String, ZipArchiveEntry> files;
  private final Set<String> names = new LinkedHashSet<>();

  private ImportArchive(ZipFile zip, Map<String, ZipArchiveEntry> files) {
    this.zip = zip;
    this.files = files;
    files.keySet().stream().filter(name -> !isOsMetadata(name)).forEach(names::add);
  }

  /**
   * @param isRootMarker matches the name of a file that marks the root directory of the export
   */
  public static ImportArchive open(Path file, Predicate<String> isRootMarker) throws IOException {
    ZipFile zip = BoundedZip.open(file, new MemoryBudget("zip entries"));
    return new ImportArchive(
        zip, relativeToRoot(isRootMarker, decodeNames(Collections.list(zip.getEntries()))));
  }

  /** Returns whether an operating system added this file. An attachment can have the same name. */
  private static boolean isOsMetadata(String path) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    return OS_METADATA_FILES.contains(name)
        || name.startsWith("._")
        || ("/" + path).contains("/__MACOSX/");
  }

  private static Map<String, ZipArchiveEntry> decodeNames(List<ZipArchiveEntry> entries) {
    boolean isUtf8 =
        entries.stream().allMatch(entry -> declaresUtf8(entry) || isUtf8(entry.getRawName()));
    Map<String, ZipArchiveEntry> files = new LinkedHashMap<>();
    for (ZipArchiveEntry entry : entries) {
      Charset charset = isUtf8 || declaresUtf8(entry) ? StandardCharsets.UTF_8 : CP932;
      String name = normalize(new String(entry.getRawName(), charset).replace('\\', '/'));
      if (!name.endsWith("/")) {
        files.putIfAbsent(name, entry);
      }
    }
    return files;
  }

  private static boolean declaresUtf8(ZipArchiveEntry entry) {
    return entry.getGeneralPurposeBit().usesUTF8ForNames();
  }

  private static boolean isUtf8(byte[] name) {
    try {
      StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(name));
      return true;
    } catch (CharacterCodingException e) {
      return false;
    }
  }

  private static Map<String, ZipArchiveEntry> relativeToRoot(
      Predicate<String> isRootMarker, Map<String, ZipArchiveEntry> files) {
    String folder =
        files.keySet().stream()
            .filter(
                file ->
                    !isOsMetadata(file)
                        && !(isManifest(file) && ATTACHMENT_DIRECTORY.matcher(file).find()))
            .filter(file -> isRootMarker.test(file.substring(file.lastIndexOf('/') + 1)))
            .map(file -> file.substring(0, file.lastIndexOf('/') + 1))
            .min(Comparator.comparingLong(path -> path.chars().filter(c -> c == '/').count()))
            .orElse("");
    Map<String, ZipArchiveEntry> relative = new LinkedHashMap<>();
    files.forEach(
        (name, entry) -> {
          if (name.startsWith(folder)) {
            relative.put(name.substring(folder.length()), entry);
          }
        });
    return relative;
  }

  /** Normalizes a file name from another source for lookup in the archive. */
  public static String normalize(String name) {
    return Normalization.of(name, Normalizer.Form.NFC);
  }

  public Set<String> names() {
    return Collections.unmodifiableSet(names);
  }

  public boolean has(String name) {
    return files.containsKey(name);
  }

  public InputStream open(String name) throws IOException {
    ZipArchiveEntry entry = files.get(name);
    if (entry == null) {
      throw new FileNotFoundException(name);
    }
    return BoundedZip.read(zip, entry);
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }

  /** Returns whether a file with this name can hold the records of an export. */
  public static boolean isManifest(String file) {
    return file.endsWith(".jsonl");
  }
}
