package io.kodama.feature.compliance;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.app.ApiAuth;
import io.kodama.app.ApiPorts;
import io.kodama.core.store.Listed;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Person;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.ArchiveStore.Stay;
import io.kodama.feature.notifications.DeviceRoutes;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.saved.SavedStore;
import io.kodama.feature.signin.SignInRoutes.SignInView;
import io.kodama.feature.signin.oidc.IdentityStore.Identity;
import io.kodama.feature.signin.passkey.PasskeyStore.Passkey;
import io.kodama.feature.users.UserRoutes.Self;
import io.kodama.model.Message;
import io.kodama.model.Revision;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All that the server has of one person, for them to take along: account and profile, how and where
 * they sign in, their rooms, what they wrote, sent, reacted to and saved. Nothing that would open
 * the account is in it.
 */
public final class AccountArchive {

  /** Of another sign-in than the one that asks. */
  private static final long NONE = 0;

  private static final int SAVED_AT_ONCE = 200;

  private final ArchiveStore store;
  private final ProfileStore profiles;
  private final SavedStore saved;
  private final DeviceStore devices;
  private final Optional<FilePorts.Kept> files;
  private final ApiAuth auth;

  public AccountArchive(ApiPorts ports, ApiAuth auth) {
    this.store = ports.archives();
    this.profiles = ports.profiles();
    this.saved = ports.saved();
    this.devices = ports.devices();
    this.files = ports.files().kept();
    this.auth = auth;
  }

  record Account(@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String email, Self person) {}

  record SignIns(
      List<SignInView> signIns,
      List<DeviceRoutes.DeviceView> devices,
      List<CompanyView> identities,
      List<KeyView> passkeys) {}

  record CompanyView(
      String provider, String label, Instant createdAt, @Nullable Instant lastUsedAt) {
    static CompanyView of(Identity identity) {
      return new CompanyView(
          identity.provider(), identity.label(), identity.createdAt(), identity.lastUsedAt());
    }
  }

  record KeyView(String name, Instant createdAt, @Nullable Instant lastUsedAt) {
    static KeyView of(Passkey key) {
      return new KeyView(key.name(), key.createdAt(), key.lastUsedAt());
    }
  }

  /**
   * @param leftAt null where the person still is
   */
  record RoomStay(
      RoomId roomId,
      RoomType roomType,
      @Nullable String name,
      Role role,
      Instant joinedAt,
      @Nullable Instant leftAt) {

    static RoomStay of(Stay stay) {
      return new RoomStay(
          stay.room().roomId(),
          stay.room().type(),
          stay.knownName(),
          stay.role(),
          stay.joinedAt(),
          stay.leftAt());
    }
  }

  record Reaction(RoomId roomId, long seq, String reaction) {}

  /** Empty where nobody is left of that id. */
  Optional<Person> person(UserId user) {
    return profiles.people(List.of(user)).stream().filter(p -> !p.user().isFormer()).findFirst();
  }

  void write(Person person, OutputStream out) throws IOException {
    UserId user = person.user().userId();
    List<Stay> stays = store.rooms(user);
    try (ArchiveFile file = new ArchiveFile(out)) {
      file.add("account.json", new Account(store.address(user).orElse(null), Self.of(person)));
      file.add("sign-ins.json", signIns(user));
      String picture = person.profile().pictureId();
      if (picture != null) {
        file.add("picture.jpg", profiles.picture(picture, true).orElse(new byte[0]));
      }
      file.addList(
          "rooms.json",
          () -> {
            for (Stay stay : stays) {
              file.item(RoomStay.of(stay));
            }
          });
      file.addList(
          "messages.json",
          () -> {
            for (Stay stay : stays) {
              file.items(
                  from -> store.written(stay.room(), user, from),
                  message -> file.withFiles(visible(message, stay)));
            }
          });
      file.addList(
          "reactions.json",
          () -> {
            for (Stay stay : stays) {
              RoomId room = stay.room().roomId();
              file.items(
                  from -> store.reacted(stay.room(), user, from),
                  one -> new Reaction(room, one.seq(), one.reaction()));
            }
          });
      file.addList("saved.json", () -> writeSaved(file, user));
      file.addFiles(List.of(), files);
    }
  }

  /** A former member must not see the reactions, replies and pins that a message has now. */
  private static Message visible(Message message, Stay stay) {
    return stay.leftAt() == null
        ? message
        : message.with(new Revision(0, message.revision().editedAt(), null, List.of(), null));
  }

  private SignIns signIns(UserId user) {
    return new SignIns(
        auth.accounts().signIns(user).stream().map(one -> SignInView.of(one, NONE)).toList(),
        devices.devices(user).stream().map(DeviceRoutes.DeviceView::of).toList(),
        auth.identities().of(user).stream().map(CompanyView::of).toList(),
        auth.passkeys().of(user).stream().map(KeyView::of).toList());
  }

  private void writeSaved(ArchiveFile file, UserId user) throws IOException {
    String cursor = null;
    do {
      Slice<Listed> page = saved.saved(user, cursor, SAVED_AT_ONCE);
      for (Listed one : page.items()) {
        file.item(one.message());
      }
      cursor = page.nextCursor();
    } while (cursor != null);
  }
}
