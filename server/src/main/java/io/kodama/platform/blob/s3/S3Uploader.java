package io.kodama.platform.blob.s3;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.io.input.BoundedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * Uploads files to S3. A large file is sent as a sequential multipart upload, which is aborted if a
 * part fails. Thread-safe and blocking.
 *
 * @param timeout allowed once per request, plus once per MiB
 */
record S3Uploader(S3Client client, S3RequestExecutor requests, String bucket, Duration timeout) {

  private static final Logger LOG = LoggerFactory.getLogger(S3Uploader.class);
  private static final String CONTENT_TYPE = "application/octet-stream";
  private static final long MIB = 1 << 20;

  /** The minimum part size. All parts but the last have the same size, as some stores require. */
  private static final long MIN_PART_BYTES = 16 * MIB;

  /** The S3 limit. */
  private static final int MAX_PARTS = 10_000;

  /** Uploads a file. On return it is completely stored. */
  void upload(String key, Path file) throws IOException {
    long size = Files.size(file);
    if (size > MIN_PART_BYTES) {
      uploadMultipart(key, file, size);
      return;
    }
    requests.executeUnlimited(
        () ->
            client.putObject(
                put ->
                    put.bucket(bucket)
                        .key(key)
                        .contentType(CONTENT_TYPE)
                        .overrideConfiguration(limit -> limit.apiCallTimeout(timeoutFor(size))),
                body(file, 0, size)));
  }

  private Duration timeoutFor(long bytes) {
    return timeout.multipliedBy(1 + (bytes + MIB - 1) / MIB);
  }

  private static RequestBody body(Path file, long from, long length) {
    return RequestBody.fromContentProvider(
        () -> openRange(file, from, length), length, CONTENT_TYPE);
  }

  private static InputStream openRange(Path file, long from, long length) {
    try {
      InputStream rest = Channels.newInputStream(FileChannel.open(file).position(from));
      return BoundedInputStream.builder().setInputStream(rest).setMaxCount(length).get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the part size for a file, rounded up to whole MiB. */
  static long partSize(long size) {
    long minimum = (size + MAX_PARTS - 1) / MAX_PARTS;
    return Math.max(MIN_PART_BYTES, (minimum + MIB - 1) / MIB * MIB);
  }

  private void uploadMultipart(String key, Path file, long size) throws IOException {
    String uploadId =
        requests
            .executeUnlimited(
                () ->
                    client.createMultipartUpload(
                        begin -> begin.bucket(bucket).key(key).contentType(CONTENT_TYPE)))
            .uploadId();
    boolean isComplete = false;
    try {
      List<CompletedPart> parts = new ArrayList<>();
      long partSize = partSize(size);
      for (long from = 0; from < size; from += partSize) {
        parts.add(
            uploadPart(
                key, uploadId, parts.size() + 1, file, from, Math.min(partSize, size - from)));
      }
      requests.executeUnlimited(
          () ->
              client.completeMultipartUpload(
                  end ->
                      end.bucket(bucket)
                          .key(key)
                          .uploadId(uploadId)
                          .multipartUpload(all -> all.parts(parts))
                          // Some stores assemble the parts before they respond.
                          .overrideConfiguration(limit -> limit.apiCallTimeout(timeoutFor(size)))));
      isComplete = true;
    } finally {
      if (!isComplete) {
        abort(key, uploadId);
      }
    }
  }

  private CompletedPart uploadPart(
      String key, String uploadId, int number, Path file, long from, long length)
      throws IOException {
    var sent =
        requests.executeUnlimited(
            () ->
                client.uploadPart(
                    part ->
                        part.bucket(bucket)
                            .key(key)
                            .uploadId(uploadId)
                            .partNumber(number)
                            .overrideConfiguration(
                                limit -> limit.apiCallTimeout(timeoutFor(length))),
                    body(file, from, length)));
    return CompletedPart.builder()
        .partNumber(number)
        .eTag(sent.eTag())
        .checksumCRC32(sent.checksumCRC32())
        .build();
  }

  private void abort(String key, String uploadId) {
    try {
      requests.execute(
          () ->
              client.abortMultipartUpload(
                  abort -> abort.bucket(bucket).key(key).uploadId(uploadId)));
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log(
              "Failed to abort the multipart upload of {}; its parts remain in S3 until a lifecycle"
                  + " rule removes them",
              key);
    }
  }
}
