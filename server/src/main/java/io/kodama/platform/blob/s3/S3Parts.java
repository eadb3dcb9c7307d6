package io.kodama.platform.blob.s3;

import io.kodama.model.UploadId;
import io.kodama.platform.blob.UploadParts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores each upload part as a separate object under its upload's prefix, next to the files of an
 * {@link S3Vault}.
 */
final class S3Parts implements UploadParts {

  private final S3Client client;
  private final Calls calls;
  private final Upload upload;
  private final String bucket;
  private final String prefix;

  /**
   * @param prefix the prefix of all keys
   */
  S3Parts(S3Client client, Calls calls, Upload upload, String bucket, String prefix) {
    this.client = client;
    this.calls = calls;
    this.upload = upload;
    this.bucket = bucket;
    this.prefix = prefix;
  }

  private String home(UploadId id) {
    return prefix + id + "/";
  }

  @Override
  public void keep(UploadId id, long part, Path draft) throws IOException {
    upload.send(home(id) + part, draft);
    Files.deleteIfExists(draft);
  }

  @Override
  public InputStream read(UploadId id, long part) throws IOException {
    return calls.ask(() -> client.getObject(get -> get.bucket(bucket).key(home(id) + part)));
  }

  @Override
  public void remove(UploadId id) throws IOException {
    ListObjectsV2Response some = list(home(id), "");
    while (!some.contents().isEmpty()) {
      for (S3Object part : some.contents()) {
        calls.ask(() -> client.deleteObject(gone -> gone.bucket(bucket).key(part.key())));
      }
      some = list(home(id), some.contents().getLast().key());
    }
  }

  private ListObjectsV2Response list(String beginning, String after) throws IOException {
    return calls.ask(
        () ->
            client.listObjectsV2(
                all ->
                    all.bucket(bucket)
                        .prefix(beginning)
                        .startAfter(after.isEmpty() ? null : after)));
  }

  @Override
  public void removeUntouched(Instant since) throws IOException {
    Map<String, Instant> touched = new HashMap<>();
    List<S3Object> some = list(prefix, "").contents();
    while (!some.isEmpty()) {
      for (S3Object part : some) {
        String id = part.key().substring(prefix.length()).split("/", 2)[0];
        touched.merge(id, part.lastModified(), (a, b) -> a.isAfter(b) ? a : b);
      }
      some = list(prefix, some.getLast().key()).contents();
    }
    for (Map.Entry<String, Instant> one : touched.entrySet()) {
      UploadId id = UploadId.parse(one.getKey()).orElse(null);
      if (id != null && one.getValue().isBefore(since)) {
        remove(id);
      }
    }
  }
}
