package io.kodama.store;

import io.kodama.message.UserId;
import io.kodama.store.Profile.Status;
import io.kodama.store.Profile.WorkingHours;
import io.kodama.store.UserStore.User;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What people tell of themselves. Each changing call is one transaction. */
public interface ProfileStore {

  /** Returns the profiles of bots, deactivated users and users who have filled one in. */
  Map<UserId, Profile> profiles(Collection<UserId> users);

  default Profile profile(UserId user) {
    return profiles(List.of(user)).getOrDefault(user, Profile.EMPTY);
  }

  /** Users as others see them; nothing of those who do not exist. */
  List<Person> people(Collection<UserId> users);

  /** Changes what is not null; nothing for a user who does not exist. */
  Optional<Person> change(UserId user, Change change);

  /** Gives a user a picture in the place of the one before; null takes it away. */
  Optional<Person> setPicture(UserId user, @Nullable Picture picture);

  /** The bytes of a picture that somebody has now. */
  Optional<byte[]> picture(String pictureId, boolean large);

  /**
   * Whose name or profile changed within the last time, the oldest first; 10,000 at most. By the
   * database's clock.
   */
  List<Shown> shownLately(Duration time);

  /** Somebody as others see them. */
  record Person(User user, Profile profile) {}

  /**
   * @param reading an empty text for none
   * @param status one without emoji and text for none
   * @param workingHours without days for none
   */
  record Change(
      @Nullable String displayName,
      @Nullable String reading,
      @Nullable Status status,
      @Nullable WorkingHours workingHours) {}

  /** A JPEG in two sizes, under an id that is of these bytes alone. */
  record Picture(String id, ByteBuffer small, ByteBuffer large) {}

  /** Somebody looks different to others since then. */
  record Shown(UserId userId, Instant at) {}
}
