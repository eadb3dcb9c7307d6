package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileFigureStore.Held;
import io.kodama.feature.attachments.Receiver.Incoming;
import io.kodama.feature.attachments.Turns.Turn;
import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UploadId;
import io.kodama.model.UserId;
import io.kodama.platform.blob.Buffers;
import io.kodama.platform.blob.Buffers.Loan;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.UploadParts;
import io.kodama.platform.runtime.PeriodicTask;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles resumable uploads. Received bytes are stored in parts. After the last byte, the parts go
 * through the {@link Receiver} like any other file. Each request may reach a different server, so
 * all shared state is in the store and the parts. Thread-safe and blocking.
 */
public final class Uploads implements AutoCloseable {

  /** How long an inactive upload is kept. */
  public static final Duration LIFE = Duration.ofDays(1);

  private static final Logger LOG = LoggerFactory.getLogger(Uploads.class);
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration PERIOD = Duration.ofMinutes(1);
  private static final Duration SWEEP = Duration.ofHours(12);
  private static final int AT_ONCE = 100;

  private final PartWriter.Place place;
  private final FileStore files;
  private final Receiver receiver;
  private final Buffers buffers = new Buffers();
  private final Turns turns = new Turns(PATIENCE);
  private final PeriodicTask cleaning =
      new PeriodicTask("upload-remover", PERIOD, this::removeExpired);
  private final PeriodicTask sweeping = new PeriodicTask("upload-sweeper", SWEEP, this::removeLeft);

  /**
   * @param ids generates system-wide unique ids
   */
  public Uploads(
      FileVault vault,
      UploadParts parts,
      UploadStore store,
      FileStore files,
      Receiver receiver,
      LongSupplier ids,
      InstantSource clock) {
    this.place = new PartWriter.Place(vault, parts, store, ids, clock, LIFE);
    this.files = files;
    this.receiver = receiver;
  }

  /** The state of an upload after a request. */
  public sealed interface Outcome {

    /** More bytes are expected. */
    record Begun(Upload upload) implements Outcome {}

    /** The upload is complete and produced this file. */
    record Complete(Upload upload, Attachment file) implements Outcome {}

    /** The request's offset does not match the number of bytes received. */
    record OtherOffset(long received) implements Outcome {}

    /** More bytes were sent than declared. */
    record TooLong() implements Outcome {}

    /** A newer request has taken over the upload. */
    record Overtaken() implements Outcome {}

    /** Another request holds the upload, for example while it assembles the file. */
    record Busy() implements Outcome {}

    /** The disk is full. */
    record DiskFull() implements Outcome {}

    /** The file exceeds the quota of the server or of its sender. */
    record OverQuota(Held.Full quota) implements Outcome {}

    /** The upload does not exist or has expired. */
    record Absent() implements Outcome {}
  }

  /** Starts the periodic cleanup. */
  public void start() {
    cleaning.startLater();
    sweeping.start();
  }

  /**
   * Creates an upload.
   *
   * @param length in bytes
   * @param metadata a header that {@link Metadata} can parse
   */
  public Outcome begin(RoomId room, UserId sender, long length, String metadata) {
    Instant now = place.clock().instant();
    Optional<Held.Full> full =
        receiver.inTheWay(sender, length + place.store().unfinishedBytes(sender, now));
    if (full.isPresent()) {
      return new Outcome.OverQuota(full.get());
    }
    Upload upload =
        new Upload(
            new UploadId(place.ids().getAsLong()),
            room,
            sender,
            length,
            metadata,
            0,
            now.plus(LIFE),
            null);
    place.store().add(upload);
    return new Outcome.Begun(upload);
  }

  /**
   * Returns the upload's state after preempting any active request, so that the sender can resume
   * from it.
   */
  public Outcome look(Upload asked) throws IOException {
    try (Turn turn = turns.take(asked.uploadId(), () -> {}).orElse(null)) {
      if (turn == null) {
        return new Outcome.Busy();
      }
      place.store().takeTurn(asked.uploadId());
      return state(asked);
    }
  }

  /** Finds a user's upload in a room. The caller must have checked membership. */
  public Optional<Upload> find(UploadId upload, RoomId room, UserId sender) {
    return place.store().find(upload, room, sender, place.clock().instant());
  }

  private Outcome state(Upload asked) throws IOException {
    Optional<Upload> found = find(asked.uploadId(), asked.room(), asked.sender());
    if (found.isEmpty()) {
      return new Outcome.Absent();
    }
    return found.get().isWhole() ? complete(found.get()) : new Outcome.Begun(found.get());
  }

  /**
   * Appends bytes. If reading throws an exception, the bytes received before it are kept.
   *
   * @param offset the position of these bytes in the file
   * @param bytes closed by another thread if a newer request takes over
   * @throws IOException if the bytes cannot be stored
   */
  public Outcome append(Upload asked, long offset, InputStream bytes) throws IOException {
    try (Turn turn = turns.take(asked.uploadId(), bytes).orElse(null)) {
      if (turn == null) {
        return new Outcome.Busy();
      }
      Optional<Upload> found = find(asked.uploadId(), asked.room(), asked.sender());
      if (found.isEmpty()) {
        return new Outcome.Absent();
      }
      Upload upload = found.get();
      if (upload.received() != offset) {
        return new Outcome.OtherOffset(upload.received());
      }
      long number = place.store().takeTurn(upload.uploadId());
      try (PartWriter writer = new PartWriter(place, upload, number)) {
        Outcome refused = write(bytes, upload.length(), writer);
        if (refused != null) {
          return refused;
        }
        return writer.isOvertaken() ? new Outcome.Overtaken() : state(upload);
      }
    }
  }

  private @Nullable Outcome write(InputStream bytes, long length, PartWriter writer)
      throws IOException {
    try (Loan loan = buffers.lend()) {
      byte[] buffer = loan.bytes();
      for (int read = bytes.read(buffer);
          read >= 0 && !writer.isOvertaken();
          read = bytes.read(buffer)) {
        if (writer.received() + read > length) {
          return new Outcome.TooLong();
        }
        if (writer.isBetweenParts() && !receiver.hasRoom()) {
          return new Outcome.DiskFull();
        }
        writer.write(buffer, read, bytes.available() == 0);
      }
      return null;
    } finally {
      writer.keep();
    }
  }

  private Outcome complete(Upload upload) throws IOException {
    FileId known = upload.file();
    if (known != null) {
      return files.visible(List.of(known), upload.sender()).stream()
          .findFirst()
          .<Outcome>map(file -> new Outcome.Complete(upload, file))
          .orElseGet(Outcome.Absent::new);
    }
    String name = Metadata.of(upload.metadata()).flatMap(Metadata::fileName).orElse("");
    List<Long> parts = place.store().parts(upload.uploadId());
    try (InputStream bytes = new PartsStream(place.parts(), upload.uploadId(), parts)) {
      Incoming incoming =
          new Incoming(upload.room(), upload.sender(), name, upload.length(), bytes, null);
      return switch (receiver.receive(incoming, upload.length())) {
        case Receiver.Outcome.Kept(Attachment file) -> completed(upload, file);
        case Receiver.Outcome.DiskFull() -> new Outcome.DiskFull();
        case Receiver.Outcome.OverQuota(Held.Full full) -> new Outcome.OverQuota(full);
        case Receiver.Outcome.TooLarge(), Receiver.Outcome.Damaged() ->
            throw new IOException("the parts of upload " + upload.uploadId() + " do not fit");
      };
    }
  }

  private Outcome completed(Upload upload, Attachment file) throws IOException {
    if (!place
        .store()
        .complete(upload.uploadId(), file.fileId(), place.clock().instant().plus(LIFE))) {
      files.remove(file.fileId(), upload.sender()); // another server completed it first
      return state(upload);
    }
    place.parts().remove(upload.uploadId());
    return new Outcome.Complete(upload, file);
  }

  /** Terminates an upload. A file that it already produced is kept. */
  public void end(Upload upload) throws IOException {
    try (Turn turn = turns.take(upload.uploadId(), () -> {}).orElse(null)) {
      LOG.debug("upload {} ends with {}", upload.uploadId(), turn);
      remove(upload.uploadId());
    }
  }

  private void remove(UploadId upload) throws IOException {
    place.store().takeTurn(upload); // fences out any active writer
    place.parts().remove(upload);
    place.store().remove(upload);
  }

  /** Deletes expired uploads. */
  public void removeExpired() {
    List<UploadId> expired = place.store().expired(place.clock().instant(), AT_ONCE);
    while (!expired.isEmpty()) {
      int removed = 0;
      for (UploadId upload : expired) {
        try {
          remove(upload);
          removed++;
        } catch (IOException e) {
          cleaning.failed(new IOException("cannot remove upload " + upload, e));
        }
      }
      expired =
          removed == AT_ONCE ? place.store().expired(place.clock().instant(), AT_ONCE) : List.of();
    }
  }

  /** Deletes orphaned parts left by a crash. */
  private void removeLeft() {
    try {
      place.parts().removeUntouched(place.clock().instant().minus(LIFE.multipliedBy(2)));
    } catch (IOException e) {
      sweeping.failed(e);
    }
  }

  @Override
  public void close() {
    cleaning.close();
    sweeping.close();
  }
}
