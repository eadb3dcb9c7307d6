package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileStore.Stored;
import io.kodama.model.FileId;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.Source;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies files from one blob store to another while the server is in use. Files already at the
 * destination are skipped, so it can be run repeatedly. Blocking and not thread-safe.
 */
public final class Mover {

  private static final Logger LOG = LoggerFactory.getLogger(Mover.class);
  private static final int AT_ONCE = 100;

  private final FileVault from;
  private final FileVault to;
  private final FileStore store;

  public Mover(FileVault from, FileVault to, FileStore store) {
    this.from = from;
    this.to = to;
    this.store = store;
  }

  /**
   * Counts of files.
   *
   * @param seen examined
   * @param copied copied in this run and verified by reading them back
   * @param removed deleted from the source
   * @param waiting present in both stores
   * @param lost present in neither store
   * @param damaged with a checksum mismatch; these stay in the source and are not copied
   */
  public record Tally(long seen, long copied, long removed, long waiting, long lost, long damaged) {

    private Tally and(Moved moved) {
      return new Tally(
          seen + 1,
          copied + (moved.copied ? 1 : 0),
          removed + (moved.state == State.REMOVED ? 1 : 0),
          waiting + (moved.state == State.AT_BOTH ? 1 : 0),
          lost + (moved.state == State.LOST ? 1 : 0),
          damaged + (moved.state == State.DAMAGED ? 1 : 0));
    }
  }

  private enum State {
    AT_BOTH,
    REMOVED,
    GONE_BEFORE,
    LOST,
    DAMAGED
  }

  private record Moved(State state, boolean copied) {}

  /**
   * Processes every file once.
   *
   * @param removes whether to delete a file from the source once its copy is verified
   * @param progress called every 100 files
   * @throws IOException if a store is unavailable; completed copies are kept
   */
  public Tally move(boolean removes, Consumer<Tally> progress) throws IOException {
    Tally tally = new Tally(0, 0, 0, 0, 0, 0);
    long last = 0;
    List<Stored> page = store.all(last, AT_ONCE);
    while (!page.isEmpty()) {
      for (Stored file : page) {
        tally = tally.and(move(file, removes));
      }
      dropForgotten(last, page);
      last = page.getLast().file().fileId().value();
      progress.accept(tally);
      page = store.all(last, AT_ONCE);
    }
    return tally;
  }

  private Moved move(Stored stored, boolean removes) throws IOException {
    FileId id = stored.file().fileId();
    Optional<Source> here = from.find(id);
    Optional<Source> there = to.find(id);
    if (here.isEmpty()) {
      return new Moved(there.isPresent() ? State.GONE_BEFORE : State.LOST, false);
    }
    boolean isThere = there.filter(copy -> copy.size() == here.get().size()).isPresent();
    if (isThere && !removes) {
      return new Moved(State.AT_BOTH, false);
    }
    byte[] sum = sum(here.get());
    if (!isExpected(stored, sum)) {
      LOG.warn("file {} has other bytes than its sender's, and stays where it is", id);
      return new Moved(State.DAMAGED, false);
    }
    boolean isCopied = !isThere || !Arrays.equals(sum, sum(there.get()));
    if (isCopied) {
      copy(stored, here.get(), sum);
    }
    if (!removes) {
      return new Moved(State.AT_BOTH, true);
    }
    copyPreviews(stored);
    from.remove(id);
    return new Moved(State.REMOVED, isCopied);
  }

  private static boolean isExpected(Stored stored, byte[] sum) {
    return stored.sha256() == null || ByteBuffer.wrap(sum).equals(stored.sha256());
  }

  /** Copies the file after its thumbnails, so that its presence implies a complete copy. */
  private void copy(Stored stored, Source file, byte[] sum) throws IOException {
    FileId id = stored.file().fileId();
    copyPreviews(stored);
    Path draft = write(file);
    try {
      to.keep(id, draft);
    } finally {
      Files.deleteIfExists(draft);
    }
    Source copy = to.find(id).orElse(null);
    if (copy == null || !Arrays.equals(sum, sum(copy))) {
      to.remove(id);
      throw new IOException("file " + id + " was changed on its way");
    }
  }

  private void copyPreviews(Stored stored) throws IOException {
    FileId id = stored.file().fileId();
    for (int width : stored.file().previews()) {
      Source preview = from.findPreview(id, width).orElse(null);
      if (preview != null && !isSame(preview, to.findPreview(id, width).orElse(null))) {
        Path draft = write(preview);
        try {
          to.keepPreview(id, width, draft);
        } finally {
          Files.deleteIfExists(draft);
        }
        if (!isSame(preview, to.findPreview(id, width).orElse(null))) {
          throw new IOException("a preview of file " + id + " was changed on its way");
        }
      }
    }
  }

  private static boolean isSame(Source one, @Nullable Source other) throws IOException {
    return other != null && one.size() == other.size() && Arrays.equals(sum(one), sum(other));
  }

  private Path write(Source source) throws IOException {
    Path draft = to.newDraft();
    try (InputStream in = source.read(0, source.size());
        OutputStream out = to.write(draft)) {
      in.transferTo(out);
      return draft;
    } catch (IOException e) {
      Files.deleteIfExists(draft);
      throw e;
    }
  }

  private static byte[] sum(Source source) throws IOException {
    try {
      MessageDigest sum = MessageDigest.getInstance("SHA-256");
      try (InputStream in = new DigestInputStream(source.read(0, source.size()), sum)) {
        in.transferTo(OutputStream.nullOutputStream());
      }
      return sum.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }

  /**
   * Deletes the copies of files that were deleted during the migration, whose cleanup may already
   * have run.
   */
  private void dropForgotten(long before, List<Stored> page) throws IOException {
    Set<FileId> known = new HashSet<>();
    store.all(before, AT_ONCE).forEach(file -> known.add(file.file().fileId()));
    for (Stored file : page) {
      FileId id = file.file().fileId();
      if (!known.contains(id)) {
        to.remove(id);
      }
    }
  }
}
