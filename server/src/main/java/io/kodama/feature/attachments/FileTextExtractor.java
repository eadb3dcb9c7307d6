package io.kodama.feature.attachments;

import io.kodama.feature.attachments.FileTextStore.Claim;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.document.DocumentFormat;
import io.kodama.platform.document.DocumentText;
import io.kodama.platform.fileworker.FileWorker;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans a stored file and passes it to the worker process. Blocking.
 *
 * @param blobs must find forwarded files
 */
record FileTextExtractor(BlobStore blobs, StoredFileScanner scanner, FileWorker worker) {

  private static final Logger LOG = LoggerFactory.getLogger(FileTextExtractor.class);

  enum Outcome {
    /** Another attempt would find no more text. */
    DONE,
    /** The file needs more time. */
    TOO_SLOW,
    /** The virus scanner rejected the file. */
    REJECTED,
    /** The blob is missing, or the process crashed. */
    FAILED
  }

  boolean isScanning() {
    return scanner.policy().isScanning();
  }

  /**
   * Adds the passages of a file to {@code text}, which may be incomplete with any outcome.
   *
   * @param maxBytes a larger file is {@link Outcome#TOO_SLOW} to scan and to copy
   * @throws IOException if the blob store or the virus scanner is unavailable
   */
  Outcome extract(Claim claim, long maxBytes, DocumentText text) throws IOException {
    if (claim.isInfected() && isScanning()) {
      return Outcome.REJECTED;
    }
    Blob blob = blobs.find(claim.file()).orElse(null);
    if (blob == null) {
      return Outcome.FAILED;
    }
    DocumentFormat format =
        DocumentFormat.detect(readHead(blob), claim.contentType(), claim.name(), blob.size())
            .orElse(null);
    if (format == null) {
      return Outcome.DONE;
    }
    if (blob.size() > maxBytes) {
      return Outcome.TOO_SLOW;
    }
    if (!scanner.isExportable(claim.file(), blob)) {
      return Outcome.REJECTED;
    }
    try (LocalBlob local = LocalBlob.of(blobs, blob, format.bytesToRead(blob.size()))) {
      return parse(claim, local.path(), format, text);
    }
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

  private Outcome parse(Claim claim, Path file, DocumentFormat format, DocumentText text) {
    try {
      worker.extractText(file, format, text);
      return Outcome.DONE;
    } catch (FileWorker.TooLargeException e) {
      return Outcome.DONE;
    } catch (FileWorker.TimedOutException e) {
      return Outcome.TOO_SLOW;
    } catch (IOException e) {
      LOG.debug("Failed to extract the text of file {}: {}", claim.file(), e.toString());
      return Outcome.FAILED;
    }
  }
}
