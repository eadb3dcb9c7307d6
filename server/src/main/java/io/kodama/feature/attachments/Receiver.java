package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileFigureStore.Held;
import io.kodama.feature.attachments.FileStore.NewFile;
import io.kodama.feature.attachments.Looks.Look;
import io.kodama.feature.attachments.Quotas.Allowance;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Buffers;
import io.kodama.platform.blob.Buffers.Loan;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.image.Previews;
import io.kodama.platform.media.ContentType;
import io.kodama.platform.media.FileName;
import io.kodama.platform.media.Places;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives and stores uploaded files, using a small fixed buffer for each. Thread-safe and
 * blocking.
 */
public final class Receiver {

  /**
   * Space that is kept free, because the database may share the disk and messages take priority
   * over files.
   */
  private static final long RESERVE_BYTES = 512L << 20;

  /** A larger file takes long enough to arrive that the thumbnail generator can warm up. */
  private static final long LARGE = 256L << 10;

  private final FileVault vault;
  private final FileStore store;
  private final Quotas quotas;
  private final Looks looks;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Buffers buffers = new Buffers();

  /** Limits hashing and writing to half of the cores, so that uploads never delay messages. */
  private final Semaphore hands =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  /**
   * @param ids generates system-wide unique ids
   */
  public Receiver(
      FileVault vault,
      FileStore store,
      Quotas quotas,
      Previews previews,
      LongSupplier ids,
      InstantSource clock) {
    this.vault = vault;
    this.store = store;
    this.quotas = quotas;
    this.looks = new Looks(vault, previews);
    this.ids = ids;
    this.clock = clock;
  }

  /**
   * An incoming file.
   *
   * @param name the name given by the sender
   * @param size the declared size, or slightly less; -1 if unknown
   * @param bytes read to the end; an exception aborts the upload
   * @param sha256 the declared digest, or null
   */
  public record Incoming(
      RoomId room,
      UserId sender,
      String name,
      long size,
      InputStream bytes,
      @Nullable ByteBuffer sha256) {}

  /** The result of an upload. */
  public sealed interface Outcome {

    /** The file is stored durably and can be attached to a message. */
    record Kept(Attachment file) implements Outcome {}

    /** The file exceeds the size limit. */
    record TooLarge() implements Outcome {}

    /** The received bytes do not match the declared digest. */
    record Damaged() implements Outcome {}

    /** The disk is full. */
    record DiskFull() implements Outcome {}

    /** The file exceeds the quota of the server or of its sender. */
    record OverQuota(Held.Full quota) implements Outcome {}
  }

  /** Returns the quota that a file of this size would exceed, before any bytes are received. */
  Optional<Held.Full> inTheWay(UserId sender, long size) {
    try (Allowance allowance = quotas.begin(new FileId(ids.getAsLong()), sender)) {
      return allowance.reserve(size);
    }
  }

  /** Returns whether there is enough disk space to accept files. */
  boolean hasRoom() {
    return vault.freeBytes() >= RESERVE_BYTES;
  }

  /**
   * Receives a file.
   *
   * @param maxBytes the size limit
   * @throws IOException if the file cannot be written
   */
  public Outcome receive(Incoming incoming, long maxBytes) throws IOException {
    if (!hasRoom()) {
      return new Outcome.DiskFull();
    }
    FileId id = new FileId(ids.getAsLong());
    try (Allowance allowance = quotas.begin(id, incoming.sender())) {
      Optional<Held.Full> full =
          incoming.size() < 0 ? allowance.grow(0) : allowance.reserve(incoming.size());
      return full.isPresent()
          ? new Outcome.OverQuota(full.get())
          : receive(id, incoming, maxBytes, allowance);
    }
  }

  private Outcome receive(FileId id, Incoming incoming, long maxBytes, Allowance allowance)
      throws IOException {
    Path draft = vault.newDraft();
    try {
      MessageDigest sum = sha256();
      Outcome failure = write(incoming, draft, maxBytes, sum, allowance);
      if (failure != null) {
        return failure;
      }
      byte[] sha256 = sum.digest();
      if (incoming.sha256() != null && !ByteBuffer.wrap(sha256).equals(incoming.sha256())) {
        return new Outcome.Damaged();
      }
      return new Outcome.Kept(keep(id, incoming, draft, sha256));
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private @Nullable Outcome write(
      Incoming incoming, Path draft, long maxBytes, MessageDigest sum, Allowance allowance)
      throws IOException {
    long written = 0;
    long checked = 0;
    try (Loan loan = buffers.lend();
        OutputStream out = vault.write(draft)) {
      InputStream in = incoming.bytes();
      byte[] buffer = loan.bytes();
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        if (written == 0 && incoming.size() > LARGE) {
          looks.expect(buffer, read, incoming.name());
        }
        written += read;
        if (written > maxBytes) {
          return new Outcome.TooLarge();
        }
        Optional<Held.Full> full = allowance.grow(written);
        if (full.isPresent()) {
          return new Outcome.OverQuota(full.get());
        }
        if (written - checked > RESERVE_BYTES / 8) {
          checked = written;
          if (!hasRoom()) {
            return new Outcome.DiskFull();
          }
        }
        hands.acquireUninterruptibly();
        try {
          sum.update(buffer, 0, read);
          out.write(buffer, 0, read);
        } finally {
          hands.release();
        }
      }
    }
    return null;
  }

  private Attachment keep(FileId id, Incoming incoming, Path draft, byte[] received)
      throws IOException {
    String name = FileName.of(incoming.name());
    String type = ContentType.of(beginning(draft), name);
    byte[] kept = Places.remove(draft, type) ? sum(draft) : received;
    // Record the id first, so that the bytes are cleaned up if a later step fails.
    store.expect(id);
    Look look = looks.of(id, draft, type);
    Attachment file =
        new Attachment(
            id, name, type, Files.size(draft), look.shape(), look.durationMs(), look.previews());
    vault.keep(id, draft);
    store.add(
        new NewFile(
            file,
            incoming.room(),
            incoming.sender(),
            ByteBuffer.wrap(kept).asReadOnlyBuffer(),
            clock.instant().truncatedTo(ChronoUnit.MILLIS)));
    return file;
  }

  private static byte[] beginning(Path draft) throws IOException {
    try (InputStream in = Files.newInputStream(draft)) {
      return in.readNBytes(ContentType.BEGINNING);
    }
  }

  private static byte[] sum(Path file) throws IOException {
    MessageDigest sum = sha256();
    byte[] buffer = new byte[Buffers.BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        sum.update(buffer, 0, read);
      }
    }
    return sum.digest();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
