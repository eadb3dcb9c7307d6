package io.kodama.feature.attachments;

import io.kodama.platform.blob.FileVault;
import io.kodama.platform.blob.TwoPlaces;
import io.kodama.platform.blob.TwoPlacesForParts;
import io.kodama.platform.blob.UploadParts;
import io.kodama.platform.blob.folder.FolderVault;
import io.kodama.platform.blob.s3.RefusedException;
import io.kodama.platform.blob.s3.S3Vault;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.S3Config;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the blob store for uploaded files: a local folder, an S3-compatible store, or both. */
public final class FileVaults {

  private static final Logger LOG = LoggerFactory.getLogger(FileVaults.class);
  private static final Duration RETRY = Duration.ofSeconds(10);

  private FileVaults() {}

  /**
   * A storage backend.
   *
   * @param parts stores the parts of unfinished uploads
   */
  public record Place(FileVault files, UploadParts parts) {

    /** Returns a backend that writes here and falls back to {@code second} for reads. */
    private Place before(Place second) {
      return new Place(
          new TwoPlaces(files, second.files), new TwoPlacesForParts(parts, second.parts));
    }
  }

  /** Returns the configured backend, or empty if there is none. */
  public static Optional<Place> open(
      Config config, Metrics metrics, InstantSource clock, Lifecycle lifecycle)
      throws StartFailure {
    FolderVault folder = config.filesDir().isEmpty() ? null : folder(config.filesDir().get());
    Place here = folder == null ? null : new Place(folder, parts(folder, config));
    if (config.s3().isEmpty()) {
      return Optional.ofNullable(here);
    }
    S3Config settings = config.s3().get();
    S3Vault store = store(settings, metrics, clock, lifecycle);
    prepare(store, settings, lifecycle);
    Place there = new Place(store, store.parts());
    if (here == null || folder == null || isUnused(folder, config)) {
      return Optional.of(there);
    }
    return Optional.of(settings.isFirst() ? there.before(here) : here.before(there));
  }

  /** An embedded server has a default file folder even if none was configured. */
  private static boolean isUnused(FolderVault folder, Config config) throws StartFailure {
    if (config.composition() == Composition.CLUSTER || !config.s3().orElseThrow().isFirst()) {
      return false;
    }
    try {
      return folder.isEmpty();
    } catch (IOException e) {
      throw unusable(config.filesDir().orElseThrow(), e, "files.dir");
    }
  }

  public static FolderVault folder(Path folder) throws StartFailure {
    try {
      return new FolderVault(folder);
    } catch (IOException e) {
      throw unusable(folder, e, "files.dir");
    }
  }

  private static UploadParts parts(FolderVault folder, Config config) throws StartFailure {
    try {
      return folder.parts();
    } catch (IOException e) {
      throw unusable(config.filesDir().orElseThrow(), e, "files.dir");
    }
  }

  public static S3Vault store(
      S3Config settings, Metrics metrics, InstantSource clock, Lifecycle lifecycle)
      throws StartFailure {
    metrics.fileStore();
    try {
      S3Vault vault = new S3Vault(settings, metrics, clock);
      lifecycle.onStop("the store of files", vault::close);
      return vault;
    } catch (IOException e) {
      throw unusable(settings.drafts(), e, "files.s3.drafts");
    }
  }

  private static StartFailure unusable(Path folder, IOException e, String setting) {
    return new StartFailure(
        "the folder %s for files cannot be used (%s); see %s"
            .formatted(folder, StartFailure.root(e), setting),
        e);
  }

  /**
   * Prepares the bucket. If S3 is unreachable, the server starts anyway and retries in the
   * background.
   */
  private static void prepare(S3Vault store, S3Config settings, Lifecycle lifecycle)
      throws StartFailure {
    try {
      store.prepare();
    } catch (RefusedException e) {
      throw refused(settings, e);
    } catch (IOException e) {
      LOG.atWarn()
          .setCause(e)
          .log("{} does not answer: there are no files until it does", settings);
      AtomicBoolean isReady = new AtomicBoolean();
      PeriodicTask again =
          new PeriodicTask("file-store", RETRY, () -> prepareLater(store, settings, isReady));
      lifecycle.onStop("waiting for the store of files", again::close);
      again.startLater();
    }
  }

  private static void prepareLater(S3Vault store, S3Config settings, AtomicBoolean isReady) {
    if (isReady.get()) {
      return;
    }
    try {
      store.prepare();
      isReady.set(true);
      LOG.info("{} answers", settings);
    } catch (IOException e) {
      throw new UncheckedIOException(settings + " is still unreachable", e);
    }
  }

  public static StartFailure refused(S3Config settings, RefusedException e) {
    return new StartFailure(
        "the store of files refuses the bucket %s (%s); see %s and files.s3.region"
            .formatted(
                settings.bucket(),
                StartFailure.root(e),
                settings.credentials() == S3Config.CredentialSource.KEYS
                    ? "files.s3.access-key, files.s3.secret-key"
                    : "the IAM role's policy"),
        e);
  }
}
