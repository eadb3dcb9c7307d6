package io.kodama.feature.compliance;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.feature.Feature;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.Person;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.ArchiveStore.Stay;
import io.kodama.feature.users.Self;
import io.kodama.model.Message;
import io.kodama.model.Revision;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Exports a user's personal data: account, profile, sessions and sign-in methods, rooms, messages,
 * files, reactions and saved messages. The archive contains no credentials.
 */
public final class AccountArchive {

  private final ArchiveStore store;
  private final ProfileStore profiles;

  private final Optional<FilePorts.Kept> files;
  private final List<Feature> features;

  AccountArchive(CoreStores stores, Optional<FilePorts.Kept> files, List<Feature> features) {
    this.store = new ArchiveStore(stores.database());
    this.profiles = stores.profiles();
    this.files = files;
    this.features = features;
  }

  record Account(@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String email, Self person) {}

  /**
   * @param leftAt null if the user is still a member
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

  /** Returns the user, or empty if the account does not exist or was deleted. */
  Optional<Person> person(UserId user) {
    return profiles.people(List.of(user)).stream().filter(p -> !p.user().isFormer()).findFirst();
  }

  void write(Person person, OutputStream out) throws IOException {
    UserId user = person.user().userId();
    List<Stay> stays = store.rooms(user);
    try (ArchiveFile file = new ArchiveFile(out)) {
      file.add("account.json", new Account(store.address(user).orElse(null), Self.of(person)));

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
      FeatureData data = new FeatureData();
      features.forEach(feature -> feature.exportUserData(user, data));
      data.writeTo(file);
      file.addFiles(List.of(), files);
    }
  }

  /** A former member must not see the reactions, replies and pins that a message has now. */
  private static Message visible(Message message, Stay stay) {
    return stay.leftAt() == null
        ? message
        : message.with(new Revision(0, message.revision().editedAt(), null, List.of(), null));
  }
}
