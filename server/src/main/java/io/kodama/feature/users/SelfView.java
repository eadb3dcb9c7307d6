package io.kodama.feature.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.platform.config.TeamConfig;

/** The caller's account, with the team settings that every client must obey. */
record SelfView(
    @JsonUnwrapped OwnUserView user,
    boolean offlineStorage,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int serverRetentionDays) {

  static SelfView of(UserProfile user, TeamConfig team) {
    return new SelfView(OwnUserView.of(user), team.offlineStorage(), team.retentionDays());
  }
}
