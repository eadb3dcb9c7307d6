package io.kodama.app;

import io.kodama.attachments.FileLinks;
import io.kodama.config.DbConfig;
import io.kodama.push.webpush.VapidKey;
import io.kodama.runtime.Backoff;
import io.kodama.runtime.StartFailure;
import io.kodama.store.ArchiveStore;
import io.kodama.store.AssistantStore;
import io.kodama.store.AuditStore;
import io.kodama.store.BotStore;
import io.kodama.store.ChangeStore;
import io.kodama.store.CredentialStore;
import io.kodama.store.CursorStore;
import io.kodama.store.DeviceStore;
import io.kodama.store.EmojiStore;
import io.kodama.store.ExportStore;
import io.kodama.store.ExternalIdStore;
import io.kodama.store.FileFigureStore;
import io.kodama.store.FileStore;
import io.kodama.store.Follower;
import io.kodama.store.HoldStore;
import io.kodama.store.IdentityStore;
import io.kodama.store.ImportStore;
import io.kodama.store.InviteStore;
import io.kodama.store.LetterStore;
import io.kodama.store.ListenerStore;
import io.kodama.store.MemberStateStore;
import io.kodama.store.MentionStore;
import io.kodama.store.MessageStore;
import io.kodama.store.NoticeStore;
import io.kodama.store.PasskeyStore;
import io.kodama.store.PeopleStore;
import io.kodama.store.ProfileStore;
import io.kodama.store.RemoteMessageStore;
import io.kodama.store.RemoteMoves;
import io.kodama.store.ResetStore;
import io.kodama.store.RetentionStore;
import io.kodama.store.RoomCareStore;
import io.kodama.store.RoomStore;
import io.kodama.store.SavedStore;
import io.kodama.store.SearchStore;
import io.kodama.store.SecondStepStore;
import io.kodama.store.SettingsStore;
import io.kodama.store.StoreUnavailableException;
import io.kodama.store.ThreadStore;
import io.kodama.store.TokenStore;
import io.kodama.store.UploadStore;
import io.kodama.store.UserStore;
import io.kodama.store.WebhookStore;
import io.kodama.store.postgres.NewerSchemaException;
import io.kodama.store.postgres.OutdatedSchemaException;
import io.kodama.store.postgres.PostgresArchiveStore;
import io.kodama.store.postgres.PostgresAssistantStore;
import io.kodama.store.postgres.PostgresAuditStore;
import io.kodama.store.postgres.PostgresBotStore;
import io.kodama.store.postgres.PostgresChangeStore;
import io.kodama.store.postgres.PostgresCredentialStore;
import io.kodama.store.postgres.PostgresCursorStore;
import io.kodama.store.postgres.PostgresDatabase;
import io.kodama.store.postgres.PostgresDeviceStore;
import io.kodama.store.postgres.PostgresEmojiStore;
import io.kodama.store.postgres.PostgresExportStore;
import io.kodama.store.postgres.PostgresExternalIdStore;
import io.kodama.store.postgres.PostgresFileFigureStore;
import io.kodama.store.postgres.PostgresFileStore;
import io.kodama.store.postgres.PostgresFollower;
import io.kodama.store.postgres.PostgresHoldStore;
import io.kodama.store.postgres.PostgresIdentityStore;
import io.kodama.store.postgres.PostgresImportStore;
import io.kodama.store.postgres.PostgresInviteStore;
import io.kodama.store.postgres.PostgresLetterStore;
import io.kodama.store.postgres.PostgresListenerStore;
import io.kodama.store.postgres.PostgresMemberStateStore;
import io.kodama.store.postgres.PostgresMentionStore;
import io.kodama.store.postgres.PostgresMessageStore;
import io.kodama.store.postgres.PostgresNoticeStore;
import io.kodama.store.postgres.PostgresPasskeyStore;
import io.kodama.store.postgres.PostgresPeopleStore;
import io.kodama.store.postgres.PostgresProfileStore;
import io.kodama.store.postgres.PostgresRemoteMoves;
import io.kodama.store.postgres.PostgresResetStore;
import io.kodama.store.postgres.PostgresRetentionStore;
import io.kodama.store.postgres.PostgresRoomCareStore;
import io.kodama.store.postgres.PostgresRoomStore;
import io.kodama.store.postgres.PostgresSavedStore;
import io.kodama.store.postgres.PostgresSearchStore;
import io.kodama.store.postgres.PostgresSecondStepStore;
import io.kodama.store.postgres.PostgresSettingsStore;
import io.kodama.store.postgres.PostgresThreadStore;
import io.kodama.store.postgres.PostgresTokenStore;
import io.kodama.store.postgres.PostgresUploadStore;
import io.kodama.store.postgres.PostgresUserStore;
import io.kodama.store.postgres.PostgresWebhookStore;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stores of an installation, all on one database. */
public record Stores(
    PostgresDatabase database,
    UserStore users,
    ProfileStore profiles,
    RoomStore rooms,
    RoomCareStore roomCare,
    MessageStore messages,
    ChangeStore changes,
    CursorStore cursors,
    SavedStore saved,
    MentionStore mentions,
    MemberStateStore memberStates,
    ThreadStore threads,
    FileStore files,
    FileFigureStore fileFigures,
    UploadStore uploads,
    TokenStore tokens,
    DeviceStore devices,
    NoticeStore notices,
    Follower pushFollower,
    SettingsStore settings,
    InviteStore invites,
    PeopleStore people,
    ResetStore resets,
    CredentialStore credentials,
    LetterStore letters,
    AuditStore audit,
    SecondStepStore secondSteps,
    PasskeyStore passkeys,
    IdentityStore identities,
    RetentionStore retention,
    HoldStore holds,
    ArchiveStore archives,
    EmojiStore emoji,
    ExternalIdStore externalIds,
    ImportStore imports,
    WebhookStore webhooks,
    BotStore bots,
    ListenerStore listeners,
    ExportStore exports,
    AssistantStore assistants,
    SearchStore search)
    implements AutoCloseable {

  /** For a command that stores no messages. */
  public static final LongSupplier NO_IDS =
      () -> {
        throw new IllegalStateException("this command stores no messages");
      };

  private static final Logger LOG = LoggerFactory.getLogger(Stores.class);
  private static final String PARTITIONS = "ingest.partitions";
  private static final String VAPID_KEY = "push.vapid-key";
  private static final String FILE_LINK_KEY = "files.link-key";

  /**
   * Opens the database and brings its schema up to date.
   *
   * @param patience how long to wait for a database that does not answer yet
   * @param ids ids for new messages
   */
  public static Stores open(DbConfig config, Duration patience, LongSupplier ids)
      throws StartFailure {
    return open(config, patience, ids, schema -> {});
  }

  /** What is done before a schema changes. */
  interface Precaution {
    /**
     * @param schema the version that it has
     * @throws StartFailure when it may not change
     */
    void take(String schema) throws StartFailure;
  }

  /** The same, with a precaution before the schema of a database that is in use changes. */
  static Stores open(DbConfig config, Duration patience, LongSupplier ids, Precaution precaution)
      throws StartFailure {
    PostgresDatabase database = new PostgresDatabase(config);
    try {
      migrate(database, config, patience, precaution);
    } catch (StartFailure | RuntimeException e) {
      database.close();
      throw e;
    }
    return new Stores(
        database,
        new PostgresUserStore(database),
        new PostgresProfileStore(database),
        new PostgresRoomStore(database),
        new PostgresRoomCareStore(database),
        new PostgresMessageStore(database, ids),
        new PostgresChangeStore(database),
        new PostgresCursorStore(database),
        new PostgresSavedStore(database),
        new PostgresMentionStore(database),
        new PostgresMemberStateStore(database),
        new PostgresThreadStore(database),
        new PostgresFileStore(database),
        new PostgresFileFigureStore(database),
        new PostgresUploadStore(database),
        new PostgresTokenStore(database),
        new PostgresDeviceStore(database),
        new PostgresNoticeStore(database),
        new PostgresFollower(database, Follower.Purpose.PUSH),
        new PostgresSettingsStore(database),
        new PostgresInviteStore(database),
        new PostgresPeopleStore(database),
        new PostgresResetStore(database),
        new PostgresCredentialStore(database),
        new PostgresLetterStore(database),
        new PostgresAuditStore(database),
        new PostgresSecondStepStore(database),
        new PostgresPasskeyStore(database),
        new PostgresIdentityStore(database),
        new PostgresRetentionStore(database),
        new PostgresHoldStore(database),
        new PostgresArchiveStore(database),
        new PostgresEmojiStore(database),
        new PostgresExternalIdStore(database),
        new PostgresImportStore(database),
        new PostgresWebhookStore(database),
        new PostgresBotStore(database),
        new PostgresListenerStore(database),
        new PostgresExportStore(database),
        new PostgresAssistantStore(database),
        new PostgresSearchStore(database));
  }

  /** Holds the installation to the number of partitions that it began with. */
  void keepPartitions(int partitions) throws StartFailure {
    String kept = database.installationFact(PARTITIONS, String.valueOf(partitions));
    if (!kept.equals(String.valueOf(partitions))) {
      throw new StartFailure(
          "%s is %d, but this installation began with %s, and another number would break the order of messages; set it back to %s"
              .formatted(PARTITIONS, partitions, kept, kept));
    }
  }

  /**
   * Has messages lie in a remote store, which is closed with these. To be said right after opening.
   *
   * @param takesNew whether new messages go there; otherwise what lies there is only read
   */
  void keepMessagesIn(RemoteMessageStore store, boolean takesNew, Duration stay) {
    database.keepMessagesIn(store, takesNew, stay);
  }

  /** Whether some messages may lie in such a store, so that there has to be one. */
  boolean needRemoteStore() {
    return database.needsRemoteStore();
  }

  /** For stores that were told where messages lie. */
  RemoteMoves remoteMoves() {
    return new PostgresRemoteMoves(database);
  }

  /** Who this installation is to the push services of browsers; made when first asked for. */
  VapidKey vapidKey() {
    return VapidKey.parse(database.installationFact(VAPID_KEY, VapidKey.generate()));
  }

  /** With what links to files are signed; made when first asked for. */
  String fileLinkKey() {
    return database.installationFact(FILE_LINK_KEY, FileLinks.newKey());
  }

  @Override
  public void close() {
    database.close();
  }

  private static void migrate(
      PostgresDatabase database, DbConfig config, Duration patience, Precaution precaution)
      throws StartFailure {
    Backoff backoff =
        new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1), RandomGenerator.getDefault());
    long deadline = System.nanoTime() + patience.toNanos();
    String awaited = "";
    while (true) {
      String what;
      try {
        database.migrate(schema -> takeInside(precaution, schema));
        return;
      } catch (Refused e) {
        throw e.failure;
      } catch (NewerSchemaException e) {
        throw new StartFailure(String.valueOf(e.getMessage()), e);
      } catch (OutdatedSchemaException e) {
        if (System.nanoTime() - deadline > 0) {
          throw new StartFailure(String.valueOf(e.getMessage()), e);
        }
        what = "kodama migrate on";
      } catch (StoreUnavailableException e) {
        if (System.nanoTime() - deadline > 0) {
          throw StartFailure.unreachable(
              "PostgreSQL", withoutParameters(config.url()), "db.url", e);
        }
        what = "PostgreSQL at";
      }
      if (!what.equals(awaited)) {
        LOG.info("waiting for {} {}", what, withoutParameters(config.url()));
        awaited = what;
      }
      StartFailure.pause(backoff.next());
    }
  }

  /** Carries a failure out of the migration. */
  private static final class Refused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final StartFailure failure;

    Refused(StartFailure failure) {
      super(failure);
      this.failure = failure;
    }
  }

  private static void takeInside(Precaution precaution, String schema) {
    try {
      precaution.take(schema);
    } catch (StartFailure e) {
      throw new Refused(e);
    }
  }

  /** Parameters of the URL may hold a password. */
  private static String withoutParameters(String url) {
    int parameters = url.indexOf('?');
    return parameters < 0 ? url : url.substring(0, parameters);
  }
}
