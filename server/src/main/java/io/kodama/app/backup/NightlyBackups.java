package io.kodama.app.backup;

import io.kodama.app.backup.BackupPlace.Kept;
import io.kodama.platform.config.BackupConfig;
import io.kodama.platform.config.Config;
import io.kodama.platform.runtime.FileTree;
import io.kodama.platform.runtime.PeriodicTask;
import io.kodama.platform.runtime.StartFailure;
import io.kodama.platform.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backs up an embedded server daily. Each backup is verified by a test restore before it is stored
 * and expired ones are deleted. A server that was down at the scheduled time catches up after it
 * starts.
 */
public final class NightlyBackups implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NightlyBackups.class);
  private static final Duration PERIOD = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofHours(1);
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("'kodama-'yyyy-MM-dd'T'HH-mm'.tar.gz'");
  private static final Pattern OURS =
      Pattern.compile("kodama-\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d\\.tar\\.gz");

  /** Space that is kept free for messages. */
  private static final long RESERVE_BYTES = 1L << 30;

  private final Config config;
  private final LocalTime at;
  private final BackupPlace place;
  private final InstantSource clock;
  private final ZoneId zone;
  private final PeriodicTask looking = new PeriodicTask("nightly-backups", PERIOD, this::look);
  private volatile boolean isClosed;
  private Instant notBefore = Instant.MIN;

  NightlyBackups(Config config, BackupPlace place, InstantSource clock, ZoneId zone) {
    this.config = config;
    this.at = config.backup().at().orElseThrow();
    this.place = place;
    this.clock = clock;
    this.zone = zone;
  }

  /**
   * Returns empty if nightly backups are not configured. The caller starts and closes the result.
   */
  public static Optional<NightlyBackups> of(Config config, Metrics metrics) {
    BackupConfig wanted = config.backup();
    if (wanted.at().isEmpty()) {
      return Optional.empty();
    }
    BackupPlace place =
        wanted
            .s3()
            .<BackupPlace>map(store -> new BucketPlace(store, metrics))
            .orElseGet(() -> new FolderPlace(wanted.dir()));
    return Optional.of(
        new NightlyBackups(config, place, InstantSource.system(), ZoneId.systemDefault()));
  }

  /** Warns immediately if backups cannot be written. The first one starts after a minute. */
  public void start() {
    // A network disk may not respond, which must not delay the server's start.
    Thread.ofPlatform().name("backup-check").daemon().start(this::warnOfProblem);
    looking.startLater();
  }

  private void warnOfProblem() {
    place.problem().ifPresent(problem -> LOG.warn("nightly backups will fail: {}", problem));
  }

  /** Returns the creation times of the stored backups. Blocks. */
  public List<Instant> times() throws IOException {
    return ours().stream().map(Kept::madeAt).toList();
  }

  private List<Kept> ours() throws IOException {
    return place.all().stream().filter(kept -> OURS.matcher(kept.name()).matches()).toList();
  }

  private void look() {
    if (clock.instant().isBefore(notBefore)) {
      return;
    }
    // Compression takes minutes and would occupy one of the few carrier threads that serve users.
    Thread work = Thread.ofPlatform().name("backup").daemon().start(this::makeIfDue);
    try {
      work.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Creates a backup if one is due, and deletes expired ones. Must not be called concurrently. */
  void makeIfDue() {
    try {
      Optional<Instant> newest = times().stream().max(Comparator.naturalOrder());
      if (newest.isEmpty() || newest.get().isBefore(lastTime())) {
        make();
        removeOld();
      }
    } catch (StartFailure | IOException | RuntimeException | Error e) {
      if (!isClosed) {
        notBefore = clock.instant().plus(AFTER_FAILURE);
        looking.failed(new IOException("the nightly backup failed", e));
        LOG.error(
            "the backup failed and is tried again in an hour: {}",
            place
                .problem()
                .orElseGet(
                    () -> e instanceof StartFailure ? e.getMessage() : StartFailure.root(e)));
      }
    }
  }

  /** Returns the most recent scheduled time. */
  private Instant lastTime() {
    ZonedDateTime now = clock.instant().atZone(zone);
    ZonedDateTime today = now.with(at);
    return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
  }

  private void make() throws StartFailure, IOException {
    String name = NAME.format(clock.instant().atZone(zone));
    Path draft = place.draft(name);
    Path trial = config.dataDir().resolve("backup-check");
    try {
      long database = FileTree.size(config.dataDir().resolve("postgres").resolve("data"));
      long files = config.filesDir().isPresent() ? FileTree.size(config.filesDir().get()) : 0;
      requireRoom(draft.resolveSibling(""), database / 2 + files);
      long bytes = Backup.write(config, draft);
      requireRoom(config.dataDir(), database);
      long messages = RestoreCheck.run(draft, trial);
      place.keep(draft, name);
      LOG.info(
          "wrote the backup {} ({} MB before compression, {} messages), verified by a test restore",
          name,
          bytes / 1_000_000,
          messages);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static void requireRoom(Path folder, long bytes) throws IOException {
    long free = Files.getFileStore(folder).getUsableSpace();
    if (free < bytes + RESERVE_BYTES) {
      throw new IOException(
          "%s has %,d MB free, and it may take %,d: make room, or name another disk with backup.dir"
              .formatted(folder, free / 1_000_000, (bytes + RESERVE_BYTES) / 1_000_000));
    }
  }

  private void removeOld() throws IOException {
    Instant before = clock.instant().minus(config.backup().keep());
    List<Kept> oldestFirst = ours().stream().sorted(Comparator.comparing(Kept::madeAt)).toList();
    for (Kept kept : oldestFirst.subList(0, Math.max(0, oldestFirst.size() - 1))) {
      if (kept.madeAt().isBefore(before)) {
        place.remove(kept.name());
      }
    }
  }

  /** A backup in progress is aborted when the database stops. */
  @Override
  public void close() {
    isClosed = true;
    looking.close();
    place.close();
  }
}
