package io.kodama.feature.importexport.imports;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.store.Actor;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.UserStore.NewUser;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.importexport.imports.ImportStore.AccountFacts;
import io.kodama.feature.importexport.imports.Report.Kind;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.SourcePerson.Own;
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
final class NewAccounts {

  /** In bytes. Kodama stores profile pictures as JPEG images of at most 384 pixels a side. */
  private static final int MAX_PICTURE = 1 << 20;

  private final Importer.Ports ports;
  private final Source source;
  private final Report report;
  private final Usernames usernames;

  NewAccounts(Importer.Ports ports, Source source, Report report) {
    this.ports = ports;
    this.source = source;
    this.report = report;
    this.usernames = new Usernames(ports.imports(), report);
  }

  /** Returns the new accounts by source id. A dry run only writes to the report. */
  Map<String, UserId> create(List<SourcePerson> people) throws IOException {
    Map<String, String> names = usernames.choose(people);
    Instant now = ports.clock().instant();
    List<NewUser> wanted = new ArrayList<>();
    for (SourcePerson person : people) {
      String username = Objects.requireNonNull(names.get(person.id()));
      announce(person, username);
      if (!ports.isTrial()) {
        UserId id = new UserId(ports.ids().getAsLong());
        wanted.add(new NewUser(id, username, displayName(person, username), null, now));
      }
    }
    List<User> made = ports.users().createAll(wanted);
    Map<String, UserId> accounts = new HashMap<>();
    List<AccountFacts> facts = new ArrayList<>();
    for (int i = 0; i < made.size(); i++) {
      UserId user = made.get(i).userId();
      if (!user.equals(wanted.get(i).userId())) {
        throw new IOException(
            "the username %s was taken during the import".formatted(wanted.get(i).username()));
      }
      accounts.put(people.get(i).id(), user);
      facts.add(facts(people.get(i), user, now));
    }
    if (!facts.isEmpty()) {
      ports.imports().describe(facts);
    }
    for (int i = 0; i < made.size(); i++) {
      restore(people.get(i), made.get(i), now);
    }
    return accounts;
  }

  private static String displayName(SourcePerson person, String username) {
    return Stream.of(person.name(), person.username(), username)
        .map(name -> Usernames.cut(name, AccountRules.MAX_DISPLAY_NAME))
        .flatMap(name -> AccountRules.displayName(name).stream())
        .findFirst()
        .orElse(username);
  }

  private void announce(SourcePerson person, String username) {
    if (person.type() == SourcePerson.Type.GUEST) {
      report.note(
          "Guest %s is deactivated. Reactivating the account makes it a full member."
              .formatted(username));
    }
    if (person.isAdmin()) {
      report.note("The new account %s is an administrator, as in the export.".formatted(username));
    }
    if (person.own() != null && person.own().bot() != null) {
      report.note("Bot %s needs a new token, and its URL if it had one.".formatted(username));
    }
    if (person.email() != null && AccountRules.email(person.email()).isEmpty()) {
      report.leftOut(Kind.OTHER, LeftOut.BAD_ADDRESS, "user " + username);
    }
  }

  private static AccountFacts facts(SourcePerson person, UserId user, Instant now) {
    Own own = person.own();
    return new AccountFacts(
        user,
        person.address().orElse(null),
        !person.isActive() || person.type() == SourcePerson.Type.GUEST,
        person.type() == SourcePerson.Type.BOT,
        own != null && own.bot() != null,
        own != null && Contents.isTime(own.createdMillis())
            ? Instant.ofEpochMilli(own.createdMillis())
            : now);
  }

  private void restore(SourcePerson person, User user, Instant now) {
    Own own = person.own();
    if (own == null) {
      return;
    }
    if (person.isDeleted()) {
      ports.people().remove(user.userId(), Actor.OPERATOR, now);
      return;
    }
    if (person.isAdmin()) {
      ports.users().makeAdmins(List.of(user.username()), Actor.OPERATOR, now);
    }
    if (own.bot() != null) {
      ports.bots().change(user.userId(), own.bot(), Actor.OPERATOR, now);
    }
    if (own.profile() != null) {
      ports.profiles().change(user.userId(), own.profile());
    }
    if (own.picture() != null) {
      try {
        String id = UUID.randomUUID().toString().replace("-", "");
        ProfileStore.Picture picture =
            new ProfileStore.Picture(id, jpeg(own.picture().small()), jpeg(own.picture().large()));
        ports.profiles().setPicture(user.userId(), picture);
      } catch (IOException e) {
        report.leftOut(Kind.OTHER, LeftOut.BROKEN, "the profile picture of " + user.username());
      }
    }
  }

  private ByteBuffer jpeg(String path) throws IOException {
    try (InputStream in = source.open(path).orElseThrow(() -> new FileNotFoundException(path))) {
      byte[] bytes = in.readNBytes(MAX_PICTURE + 1);
      ByteBuffer image = ByteBuffer.wrap(bytes);
      if (bytes.length < 2 || bytes.length > MAX_PICTURE || image.getShort(0) != (short) 0xFFD8) {
        throw new IOException(path + " is not a small JPEG image");
      }
      return image;
    }
  }
}
