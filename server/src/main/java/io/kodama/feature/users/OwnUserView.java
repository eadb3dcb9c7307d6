package io.kodama.feature.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.store.Profile;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.core.user.UserStore.User;
import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * @param profile serialized inline
 */
public record OwnUserView(
    UserId userId,
    String username,
    String displayName,
    boolean admin,
    Instant createdAt,
    @JsonUnwrapped Profile profile,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String phone) {

  public static OwnUserView of(UserProfile person) {
    User user = person.user();
    return new OwnUserView(
        user.userId(),
        user.username(),
        user.displayName(),
        user.admin(),
        user.createdAt(),
        person.profile(),
        person.profile().details().text(ProfileField.PHONE));
  }
}
