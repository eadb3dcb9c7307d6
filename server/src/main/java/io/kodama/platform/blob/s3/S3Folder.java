package io.kodama.platform.blob.s3;

import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;

/** Stores named objects under one prefix of a bucket. Thread-safe and blocking. */
public final class S3Folder implements AutoCloseable {

  private final S3Config config;
  private final S3Client client;
  private final S3RequestExecutor requests;

  public S3Folder(S3Config config, Metrics metrics) {
    this.config = config;
    this.client = S3ClientFactory.create(config, new S3Credentials(config));
    this.requests = new S3RequestExecutor(metrics);
  }

  /** A completely stored object. */
  public record Entry(String name, long size, Instant lastModified) {}

  /**
   * Lists the objects that are directly in a directory. Returns an empty list if the bucket does
   * not exist.
   *
   * @param directory empty, or ends with a slash
   */
  public List<Entry> list(String directory) throws IOException {
    List<Entry> all = new ArrayList<>();
    String[] next = new String[1];
    try {
      do {
        var page =
            requests.execute(
                () ->
                    client.listObjectsV2(
                        list ->
                            list.bucket(config.bucket())
                                .prefix(config.prefix() + directory)
                                .delimiter("/")
                                .continuationToken(next[0])));
        page.contents()
            .forEach(
                file ->
                    all.add(
                        new Entry(
                            file.key().substring(config.prefix().length()),
                            file.size(),
                            file.lastModified())));
        next[0] = page.nextContinuationToken();
      } while (next[0] != null);
    } catch (S3RequestExecutor.NotFoundException absent) {
      return List.of();
    }
    return all;
  }

  /** Uploads a file. On return it is completely stored. */
  public void put(String name, Path file) throws IOException {
    S3Buckets.ensureExists(client, requests, config.bucket());
    new S3Uploader(client, requests, config.bucket(), config.timeout())
        .upload(config.prefix() + name, file);
  }

  /** Downloads an object of a known size, and resumes after an interruption. */
  public InputStream open(String name, long size) throws IOException {
    return new S3DownloadStream(
        first ->
            requests.execute(
                () ->
                    client.getObject(
                        get ->
                            get.bucket(config.bucket())
                                .key(config.prefix() + name)
                                .range("bytes=" + first + "-" + (size - 1)))),
        0,
        size);
  }

  public void delete(String name) throws IOException {
    requests.execute(
        () ->
            client.deleteObject(
                request -> request.bucket(config.bucket()).key(config.prefix() + name)));
  }

  @Override
  public void close() {
    client.close();
  }
}
