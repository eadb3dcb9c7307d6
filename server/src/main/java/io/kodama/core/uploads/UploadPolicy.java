package io.kodama.core.uploads;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.audit.AuditEvent;
import io.kodama.core.audit.AuditScope;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.Actor;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.platform.blob.Blob;
import io.kodama.platform.capacity.HeapShare;
import io.kodama.platform.config.Config;
import io.kodama.platform.media.FileName;
import io.kodama.platform.runtime.Hashes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the current {@link UploadSettings}, and audits detections. Thread-safe and blocking. */
public final class UploadPolicy {

  private static final Logger LOG = LoggerFactory.getLogger(UploadPolicy.class);

  private final Supplier<UploadSettings> settings;
  private final AuditStore audit;
  private final InstantSource clock;
  private final AtomicBoolean isFailing = new AtomicBoolean();

  /** The last verdict for stored avatars and emoji, by SHA-256. Each takes about 200 bytes. */
  private final Cache<String, ScanResult> images =
      Caffeine.newBuilder()
          .maximumSize(HeapShare.SCAN_RESULT_CACHE.count(200))
          .executor(Runnable::run)
          .build();

  public UploadPolicy(
      Supplier<UploadSettings> settings, ChatDatabase database, InstantSource clock) {
    this.settings = settings;
    this.audit = new AuditStore(database);
    this.clock = clock;
  }

  /** Returns a policy that follows the settings of a server. */
  public static UploadPolicy of(CoreServices core) {
    return new UploadPolicy(
        core.settings().supplier(UploadSettings.GROUP), core.database(), core.clock());
  }

  /** Reads the stored settings once, for an import or export that may run without a server. */
  public static UploadPolicy load(Config config, ChatDatabase database, InstantSource clock) {
    return new UploadPolicy(
        new RuntimeSettings(config, database, clock).supplier(UploadSettings.GROUP),
        database,
        clock);
  }

  public boolean isScanning() {
    return settings.get().scanner().isPresent();
  }

  /**
   * Checks what is known about an attachment before its transfer.
   *
   * @param size -1 if unknown
   */
  public void checkDeclared(String name, long size) throws FileRejectedException {
    UploadSettings current = settings.get();
    if (!current.types().allowsName(FileName.of(name))) {
      throw FileRejectedException.type(
          "Allowed types: " + String.join(", ", current.types().entries()));
    }
    if (current.scanner().filter(scanner -> size > scanner.maxBytes()).isPresent()) {
      FileRejectedException.requireClean(new ScanResult.OverLimit());
    }
  }

  /** Checks the detected media type of an attachment. */
  public void checkContentType(String name, String detected, Path content) throws IOException {
    if (!settings.get().types().allowsContent(name, detected, content)) {
      throw FileRejectedException.type("Its content is " + detected + ".");
    }
  }

  /** Returns empty if scanning is off. The caller {@linkplain #audit audits} the result. */
  public Optional<ScanResult> scan(Blob content) throws IOException {
    Optional<ClamdClient> scanner = settings.get().scanner();
    if (scanner.isEmpty()) {
      return Optional.empty();
    }
    try (InputStream in = content.read(0, content.size())) {
      return Optional.of(logOutage(scanner.get().scan(in, content.size())));
    }
  }

  /** Scans a new avatar or emoji before it is decoded. Throws the API's error unless it passes. */
  public void requireUploadable(byte[] image) {
    try {
      checkImage(image, false);
    } catch (FileRejectedException e) {
      throw e.toUploadError();
    }
  }

  /** Throws the API's error unless a stored avatar or emoji may be served. */
  public void requireDownloadable(byte[] image) {
    try {
      checkImage(image, true);
    } catch (FileRejectedException e) {
      throw e.toDownloadError();
    }
  }

  /**
   * Returns whether an export may contain a stored avatar or emoji.
   *
   * @throws IOException if the scanner is unavailable, which must fail the export
   */
  public boolean isExportable(byte[] image) throws IOException {
    try {
      checkImage(image, true);
      return true;
    } catch (FileRejectedException e) {
      e.rethrowIfTemporary();
      return false;
    }
  }

  private void checkImage(byte[] image, boolean isStored) throws FileRejectedException {
    Optional<ClamdClient> scanner = settings.get().scanner();
    if (scanner.isEmpty()) {
      return;
    }
    String digest = sha256(image);
    if (isStored && images.getIfPresent(digest) instanceof ScanResult.Clean) {
      return;
    }
    ScanResult result = logOutage(scanner.get().scan(image));
    if (!isStored || !result.equals(images.asMap().put(digest, result))) {
      audit(result, AuditScope.currentActor(), event -> event.with("sha256", digest));
    }
    FileRejectedException.requireClean(result);
  }

  /**
   * Writes an audit entry if the result is a detection.
   *
   * @param identify adds what identifies the file, but not its name, which can be private
   */
  public void audit(ScanResult result, Actor actor, UnaryOperator<AuditEvent> identify) {
    if (result instanceof ScanResult.Infected(String signature)) {
      AuditEvent event =
          identify.apply(Action.MALWARE_DETECTED.on("").with("signature", signature));
      // Any read of a file can start a scan, so the scan is an operation of its own.
      var _ =
          new AuditScope("virus scan", AuditDeclaration.of(event.action()), () -> actor)
              .call(
                  () -> {
                    audit.add(event, clock.instant());
                    return event;
                  });
    }
  }

  private ScanResult logOutage(ScanResult result) {
    boolean wasFailing = isFailing.getAndSet(result instanceof ScanResult.Unavailable);
    if (!wasFailing && result instanceof ScanResult.Unavailable(String reason)) {
      LOG.warn("Cannot scan files: {}", reason);
    }
    return result;
  }

  private static String sha256(byte[] bytes) {
    return HexFormat.of().formatHex(Hashes.sha256().digest(bytes));
  }
}
