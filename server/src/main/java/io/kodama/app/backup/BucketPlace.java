package io.kodama.app.backup;

import io.kodama.platform.blob.s3.S3Folder;
import io.kodama.platform.config.S3Config;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Stores backups in an S3-compatible bucket. */
final class BucketPlace implements BackupPlace {

  private final S3Folder folder;
  private final Path drafts;

  BucketPlace(S3Config config, Metrics metrics) {
    this.folder = new S3Folder(config, metrics);
    this.drafts = config.drafts();
  }

  @Override
  public Path draft(String name) throws IOException {
    return Files.createDirectories(drafts).resolve("." + name);
  }

  @Override
  public void keep(Path draft, String name) throws IOException {
    folder.keep(name, draft);
    Files.delete(draft);
  }

  @Override
  public List<Kept> all() throws IOException {
    return folder.all().stream().map(file -> new Kept(file.name(), file.keptAt())).toList();
  }

  @Override
  public void remove(String name) throws IOException {
    folder.remove(name);
  }

  @Override
  public void close() {
    folder.close();
  }
}
