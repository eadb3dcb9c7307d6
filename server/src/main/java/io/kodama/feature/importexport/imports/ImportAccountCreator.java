package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.Actor;
import io.kodama.core.user.AccountAccess;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.importexport.imports.ImportReport.Kind;
import io.kodama.feature.importexport.imports.SourceUser.KodamaFields;
import io.kodama.feature.users.UserAdminStore;
import io.kodama.feature.users.UserErasure;
import io.kodama.model.CodePoints;
import io.kodama.model.UserId;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates accounts without credentials for imported users. Never changes an existing account. */
final class ImportAccountCreator {

  /** In bytes. Kodama stores profile pictures as JPEG images of at most 384 pixels a side. */
  private static final int MAX_AVATAR_BYTES = 1 << 20;

  private final ImportDependencies ports;
  private final ImportSource source;
  private final ImportReport report;
  private final ImportUsernames usernames;

  ImportAccountCreator(ImportDependencies ports, ImportSource source, ImportReport report) {
    this.ports = ports;
    this.source = source;
    this.report = report;
    this.usernames = new ImportUsernames(ports.imports(), report);
  }

  /** Returns the new accounts by source id. A dry run only writes to the report. */
  Map<String, UserId> create(List<SourceUser> sourceUsers) throws IOException {
    Map<String, String> names = usernames.choose(sourceUsers);
    Instant now = ports.clock().instant();
    List<NewUser> newUsers = new ArrayList<>();
    for (SourceUser sourceUser : sourceUsers) {
      String username = Objects.requireNonNull(names.get(sourceUser.id()));
      reportNotes(sourceUser, username);
      if (!ports.isDryRun()) {
        UserId id = new UserId(ports.ids().getAsLong());
        newUsers.add(new NewUser(id, username, displayName(sourceUser, username), null, now));
      }
    }
    List<User> created = ports.users().createAll(newUsers);
    Map<String, UserId> accounts = new HashMap<>();
    List<AccountDetails> facts = new ArrayList<>();
    for (int i = 0; i < created.size(); i++) {
      UserId user = created.get(i).userId();
      if (!user.equals(newUsers.get(i).userId())) {
        throw new IOException(
            "the username %s was taken during the import".formatted(newUsers.get(i).username()));
      }
      accounts.put(sourceUsers.get(i).id(), user);
      facts.add(facts(sourceUsers.get(i), user, now));
    }
    if (!facts.isEmpty()) {
      ports.imports().updateAccountDetails(facts);
    }
    for (int i = 0; i < created.size(); i++) {
      restore(sourceUsers.get(i), created.get(i), now);
    }
    // Other sources bring their own memberships.
    if (source instanceof UserListSource && !accounts.isEmpty()) {
      ports.imports().joinDefaultChannels(accounts.values(), now);
    }
    return accounts;
  }

  private static String displayName(SourceUser sourceUser, String username) {
    if (sourceUser.isUnknown()) {
      // The number in the username distinguishes several unknown users.
      return username.replace(SourceUser.UNKNOWN_USERNAME, sourceUser.name()).replace('-', ' ');
    }
    return Stream.of(sourceUser.name(), sourceUser.username(), username)
        .map(name -> CodePoints.truncate(name, AccountRules.MAX_DISPLAY_NAME_LENGTH))
        .flatMap(name -> AccountRules.displayName(name).stream())
        .findFirst()
        .orElse(username);
  }

  private void reportNotes(SourceUser sourceUser, String username) {
    if (sourceUser.isUnknown()) {
      report.note(
          "The export does not list the author %s, whose messages go to the deactivated account %s."
              .formatted(ImportContents.localId(sourceUser.id()), username));
    }
    if (sourceUser.isAdmin()) {
      report.note("The new account %s is an administrator, as in the export.".formatted(username));
    }
    if (sourceUser.isUserManager()) {
      report.note("The new account %s is a user manager, as in the export.".formatted(username));
    }
    if (sourceUser.own() != null && sourceUser.own().bot() != null) {
      report.note("Bot %s needs a new token, and its URL if it had one.".formatted(username));
    }
    if (sourceUser.email() != null && AccountRules.email(sourceUser.email()).isEmpty()) {
      report.skipped(Kind.OTHER, SkipReason.BAD_ADDRESS, "user " + username);
    }
  }

  private static AccountDetails facts(SourceUser sourceUser, UserId user, Instant now) {
    KodamaFields own = sourceUser.own();
    return new AccountDetails(
        user,
        sourceUser.validEmail().orElse(null),
        !sourceUser.isActive(),
        new AccountAccess(sourceUser.isGuest(), own == null ? null : own.expiresAt()),
        sourceUser.type() == SourceUser.Type.BOT,
        own != null && own.bot() != null,
        own != null && ImportContents.isValidTime(own.createdMillis())
            ? Instant.ofEpochMilli(own.createdMillis())
            : now);
  }

  private void restore(SourceUser sourceUser, User user, Instant now) {
    KodamaFields own = sourceUser.own();
    if (own == null) {
      return;
    }
    if (sourceUser.isDeleted()) {
      // The account is new, so no feature has data to erase.
      new UserErasure(ports.people().database())
          .delete(user.userId(), List.of(), Actor.OPERATOR, now);
      return;
    }
    if (sourceUser.isAdmin()) {
      ports.users().promoteToAdmin(List.of(user.username()), Actor.OPERATOR, now);
    }
    if (sourceUser.isUserManager()) {
      ports
          .people()
          .update(user.userId(), UserAdminStore.Update.ofUserManager(true), Actor.OPERATOR, now);
    }
    if (own.bot() != null) {
      ports.bots().update(user.userId(), own.bot(), Actor.OPERATOR, now);
    }
    if (own.profile() != null) {
      ports.profiles().update(user.userId(), own.profile());
    }
    if (own.picture() != null) {
      try {
        String id = UUID.randomUUID().toString().replace("-", "");
        ProfileStore.Avatar picture =
            new ProfileStore.Avatar(id, jpeg(own.picture().small()), jpeg(own.picture().large()));
        ports.profiles().setAvatar(user.userId(), picture);
      } catch (IOException e) {
        report.skipped(Kind.OTHER, SkipReason.BROKEN, "the profile picture of " + user.username());
      }
    }
  }

  private ByteBuffer jpeg(String path) throws IOException {
    try (InputStream in = source.open(path).orElseThrow(() -> new FileNotFoundException(path))) {
      byte[] bytes = in.readNBytes(MAX_AVATAR_BYTES + 1);
      ByteBuffer image = ByteBuffer.wrap(bytes);
      if (bytes.length < 2
          || bytes.length > MAX_AVATAR_BYTES
          || image.getShort(0) != (short) 0xFFD8) {
        throw new IOException(path + " is not a small JPEG image");
      }
      return image;
    }
  }
}
