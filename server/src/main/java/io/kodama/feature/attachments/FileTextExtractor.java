package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileTextStore.SharedText;
import io.kodama.feature.attachments.TextAttemptStore.Claim;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.fileworker.Extraction;
import io.kodama.platform.fileworker.FileWorker;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/**
 * Scans a stored file, and finds the text of its content or passes it to a worker process.
 * Blocking.
 *
 * @param blobs must find forwarded files
 */
record FileTextExtractor(
    BlobStore blobs,
    StoredFileScanner scanner,
    FileTextStore texts,
    FileWorker worker,
    Sleeper sleeper) {

  /** Larger files go straight to the retries. */
  private static final long MAX_FIRST_BYTES = 32L << 20;

  interface Sleeper {
    void sleep(Duration duration) throws InterruptedException;
  }

  sealed interface Outcome {
    record Parsed(DocumentFormat format, Extraction result) implements Outcome {}

    /** The text of this content is already stored. */
    record Known(SharedText text) implements Outcome {}

    record NotADocument() implements Outcome {}

    /** The file needs more time than a first attempt has. */
    record TooSlow() implements Outcome {}

    /** The virus scanner rejected the file. */
    record Rejected() implements Outcome {}

    record Missing() implements Outcome {}
  }

  boolean isScanning() {
    return scanner.policy().isScanning();
  }

  /**
   * @throws IOException if the blob store, the virus scanner or a worker process is unavailable
   */
  Outcome extract(Claim claim, TextLane lane) throws IOException, InterruptedException {
    if (claim.isInfected() && isScanning()) {
      return new Outcome.Rejected();
    }
    Blob blob = blobs.find(claim.file()).orElse(null);
    if (blob == null) {
      return new Outcome.Missing();
    }
    DocumentFormat format =
        DocumentFormat.detect(readHead(blob), claim.contentType(), claim.name(), blob.size())
            .orElse(null);
    if (format == null) {
      return new Outcome.NotADocument();
    }
    long length = format.bytesToRead(blob.size());
    if (lane == TextLane.NEW_FILES && length > MAX_FIRST_BYTES) {
      return new Outcome.TooSlow();
    }
    if (!scanner.isExportable(claim.file(), blob)) {
      return new Outcome.Rejected();
    }
    SharedText known = texts.findShared(claim.file(), format).orElse(null);
    if (known != null) {
      return known.isKnownToUser() || lane == TextLane.OUTDATED_FILES
          ? new Outcome.Known(known)
          : imitateExtraction(known, lane);
    }
    try (LocalBlob local = LocalBlob.of(blobs, blob, length)) {
      // Outdated files have one share together, so that they make way for every user.
      FileWorker share = lane == TextLane.OUTDATED_FILES ? worker : worker.forUser(claim.sender());
      Extraction result = share.extractText(local.path(), format);
      return lane == TextLane.NEW_FILES && result.end() == Extraction.End.TIMED_OUT
          ? new Outcome.TooSlow()
          : new Outcome.Parsed(format, result);
    }
  }

  /** A file that became searchable at once would reveal that another user has sent it. */
  private Outcome imitateExtraction(SharedText text, TextLane lane) throws InterruptedException {
    Duration duration = Duration.ofMillis(text.durationMs());
    boolean isTooSlow = lane == TextLane.NEW_FILES && duration.compareTo(worker.timeout()) > 0;
    sleeper.sleep(isTooSlow ? worker.timeout() : duration);
    return isTooSlow ? new Outcome.TooSlow() : new Outcome.Known(text);
  }

  private static byte[] readHead(Blob blob) throws IOException {
    int length = (int) Math.min(blob.size(), DocumentFormat.HEAD_BYTES);
    if (length == 0) {
      return new byte[0];
    }
    try (InputStream in = blob.read(0, length)) {
      return in.readNBytes(length);
    }
  }
}
