package io.kodama.platform.blob.s3;

import io.kodama.platform.config.S3Config;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.services.s3.S3Client;

/** Stores named objects under one prefix of a bucket. Thread-safe and blocking. */
public final class S3Folder implements AutoCloseable {

  private final S3Config config;
  private final S3Client client;
  private final Calls calls;

  public S3Folder(S3Config config, Metrics metrics) {
    this.config = config;
    this.client = Clients.client(config, new S3Credentials(config));
    this.calls = new Calls(metrics);
  }

  /** A completely stored object. */
  public record Entry(String name, Instant keptAt) {}

  /** Lists the objects. Returns an empty list if the bucket does not exist. */
  public List<Entry> all() throws IOException {
    List<Entry> all = new ArrayList<>();
    String[] next = new String[1];
    try {
      do {
        var page =
            calls.ask(
                () ->
                    client.listObjectsV2(
                        list ->
                            list.bucket(config.bucket())
                                .prefix(config.prefix())
                                .continuationToken(next[0])));
        page.contents()
            .forEach(
                file ->
                    all.add(
                        new Entry(
                            file.key().substring(config.prefix().length()), file.lastModified())));
        next[0] = page.nextContinuationToken();
      } while (next[0] != null);
    } catch (Calls.Absent absent) {
      return List.of();
    }
    return all;
  }

  /** Uploads a file. On return it is completely stored. */
  public void keep(String name, Path file) throws IOException {
    Bucket.prepare(client, calls, config.bucket());
    new Upload(client, calls, config.bucket(), config.timeout()).send(config.prefix() + name, file);
  }

  public void remove(String name) throws IOException {
    calls.ask(
        () ->
            client.deleteObject(gone -> gone.bucket(config.bucket()).key(config.prefix() + name)));
  }

  @Override
  public void close() {
    client.close();
  }
}
