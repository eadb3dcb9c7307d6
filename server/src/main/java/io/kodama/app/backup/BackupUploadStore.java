package io.kodama.app.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.app.backup.BackupStorage.StoredObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The uploads that deduplicated archives share. Blocking, and for one writer at a time.
 *
 * <p>A copy is named {@code SHARD/ID-SIZE-CRC}. Size and CRC are those of the stored bytes, so an
 * encrypted copy can be checked without a key. Archives refer only to the id, so a replaced copy
 * repairs all of them.
 *
 * <p>Each archive also has a list of its ids here, because the server cannot read an encrypted
 * archive. A backup writes its copies, then the list, then the archive, and they are deleted in the
 * opposite order. A crash therefore leaves only unreferenced files.
 */
record BackupUploadStore(BackupStorage storage) {

  static final int SHARDS = 16;

  private static final Logger LOG = LoggerFactory.getLogger(BackupUploadStore.class);
  private static final String DIRECTORY = BackupNames.UPLOAD_STORE + "/";
  private static final String LIST_SUFFIX = ".refs";
  private static final Pattern COPY =
      Pattern.compile(DIRECTORY + "[0-9a-f]/([0-9a-f]{16})-(\\d{1,18}-[0-9a-f]{8})(\\.age)?");

  /** A stored upload, with the fingerprint that its stored bytes should have. */
  record Copy(long id, Fingerprint expected, boolean isEncrypted, StoredObject object) {}

  static int shardOf(long id) {
    return (int) (id >>> 60);
  }

  private static String directory(int shard) {
    return DIRECTORY + Integer.toHexString(shard) + "/";
  }

  /** Returns the copies in one shard, by id. An interrupted repair leaves two for one id. */
  Map<Long, List<Copy>> copies(int shard) throws IOException {
    Map<Long, List<Copy>> copies = new HashMap<>();
    for (StoredObject object : storage.list(directory(shard))) {
      Matcher name = COPY.matcher(object.name());
      if (name.matches()) {
        long id = HexFormat.fromHexDigitsToLong(name.group(1));
        copies
            .computeIfAbsent(id, _ -> new ArrayList<>(1))
            .add(new Copy(id, Fingerprint.parse(name.group(2)), name.group(3) != null, object));
      }
    }
    return copies;
  }

  /** Reads a copy. An unreadable one counts as damaged. */
  boolean isIntact(Copy copy) {
    try (InputStream in = storage.open(copy.object())) {
      return Fingerprint.of(in).equals(copy.expected());
    } catch (IOException e) {
      LOG.debug("Failed to read {}", copy.object().name(), e);
      return false;
    }
  }

  /** Stores a written copy, and then deletes the damaged ones that it replaces. */
  void put(long id, Path tempFile, boolean isEncrypted, List<Copy> damaged) throws IOException {
    String name =
        directory(shardOf(id))
            + HexFormat.of().toHexDigits(id)
            + "-"
            + Fingerprint.of(tempFile)
            + BackupNames.suffix(isEncrypted);
    storage.store(tempFile, name);
    for (Copy old : damaged) {
      if (!old.object().name().equals(name)) {
        storage.delete(old.object().name());
      }
    }
  }

  void putReferences(String archive, long[] ids) throws IOException {
    Path tempFile = storage.createTempFile();
    try (OutputStream file = Files.newOutputStream(tempFile);
        Writer out = new OutputStreamWriter(new GZIPOutputStream(file), UTF_8)) {
      for (long id : ids) {
        out.write(HexFormat.of().toHexDigits(id) + "\n");
      }
    }
    storage.store(tempFile, DIRECTORY + archive + LIST_SUFFIX);
  }

  /** Deletes the list of a deleted archive, unless an administrator has kept a copy of it here. */
  void deleteReferences(String archive) throws IOException {
    if (BackupNames.isDeduplicated(archive)
        && archives().stream().noneMatch(name -> name.contains(archive))) {
      storage.delete(DIRECTORY + archive + LIST_SUFFIX);
    }
  }

  private List<String> archives() throws IOException {
    return storage.list("").stream()
        .map(StoredObject::name)
        .filter(BackupNames::isDeduplicated)
        .toList();
  }

  private List<StoredObject> referenceLists() throws IOException {
    return storage.list(DIRECTORY).stream()
        .filter(list -> list.name().endsWith(LIST_SUFFIX) && BackupNames.isArchive(archiveOf(list)))
        .toList();
  }

  private static String archiveOf(StoredObject list) {
    return list.name().substring(DIRECTORY.length(), list.name().length() - LIST_SUFFIX.length());
  }

  /** Returns when a backup last completed its copies, by the storage's clock. */
  Instant lastWritten() throws IOException {
    return referenceLists().stream()
        .map(StoredObject::modifiedAt)
        .max(Comparator.naturalOrder())
        .orElse(Instant.MIN);
  }

  /**
   * Deletes the copies that no archive needs. Deletes nothing if an archive's list is missing or
   * damaged.
   *
   * @param inUse the ids of the backup in progress
   * @param isExpired tests an archive's name. One that was moved away keeps its copies until it
   *     expires.
   */
  void collectGarbage(long[] inUse, Predicate<String> isExpired) throws IOException {
    List<String> archives = archives();
    Set<String> unlisted = new TreeSet<>(archives);
    Set<Long> referenced = new HashSet<>();
    List<String> obsolete = new ArrayList<>();
    for (StoredObject list : referenceLists()) {
      String archive = archiveOf(list);
      if (archives.stream().noneMatch(name -> name.contains(archive)) && isExpired.test(archive)) {
        obsolete.add(archive);
      } else if (readInto(referenced, list)) {
        unlisted.removeIf(name -> name.contains(archive));
      } else {
        unlisted.add(archive);
      }
    }
    if (!unlisted.isEmpty()) {
      LOG.warn(
          "Keeping all files in {} until these backups are deleted, because their {} files are missing or damaged: {}",
          DIRECTORY,
          LIST_SUFFIX,
          unlisted);
      return;
    }
    for (String archive : obsolete) {
      deleteReferences(archive);
    }
    Arrays.stream(inUse).forEach(referenced::add);
    for (int shard = 0; shard < SHARDS; shard++) {
      for (Copy copy : copies(shard).values().stream().flatMap(List::stream).toList()) {
        if (!referenced.contains(copy.id())) {
          storage.delete(copy.object().name());
        }
      }
    }
  }

  private boolean readInto(Set<Long> ids, StoredObject list) {
    try (InputStream in = storage.open(list);
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(new GZIPInputStream(in), UTF_8))) {
      lines.lines().map(HexFormat::fromHexDigitsToLong).forEach(ids::add);
      return true;
    } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
      LOG.debug("Failed to read {}", list.name(), e);
      return false;
    }
  }
}
