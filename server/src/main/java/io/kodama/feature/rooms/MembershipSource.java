package io.kodama.feature.rooms;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/** One reason why a user is a member of a room, as the member list shows it. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record MembershipSource(String type, @Nullable String groupId, @Nullable String handle) {

  /** The user joined or was added. */
  static final MembershipSource DIRECT = new MembershipSource("direct", null, null);

  /** The settings of an identity provider map one of the user's groups to the room. */
  static final MembershipSource SINGLE_SIGN_ON = new MembershipSource("sso", null, null);

  static MembershipSource ofGroup(long id, String handle) {
    return new MembershipSource("group", Long.toString(id), handle);
  }
}
