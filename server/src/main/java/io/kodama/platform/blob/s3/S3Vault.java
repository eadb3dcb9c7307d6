package io.kodama.platform.blob.s3;

import io.kodama.model.FileId;
import io.kodama.platform.blob.Drafts;
import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.Source;
import io.kodama.platform.blob.SyncTurns;
import io.kodama.platform.blob.UploadParts;
import io.kodama.platform.config.S3Config;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * Stores files in an S3 bucket. An object is visible only when it is complete. No connection state
 * is kept, so the store may start after this process or restart while it runs.
 */
public final class S3Vault implements FileVault, AutoCloseable {

  private final S3Config config;
  private final Drafts drafts;
  private final S3Client client;
  private final Calls calls;
  private final Upload upload;
  private final Optional<Links> links;

  /**
   * @param clock determines the start time of presigned URLs
   * @throws IOException if the folder for temporary files cannot be used
   */
  public S3Vault(S3Config config, Metrics metrics, InstantSource clock) throws IOException {
    this.config = config;
    this.drafts = new Drafts(config.drafts(), new SyncTurns());
    S3Credentials credentials = new S3Credentials(config);
    this.client = Clients.client(config, credentials);
    this.calls = new Calls(metrics);
    this.upload = new Upload(client, calls, config.bucket(), config.timeout());
    this.links =
        config.publicEndpoint().map(endpoint -> new Links(config, credentials, endpoint, clock));
  }

  /**
   * Creates the bucket if it does not exist.
   *
   * @throws RefusedException if the credentials do not permit it
   * @throws IOException if the store is unavailable
   */
  public void prepare() throws IOException {
    Bucket.prepare(client, calls, config.bucket());
  }

  /** Returns the store for resumable upload parts, in the same bucket. */
  public UploadParts parts() {
    return new S3Parts(client, calls, upload, config.bucket(), config.prefix() + "uploads/");
  }

  @Override
  public Path newDraft() throws IOException {
    return drafts.add();
  }

  @Override
  public OutputStream write(Path draft) throws IOException {
    return drafts.write(draft);
  }

  @Override
  public void keep(FileId id, Path draft) throws IOException {
    upload.send(key(id), draft);
    Files.deleteIfExists(draft);
  }

  @Override
  public void keepPreview(FileId id, int width, Path draft) throws IOException {
    upload.send(previews(id) + width, draft);
    Files.deleteIfExists(draft);
  }

  @Override
  public Optional<Source> find(FileId id) throws IOException {
    return find(key(id));
  }

  @Override
  public Optional<Source> findPreview(FileId id, int width) throws IOException {
    return find(previews(id) + width);
  }

  private Optional<Source> find(String key) throws IOException {
    try {
      long size =
          calls
              .ask(() -> client.headObject(head -> head.bucket(config.bucket()).key(key)))
              .contentLength();
      return Optional.of(new Kept(key, size));
    } catch (Calls.Absent absent) {
      return Optional.empty();
    }
  }

  @Override
  public void remove(FileId id) throws IOException {
    var listed =
        calls.ask(() -> client.listObjectsV2(l -> l.bucket(config.bucket()).prefix(previews(id))));
    for (S3Object preview : listed.contents()) {
      delete(preview.key());
    }
    delete(key(id));
  }

  private void delete(String key) throws IOException {
    calls.ask(() -> client.deleteObject(gone -> gone.bucket(config.bucket()).key(key)));
  }

  @Override
  public long freeBytes() {
    return drafts.freeBytes();
  }

  private String key(FileId id) {
    return config.prefix() + id;
  }

  private String previews(FileId id) {
    return key(id) + "-";
  }

  @Override
  public void close() {
    client.close();
  }

  private final class Kept implements Source.Remote {

    private final String key;
    private final long size;

    Kept(String key, long size) {
      this.key = key;
      this.size = size;
    }

    @Override
    public long size() {
      return size;
    }

    @Override
    public InputStream read(long from, long length) throws IOException {
      long end = from + length - 1;
      return new Download(first -> open("bytes=%d-%d".formatted(first, end)), from, length);
    }

    private ResponseInputStream<?> open(String range) throws IOException {
      return calls.ask(
          () -> client.getObject(get -> get.bucket(config.bucket()).key(key).range(range)));
    }

    @Override
    public Optional<URI> link(String contentType, String disposition) {
      return links.flatMap(some -> some.sign(key, contentType, disposition));
    }
  }
}
