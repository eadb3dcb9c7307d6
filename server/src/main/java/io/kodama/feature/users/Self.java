package io.kodama.feature.users;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.store.Profile;
import io.kodama.core.user.ProfileStore.Person;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.time.Instant;

/**
 * @param profile serialized inline
 */
public record Self(
    UserId userId,
    String username,
    String displayName,
    boolean admin,
    Instant createdAt,
    @JsonUnwrapped Profile profile) {

  public static Self of(Person person) {
    User user = person.user();
    return new Self(
        user.userId(),
        user.username(),
        user.displayName(),
        user.admin(),
        user.createdAt(),
        person.profile());
  }
}
