package io.kodama.core.feature;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.room.CursorStore;
import io.kodama.core.room.MemberStateStore;
import io.kodama.core.room.PostgresRoomStore;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RemoteMessageStore;
import io.kodama.core.store.RemoteMoves;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.postgres.MentionStore;
import io.kodama.core.store.postgres.PostgresChangeStore;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.core.store.postgres.PostgresMessageStore;
import io.kodama.core.store.postgres.PostgresRemoteMoves;
import io.kodama.core.store.postgres.ThreadStore;
import io.kodama.core.user.ExternalIdStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.SettingsStore;
import io.kodama.core.user.TokenStore;
import io.kodama.core.user.UserStore;
import io.kodama.feature.attachments.FileFigureStore;
import io.kodama.feature.attachments.FileLinks;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.UploadStore;
import io.kodama.feature.compliance.ArchiveStore;
import io.kodama.feature.compliance.HoldStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.compliance.RetentionStore;
import io.kodama.feature.email.LetterStore;
import io.kodama.feature.emoji.EmojiStore;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.imports.ImportStore;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.integrations.incoming.WebhookStore;
import io.kodama.feature.integrations.outgoing.ListenerStore;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.feature.mcp.AssistantStore;
import io.kodama.feature.notifications.push.webpush.VapidKey;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.Follower;
import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.rooms.RoomCareStore;
import io.kodama.feature.saved.SavedStore;
import io.kodama.feature.search.PostgresSearchStore;
import io.kodama.feature.search.SearchStore;
import io.kodama.feature.signin.oidc.IdentityStore;
import io.kodama.feature.signin.passkey.PasskeyStore;
import io.kodama.feature.signin.password.ResetStore;
import io.kodama.feature.signin.session.CredentialStore;
import io.kodama.feature.signin.twofactor.SecondStepStore;
import io.kodama.feature.users.PeopleStore;
import io.kodama.platform.config.DbConfig;
import io.kodama.platform.db.NewerSchemaException;
import io.kodama.platform.db.OutdatedSchemaException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.runtime.Backoff;
import io.kodama.platform.runtime.StartFailure;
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
  public interface Precaution {
    /**
     * @param schema the version that it has
     * @throws StartFailure when it may not change
     */
    void take(String schema) throws StartFailure;
  }

  /** The same, with a precaution before the schema of a database that is in use changes. */
  public static Stores open(
      DbConfig config, Duration patience, LongSupplier ids, Precaution precaution)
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
        new UserStore(database),
        new ProfileStore(database),
        new PostgresRoomStore(database),
        new RoomCareStore(database),
        new PostgresMessageStore(database, ids),
        new PostgresChangeStore(database),
        new CursorStore(database),
        new SavedStore(database),
        new MentionStore(database),
        new MemberStateStore(database),
        new ThreadStore(database),
        new FileStore(database),
        new FileFigureStore(database),
        new UploadStore(database),
        new TokenStore(database),
        new DeviceStore(database),
        new NoticeStore(database),
        new Follower(database, Follower.Purpose.PUSH),
        new SettingsStore(database),
        new InviteStore(database),
        new PeopleStore(database),
        new ResetStore(database),
        new CredentialStore(database),
        new LetterStore(database),
        new AuditStore(database),
        new SecondStepStore(database),
        new PasskeyStore(database),
        new IdentityStore(database),
        new PostgresRetentionStore(database),
        new HoldStore(database),
        new ArchiveStore(database),
        new EmojiStore(database),
        new ExternalIdStore(database),
        new ImportStore(database),
        new WebhookStore(database),
        new BotStore(database),
        new ListenerStore(database),
        new ExportStore(database),
        new AssistantStore(database),
        new PostgresSearchStore(database));
  }

  /** Holds the installation to the number of partitions that it began with. */
  public void keepPartitions(int partitions) throws StartFailure {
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
  public void keepMessagesIn(RemoteMessageStore store, boolean takesNew, Duration stay) {
    database.keepMessagesIn(store, takesNew, stay);
  }

  /** Whether some messages may lie in such a store, so that there has to be one. */
  public boolean needRemoteStore() {
    return database.needsRemoteStore();
  }

  /** For stores that were told where messages lie. */
  public RemoteMoves remoteMoves() {
    return new PostgresRemoteMoves(database);
  }

  /** Who this installation is to the push services of browsers; made when first asked for. */
  public VapidKey vapidKey() {
    return VapidKey.parse(database.installationFact(VAPID_KEY, VapidKey.generate()));
  }

  /** With what links to files are signed; made when first asked for. */
  public String fileLinkKey() {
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
