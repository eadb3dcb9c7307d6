package io.kodama.feature.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.TestServers;
import io.kodama.core.api.CoreStores;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.store.Actor;
import io.kodama.core.store.AppendOutcome;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.PageRange;
import io.kodama.core.store.Profile;
import io.kodama.core.store.ProfileField;
import io.kodama.core.store.RoomHead;
import io.kodama.core.store.RoomStore.NewRoom;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.core.uploads.TestUploadPolicy;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.DeactivationSource;
import io.kodama.core.user.StatusChange;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.feature.attachments.AttachmentSettings;
import io.kodama.feature.attachments.BlobStores;
import io.kodama.feature.attachments.FileReceiver;
import io.kodama.feature.attachments.FileStore;
import io.kodama.feature.attachments.SharedBlobStore;
import io.kodama.feature.attachments.StorageQuotas;
import io.kodama.feature.attachments.StorageUsageStore;
import io.kodama.feature.compliance.PostgresRetentionStore;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.importexport.exports.ExportScope;
import io.kodama.feature.importexport.exports.ExportStore;
import io.kodama.feature.importexport.exports.ExportStore.Account;
import io.kodama.feature.importexport.exports.Exporter;
import io.kodama.feature.importexport.exports.OutputFormat;
import io.kodama.feature.importexport.imports.ImportFileFetcher;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.importexport.imports.UserMappingFile;
import io.kodama.feature.integrations.bots.BotStore;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.model.Attachment;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.Poll;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.blob.BlobStore;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.fileworker.FileWorker;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The database and files of a server that is not running, for tests of import and export. */
final class TestTeam implements AutoCloseable {

  private static final AtomicLong IDS = new AtomicLong(1_000_000);
  private static final InstantSource CLOCK = InstantSource.system();

  final CoreStores stores;

  /** The number of messages that the last export reported. */
  long exportedMessages;

  private final Path folder;
  private final Config config;
  private final Lifecycle lifecycle = new Lifecycle();
  private final BlobStore blobStore;
  private final FileReceiver receiver;
  private Instant now = Instant.parse("2026-05-01T12:00:00.123Z");

  TestTeam(Path parent) throws IOException, StartupException {
    folder = Files.createTempDirectory(parent, "team");
    config = TestServers.config(folder, TestServers.DEFAULT_REGISTRATION);
    stores = CoreStores.on(TestPostgres.migrated(), TestTeam::id);
    blobStore =
        new SharedBlobStore(
            BlobStores.open(config, new Metrics(), CLOCK, lifecycle).orElseThrow().files(),
            new FileStore(stores.database()));
    FileWorker previews = new FileWorker(config.get(AttachmentSettings.HEIF_DECODERS));
    lifecycle.onStop("previews", previews::close);
    StorageQuotas quotas =
        new StorageQuotas(
            new StorageUsageStore(stores.database()), () -> TeamConfig.DEFAULT, CLOCK);
    receiver =
        new FileReceiver(
            blobStore,
            new FileStore(stores.database()),
            quotas,
            TestUploadPolicy.allowingAll(stores.database()),
            previews,
            TestTeam::id,
            CLOCK);
  }

  void configure(String key, String value) {
    new RuntimeSettings(config, stores.database(), CLOCK).updateAsOperator(Map.of(key, value));
  }

  static long id() {
    return IDS.incrementAndGet();
  }

  /** Returns a later time on each call. */
  Instant now() {
    now = now.plusMillis(1_001);
    return now;
  }

  UserId user(String username, String email, boolean isAdmin) {
    UserId user = new UserId(id());
    stores
        .users()
        .createAll(List.of(new NewUser(user, username, "名 " + username.charAt(0), null, now())));
    setAccountStatus(user, Optional.of(email), Optional.of(isAdmin), Optional.empty());
    return user;
  }

  void restrict(UserId user, AccountAccess access) {
    stores
        .database()
        .transact(
            "restrict an account",
            connection -> {
              AccountAccess.write(connection, Map.of(user, access));
              return true;
            });
  }

  void deactivate(UserId user) {
    setAccountStatus(user, Optional.empty(), Optional.empty(), Optional.of(true));
  }

  private void setAccountStatus(
      UserId user, Optional<String> email, Optional<Boolean> admin, Optional<Boolean> off) {
    UserAdminStore.Update change =
        new UserAdminStore.Update(
            Optional.empty(),
            email,
            admin,
            off.map(value -> new StatusChange(DeactivationSource.CLI, value)));
    new UserAdminStore(stores.database()).update(user, change, Actor.OPERATOR, now());
  }

  Account account(String username) {
    UserId user = stores.users().findCredentials(username).orElseThrow().user().userId();
    return new ExportStore(stores.database()).findAccounts(List.of(user)).getFirst();
  }

  /** Creates a room. The first member is the owner. */
  RoomId room(RoomType type, @Nullable String name, List<UserId> members) {
    RoomId room = new RoomId(id());
    stores
        .rooms()
        .create(
            new NewRoom(
                room,
                type,
                name,
                members.getFirst(),
                members,
                now(),
                type == RoomType.GROUP && name == null));
    return room;
  }

  FileId file(RoomId room, UserId user, String name, String content) {
    return file(room, user, name, content.getBytes(StandardCharsets.UTF_8));
  }

  FileId file(RoomId room, UserId user, String name, byte[] content) {
    InputStream bytes = new ByteArrayInputStream(content);
    try {
      FileReceiver.Outcome outcome =
          receiver.receive(
              new FileReceiver.IncomingFile(room, user, name, -1, bytes, null), 1 << 20);
      return ((FileReceiver.Outcome.Stored) outcome).file().fileId();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Message send(RoomId room, UserId user, String type, String text, FileId... files) {
    return send(
        new DraftBuilder(room, user, text, now())
            .messageType(type)
            .fileIds(List.of(files))
            .build());
  }

  Message send(Draft draft) {
    return ((AppendOutcome.Stored) stores.messages().append(List.of(draft)).getFirst()).message();
  }

  void change(Message message, UserId user, Change change) {
    stores
        .changes()
        .apply(
            List.of(
                new ChangeRequest(
                    message.roomId(), message.seq(), user, change, true, Instant.EPOCH, now())));
  }

  Path export(OutputFormat kind, ExportScope scope) throws IOException {
    return export(kind, scope, null);
  }

  Path exportAs(OutputFormat kind, UserId member) throws IOException {
    return export(kind, ExportScope.MEMBER, member);
  }

  private Path export(OutputFormat kind, ExportScope scope, @Nullable UserId member)
      throws IOException {
    Path zip = folder.resolve(id() + ".zip");
    List<RoomId> rooms = new ExportStore(stores.database()).listRooms(member);
    ExportRunner.write(
        stores,
        UploadPolicy.load(config, stores.database(), CLOCK),
        config,
        blobStore,
        Files.newOutputStream(zip),
        kind,
        new Exporter.Selection(scope, member, rooms),
        progress -> exportedMessages = progress.messages());
    return zip;
  }

  ImportReport importFrom(Path file, @Nullable Path people, boolean isDryRun)
      throws StartupException {
    try {
      boolean exists = people != null && Files.exists(people);
      Map<String, String> accounts = exists ? UserMappingFile.read(people) : Map.of();
      ImportReport report = importWith(file, new UserMapping(accounts, Actor.OPERATOR), isDryRun);
      if (people != null && !exists) {
        UserMappingFile.write(people, report.users());
      }
      return report;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  ImportReport importWith(Path file, UserMapping mapping, boolean isDryRun)
      throws StartupException {
    return importWith(file, mapping, ImportFileFetcher.NONE, isDryRun);
  }

  ImportReport importWith(
      Path file, UserMapping mapping, ImportFileFetcher fetcher, boolean isDryRun)
      throws StartupException {
    return ImportRunner.run(
        stores,
        TestTeam::id,
        InstantSource.system(),
        config,
        new ImportFile(file, ZoneOffset.UTC, null),
        fetcher,
        mapping,
        isDryRun,
        _ -> {},
        _ -> {});
  }

  ImportReport importFrom(Path file) throws StartupException {
    return importFrom(file, null, false);
  }

  List<Message> messages(RoomId room) {
    List<Message> all = new ArrayList<>();
    MessagePage page;
    do {
      page = stores.messages().readPage(room, new PageRange.After(all.size()), 200, RoomHead.START);
      all.addAll(page.messages());
    } while (page.hasMore());
    return all;
  }

  /** Describes everything that an export must preserve, with usernames in place of IDs. */
  List<String> snapshot() {
    List<String> lines = new ArrayList<>();
    lines.add(stores.settings().read().toString());
    lines.add(new SendingRuleStore(stores.database()).findBlockedWords().toString());
    new ExportStore(stores.database())
        .findAccounts(new ExportStore(stores.database()).listUsers())
        .forEach(one -> lines.add(describe(one)));
    new BotStore(stores.database())
        .list()
        .forEach(
            bot ->
                lines.add(
                    line(
                        bot.username(),
                        bot.rights().stream().sorted().toList(),
                        bot.grants(),
                        bot.features(),
                        bot.protocol(),
                        bot.commands())));
    new CustomEmojiStore(stores.database())
        .list()
        .forEach(one -> lines.add(line(one.name(), one.pictureId(), name(one.addedBy()))));
    for (RoomId id : new ExportStore(stores.database()).listRooms(null)) {
      Room room = stores.rooms().find(id).orElseThrow();
      lines.add(describe(room));
      messages(id).forEach(message -> lines.add(line(room.createdAt(), describe(message))));
    }
    return lines.stream().sorted().toList();
  }

  private static String line(@Nullable Object... fields) {
    return Arrays.toString(fields);
  }

  private String name(@Nullable UserId user) {
    return user == null ? "everyone" : stores.users().find(user).orElseThrow().username();
  }

  private String describe(Account account) {
    Profile profile = stores.profiles().getProfile(account.userId());
    Profile.WorkingHours hours = profile.workingHours();
    List<String> pictures =
        Stream.ofNullable(profile.pictureId())
            .flatMap(
                id -> Stream.of(true, false).map(large -> stores.profiles().findAvatar(id, large)))
            .map(bytes -> Arrays.toString(bytes.orElseThrow()))
            .toList();
    return line(
        account.username(),
        account.displayName(),
        account.email(),
        account.active(),
        account.admin(),
        account.access(),
        account.createdAt(),
        profile.bot(),
        profile.reading(),
        Stream.of(ProfileField.values()).map(profile.details()::text).toList(),
        profile.status(),
        hours == null
            ? null
            : line(hours.days().stream().sorted().toList(), hours.from(), hours.to(), hours.zone()),
        pictures);
  }

  private String describe(Room room) {
    return line(
        room.createdAt(),
        room.type(),
        room.name(),
        room.archived(),
        room.slowModeSeconds(),
        room.topic(),
        room.postsFrom(),
        room.membersManage(),
        room.membersCount(),
        new PostgresRetentionStore(stores.database()).findRetentionDays(room.roomId()),
        stores.rooms().findPublishers(room),
        stores.rooms().listMembers(room.roomId(), null, 100).items().stream()
            .map(member -> line(member.username(), member.role(), member.joinedAt()))
            .sorted()
            .toList());
  }

  private String describe(Message message) {
    var replies = message.revision().replies();
    return line(
        message.seq(),
        name(message.userId()),
        message.messageType(),
        message.content(),
        message.timestamp(),
        message.placement(),
        message.buttons(),
        message.revision().editedAt(),
        message.revision().pinnedAt(),
        replies == null ? 0 : replies.count(),
        message.mentions().stream()
            .map(one -> line(one.from(), one.to(), name(one.userId())))
            .toList(),
        message.files().stream().map(this::describe).toList(),
        describeExtras(message),
        message.revision().reactions().stream()
            .map(one -> line(one.reaction(), one.count(), reactors(message, one.reaction())))
            .toList());
  }

  private String describeExtras(Message message) {
    MessageExtras extras = message.extras();
    Poll poll = extras.poll();
    Forwarded forwarded = extras.forwarded();
    return line(
        poll == null ? null : describePoll(poll),
        extras.confirmations(),
        stores.changes().listPublicResponses(message.roomId(), List.of(message)).stream()
            .map(one -> line(one.reaction(), name(one.userId()), one.choices()))
            .sorted()
            .toList(),
        forwarded == null ? null : describeForward(forwarded),
        extras.links().stream()
            .map(one -> line(one.url(), one.title(), one.description(), one.site()))
            .toList(),
        extras.linksRemoved());
  }

  private String describePoll(Poll poll) {
    return line(
        poll.multiple(),
        poll.anonymous(),
        poll.closed(),
        poll.options().stream()
            .map(
                one ->
                    line(one.text(), one.count(), one.userIds().stream().map(this::name).toList()))
            .toList());
  }

  private String describeForward(Forwarded forwarded) {
    RoomId room = forwarded.roomId();
    return line(
        forwarded.timestamp(),
        forwarded.content(),
        name(forwarded.userId()),
        room == null ? null : stores.rooms().find(room).orElseThrow().name(),
        forwarded.seq(),
        forwarded.files().stream().map(this::describe).toList());
  }

  private List<String> reactors(Message message, String reaction) {
    return stores
        .changes()
        .listReactors(message.roomId(), message.seq(), reaction, null, 100)
        .items()
        .stream()
        .map(this::name)
        .toList();
  }

  private String describe(Attachment file) {
    try (InputStream bytes = blobStore.find(file.fileId()).orElseThrow().read(0, file.size())) {
      return line(
          file.name(),
          file.contentType(),
          new String(bytes.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A dry run reports the same as its import, except for the accounts that do not exist yet. */
  static void assertPredicted(ImportReport dryRun, ImportReport report) {
    assertThat(report.toTable()).isEqualTo(dryRun.toTable());
    assertThat(report.details()).isEqualTo(dryRun.details());
    assertThat(report.users())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("account")
        .containsExactlyElementsOf(dryRun.users());
  }

  @Override
  public void close() {
    lifecycle.close();
    stores.close();
  }
}
