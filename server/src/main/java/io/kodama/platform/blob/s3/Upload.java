package io.kodama.platform.blob.s3;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/**
 * Uploads files to S3. A large file is sent as a sequential multipart upload, which is aborted if a
 * part fails. Thread-safe and blocking.
 */
final class Upload {

  private static final Logger LOG = LoggerFactory.getLogger(Upload.class);
  private static final String TYPE = "application/octet-stream";
  private static final long MIB = 1 << 20;

  /** The minimum part size. All parts but the last have the same size, as some stores require. */
  private static final long PART = 16 * MIB;

  /** The S3 limit. */
  private static final int MOST_PARTS = 10_000;

  private final S3Client client;
  private final Calls calls;
  private final String bucket;
  private final Duration timeout;

  /**
   * @param timeout allowed once per request, plus once per MiB
   */
  Upload(S3Client client, Calls calls, String bucket, Duration timeout) {
    this.client = client;
    this.calls = calls;
    this.bucket = bucket;
    this.timeout = timeout;
  }

  /** Uploads a file. On return it is completely stored. */
  void send(String key, Path file) throws IOException {
    long size = Files.size(file);
    if (size > PART) {
      sendInParts(key, file, size);
      return;
    }
    calls.send(
        () ->
            client.putObject(
                put ->
                    put.bucket(bucket)
                        .key(key)
                        .contentType(TYPE)
                        .overrideConfiguration(limit -> limit.apiCallTimeout(longest(size))),
                body(file, 0, size)));
  }

  private Duration longest(long bytes) {
    return timeout.multipliedBy(1 + (bytes + MIB - 1) / MIB);
  }

  private static RequestBody body(Path file, long from, long length) {
    return RequestBody.fromContentProvider(() -> FilePart.open(file, from, length), length, TYPE);
  }

  /** Returns the part size for a file, rounded up to whole MiB. */
  static long partSize(long size) {
    long least = (size + MOST_PARTS - 1) / MOST_PARTS;
    return Math.max(PART, (least + MIB - 1) / MIB * MIB);
  }

  private void sendInParts(String key, Path file, long size) throws IOException {
    String upload =
        calls
            .send(
                () ->
                    client.createMultipartUpload(
                        begin -> begin.bucket(bucket).key(key).contentType(TYPE)))
            .uploadId();
    boolean isWhole = false;
    try {
      List<CompletedPart> parts = new ArrayList<>();
      long partSize = partSize(size);
      for (long from = 0; from < size; from += partSize) {
        parts.add(
            sendPart(key, upload, parts.size() + 1, file, from, Math.min(partSize, size - from)));
      }
      calls.send(
          () ->
              client.completeMultipartUpload(
                  end ->
                      end.bucket(bucket)
                          .key(key)
                          .uploadId(upload)
                          .multipartUpload(all -> all.parts(parts))
                          // Some stores assemble the parts before they respond.
                          .overrideConfiguration(limit -> limit.apiCallTimeout(longest(size)))));
      isWhole = true;
    } finally {
      if (!isWhole) {
        abort(key, upload);
      }
    }
  }

  private CompletedPart sendPart(
      String key, String upload, int number, Path file, long from, long length) throws IOException {
    var sent =
        calls.send(
            () ->
                client.uploadPart(
                    part ->
                        part.bucket(bucket)
                            .key(key)
                            .uploadId(upload)
                            .partNumber(number)
                            .overrideConfiguration(limit -> limit.apiCallTimeout(longest(length))),
                    body(file, from, length)));
    return CompletedPart.builder()
        .partNumber(number)
        .eTag(sent.eTag())
        .checksumCRC32(sent.checksumCRC32())
        .build();
  }

  private void abort(String key, String upload) {
    try {
      calls.ask(
          () ->
              client.abortMultipartUpload(abort -> abort.bucket(bucket).key(key).uploadId(upload)));
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("parts of {} stay in the store until its own rules remove them", key);
    }
  }
}
