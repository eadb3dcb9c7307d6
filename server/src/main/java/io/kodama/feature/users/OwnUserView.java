package io.kodama.feature.users;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.store.Profile;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.time.Instant;

/**
 * @param profile serialized inline
 */
public record OwnUserView(
    UserId userId,
    String username,
    String displayName,
    boolean admin,
    Instant createdAt,
    @JsonUnwrapped Profile profile) {

  public static OwnUserView of(UserProfile person) {
    User user = person.user();
    return new OwnUserView(
        user.userId(),
        user.username(),
        user.displayName(),
        user.admin(),
        user.createdAt(),
        person.profile());
  }
}
