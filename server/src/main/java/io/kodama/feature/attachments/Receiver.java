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

/** Takes in one file after the other, each with the memory of a few pages. Any thread; blocks. */
public final class Receiver {

  /** What stays free: the disk may be the one of the database, where messages come before files. */
  private static final long RESERVE_BYTES = 512L << 20;

  /** What takes a while to arrive: long enough for others to get ready. */
  private static final long LARGE = 256L << 10;

  private final FileVault vault;
  private final FileStore store;
  private final Quotas quotas;
  private final Looks looks;
  private final LongSupplier ids;
  private final InstantSource clock;
  private final Buffers buffers = new Buffers();

  /** Who may work at a piece of a file: half the cores, so that messages never wait for files. */
  private final Semaphore hands =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  /**
   * @param ids new ids, unique in the system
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
   * A file on its way.
   *
   * @param name as its sender has it
   * @param size how many bytes its sender says there are, or a few less; -1 when nobody said
   * @param bytes to the end; whatever they throw ends the file
   * @param sha256 what the sender says the bytes come to; null when nothing was said
   */
  public record Incoming(
      RoomId room,
      UserId sender,
      String name,
      long size,
      InputStream bytes,
      @Nullable ByteBuffer sha256) {}

  /** What became of a file. */
  public sealed interface Outcome {

    /** It can no longer be lost, and waits for its message. */
    record Kept(Attachment file) implements Outcome {}

    /** It has more bytes than it may. */
    record TooLarge() implements Outcome {}

    /** Other bytes came than were sent. */
    record Damaged() implements Outcome {}

    /** There is no room for it. */
    record DiskFull() implements Outcome {}

    /** It is more than the server or its sender may keep. */
    record OverQuota(Held.Full quota) implements Outcome {}
  }

  /** What is in the way of a file of so many bytes, before any of them come. */
  Optional<Held.Full> inTheWay(UserId sender, long size) {
    try (Allowance allowance = quotas.begin(new FileId(ids.getAsLong()), sender)) {
      return allowance.reserve(size);
    }
  }

  /** Whether files may still come. */
  boolean hasRoom() {
    return vault.freeBytes() >= RESERVE_BYTES;
  }

  /**
   * @param maxBytes how large it may be
   * @throws IOException when it cannot be written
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
    // Whatever happens on the way: somebody knows that there may be bytes to remove.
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
