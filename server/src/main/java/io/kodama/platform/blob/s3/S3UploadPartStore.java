package io.kodama.platform.blob.s3;

import io.kodama.model.UploadId;
import io.kodama.platform.blob.UploadPartStore;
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
 * {@link S3BlobStore}.
 *
 * @param prefix the prefix of all keys
 */
record S3UploadPartStore(
    S3Client client, S3RequestExecutor requests, S3Uploader uploader, String bucket, String prefix)
    implements UploadPartStore {

  private String prefixOf(UploadId id) {
    return prefix + id + "/";
  }

  @Override
  public void put(UploadId id, long part, Path tempFile) throws IOException {
    uploader.upload(prefixOf(id) + part, tempFile);
    Files.deleteIfExists(tempFile);
  }

  @Override
  public InputStream read(UploadId id, long part) throws IOException {
    return requests.execute(
        () -> client.getObject(get -> get.bucket(bucket).key(prefixOf(id) + part)));
  }

  @Override
  public void delete(UploadId id) throws IOException {
    ListObjectsV2Response page = list(prefixOf(id), "");
    while (!page.contents().isEmpty()) {
      for (S3Object part : page.contents()) {
        requests.execute(
            () -> client.deleteObject(request -> request.bucket(bucket).key(part.key())));
      }
      page = list(prefixOf(id), page.contents().getLast().key());
    }
  }

  private ListObjectsV2Response list(String keyPrefix, String after) throws IOException {
    return requests.execute(
        () ->
            client.listObjectsV2(
                all ->
                    all.bucket(bucket)
                        .prefix(keyPrefix)
                        .startAfter(after.isEmpty() ? null : after)));
  }

  @Override
  public void deleteUnmodifiedSince(Instant since) throws IOException {
    Map<String, Instant> lastModified = new HashMap<>();
    List<S3Object> page = list(prefix, "").contents();
    while (!page.isEmpty()) {
      for (S3Object part : page) {
        String id = part.key().substring(prefix.length()).split("/", 2)[0];
        lastModified.merge(id, part.lastModified(), (a, b) -> a.isAfter(b) ? a : b);
      }
      page = list(prefix, page.getLast().key()).contents();
    }
    for (Map.Entry<String, Instant> one : lastModified.entrySet()) {
      UploadId id = UploadId.parse(one.getKey()).orElse(null);
      if (id != null && one.getValue().isBefore(since)) {
        delete(id);
      }
    }
  }
}
