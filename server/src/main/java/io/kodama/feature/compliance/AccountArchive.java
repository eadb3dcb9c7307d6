package io.kodama.feature.compliance;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.ApplicationFieldsView;
import io.kodama.core.api.CoreStores;
import io.kodama.core.feature.Feature;
import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.core.store.Viewer;
import io.kodama.core.uploads.UploadPolicy;
import io.kodama.core.user.ApplicationUserStore;
import io.kodama.core.user.ProfileStore;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.compliance.DataExportStore.MembershipPeriod;
import io.kodama.feature.users.OwnUserView;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.MessageRequest.Assignee;
import io.kodama.model.Poll;
import io.kodama.model.Revision;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Exports a user's personal data: account, profile, sessions and sign-in methods, rooms, messages,
 * files, reactions, votes, confirmations, responses to requests and saved messages. The archive
 * contains no credentials.
 */
final class AccountArchive {

  private final DataExportStore store;
  private final ProfileStore profiles;

  private final Optional<AttachmentServices.Storage> files;
  private final UploadPolicy uploads;
  private final List<Feature> features;

  AccountArchive(
      CoreStores stores,
      UploadPolicy uploads,
      Optional<AttachmentServices.Storage> files,
      List<Feature> features) {
    this.store = new DataExportStore(stores.database());
    this.profiles = stores.profiles();
    this.files = files;
    this.uploads = uploads;
    this.features = features;
  }

  record Account(
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String email,
      OwnUserView person,
      @JsonUnwrapped @Nullable ApplicationFieldsView application) {}

  /**
   * @param leftAt null if the user is still a member
   */
  record MembershipView(
      RoomId roomId,
      RoomType roomType,
      @Nullable String name,
      Role role,
      Instant joinedAt,
      @Nullable Instant leftAt) {

    static MembershipView of(MembershipPeriod stay) {
      return new MembershipView(
          stay.room().roomId(),
          stay.room().type(),
          stay.knownName(),
          stay.role(),
          stay.joinedAt(),
          stay.leftAt());
    }
  }

  record CallView(RoomId roomId, long seq, Instant endedAt, long durationS) {
    static CallView of(Message summary) {
      return new CallView(
          summary.roomId(),
          summary.seq(),
          summary.timestamp(),
          Objects.requireNonNull(summary.extras().call()).durationSeconds());
    }
  }

  /** The user's own response, without the text of the requester. */
  record RequestResponseView(
      RoomId roomId, long seq, String status, @Nullable Instant respondedAt) {
    static RequestResponseView of(Message message, UserId user) {
      Assignee assignee =
          Objects.requireNonNull(message.extras().request()).assignee(user).orElseThrow();
      return new RequestResponseView(
          message.roomId(),
          message.seq(),
          assignee.status().name().toLowerCase(Locale.ROOT),
          assignee.respondedAt());
    }
  }

  record Reaction(RoomId roomId, long seq, String reaction) {}

  /**
   * @param options the indexes that a vote chose; empty for a confirmation
   */
  record ResponseView(RoomId roomId, long seq, String type, List<Integer> options) {

    static ResponseView of(RoomId room, OwnReaction response) {
      return response.reaction().equals(OwnReaction.VOTE)
          ? new ResponseView(room, response.seq(), "vote", response.options())
          : new ResponseView(room, response.seq(), "confirmation", List.of());
    }
  }

  /** Returns the user, or empty if the account does not exist or was deleted. */
  Optional<UserProfile> findUser(UserId user) {
    return profiles.findUserProfiles(List.of(user)).stream()
        .filter(p -> !p.user().isDeleted())
        .findFirst();
  }

  void write(UserProfile person, OutputStream out) throws IOException {
    UserId user = person.user().userId();
    List<MembershipPeriod> stays = store.listMemberships(user);
    try (ZipArchiveWriter file = new ZipArchiveWriter(out)) {
      file.add(
          "account.json",
          new Account(
              store.findEmail(user).orElse(null),
              OwnUserView.of(person),
              ApplicationFieldsView.of(
                  new ApplicationUserStore(profiles.database()).find(List.of(user)).get(user))));

      String picture = person.profile().pictureId();
      if (picture != null) {
        byte[] avatar = profiles.findAvatar(picture, true).orElse(new byte[0]);
        if (uploads.isExportable(avatar)) {
          file.add("picture.jpg", avatar);
        } else {
          file.addBlocked("picture.jpg");
        }
      }
      file.addList(
          "rooms.json",
          () -> {
            for (MembershipPeriod stay : stays) {
              file.writeItem(MembershipView.of(stay));
            }
          });
      file.addList(
          "messages.json",
          () -> {
            for (MembershipPeriod stay : stays) {
              file.writeItems(
                  from -> store.listMessages(stay.room(), user, from),
                  message -> file.recordAttachments(visibleVersion(message, stay)));
            }
          });
      addParticipation(file, store, user, stays.stream().map(MembershipPeriod::room).toList());
      file.addList(
          "request-responses.json",
          () -> {
            for (MembershipPeriod stay : stays) {
              file.writeItems(
                  from -> store.listAnsweredRequests(stay.room(), user, from),
                  message -> RequestResponseView.of(message, user));
            }
          });
      file.add("activity.json", store.describeActivity(user).getBytes(StandardCharsets.UTF_8));
      FeatureData data = new FeatureData();
      features.forEach(feature -> feature.exportUserData(user, data));
      data.writeTo(file);
      file.finish(files, new TranscriptStore(store.database()));
    }
  }

  /** Adds a user's current reactions, confirmations, named votes and calls. */
  static void addParticipation(
      ZipArchiveWriter file, DataExportStore store, UserId user, List<Room> rooms)
      throws IOException {
    file.addList(
        "reactions.json",
        () -> {
          for (Room room : rooms) {
            file.writeItems(
                from -> store.listReactions(room, user, from),
                one -> new Reaction(room.roomId(), one.seq(), one.reaction()));
          }
        });
    file.addList(
        "responses.json",
        () -> {
          for (Room room : rooms) {
            file.writeItems(
                from -> store.listResponses(room, user, from),
                one -> ResponseView.of(room.roomId(), one));
          }
        });
    file.addList(
        "calls.json",
        () -> {
          for (Room room : rooms) {
            file.writeItems(from -> store.listCalls(room, user, from), CallView::of);
          }
        });
  }

  /**
   * A former member must not see the reactions, replies, pins, votes, confirmations and request
   * that a message has now, or what others have since written in a note.
   */
  private static Message visibleVersion(Message message, MembershipPeriod stay) {
    Instant leftAt = stay.leftAt();
    if (leftAt == null) {
      return message;
    }
    Instant editedAt = message.revision().editedAt();
    if (message.extras().note() != null && editedAt != null && editedAt.isAfter(leftAt)) {
      return message
          .edited(Viewer.WITHHELD, List.of(), editedAt)
          .with(MessageExtras.NONE.withNote(MessageExtras.Note.NEW))
          .with(new Revision(0, null, null, List.of(), null));
    }
    MessageExtras extras = message.extras().withRequest(null);
    Poll poll = extras.poll();
    if (poll != null) {
      List<String> options = poll.options().stream().map(Poll.Option::text).toList();
      extras = extras.withPoll(Poll.of(options, poll.multiple(), poll.anonymous()));
    }
    if (extras.confirmations() != null) {
      extras = extras.withConfirmations(Confirmations.REQUESTED);
    }
    return message.with(extras).with(new Revision(0, editedAt, null, List.of(), null));
  }
}
