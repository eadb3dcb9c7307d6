package io.kodama.feature.users;

import io.kodama.core.api.RoomGuard;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rules.ActingAs;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.model.UserId;

/** Decides whether users may edit their own profiles, which managed users may not. */
record OwnProfiles(RoomGuard guard) {
  private static final RoomAction EDIT = new RoomAction.EditProfile();

  void requireEditable(ApiRequest request) {
    ActingAs actor = request.caller().isBackend() ? ActingAs.BACKEND : ActingAs.USER;
    guard.require(null, request.userId(), actor, EDIT);
  }

  /** Needs a query only for a guest. */
  boolean isManaged(UserProfile user) {
    UserId id = user.user().userId();
    return user.profile().guest() && !guard.allows(null, id, ActingAs.USER, EDIT);
  }
}
