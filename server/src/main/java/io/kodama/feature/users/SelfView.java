package io.kodama.feature.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.Caller;
import io.kodama.core.user.ProfileStore.UserProfile;
import io.kodama.platform.config.TeamConfig;
import java.util.List;

/** The caller's account and permissions, with the team settings that every client must obey. */
record SelfView(
    @JsonUnwrapped OwnUserView user,
    boolean offlineStorage,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int serverRetentionDays,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean userManager,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean managed,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> backendMessageTypes,
    List<String> permissions) {

  static SelfView of(
      UserProfile user, Caller.Person caller, TeamSettingsService settings, OwnProfiles own) {
    return of(user, settings.current(), caller, settings, own);
  }

  static SelfView of(
      UserProfile user,
      TeamConfig team,
      Caller.Person caller,
      TeamSettingsService settings,
      OwnProfiles own) {
    List<String> permissions =
        settings.permissions().of(caller.grantee(), team).stream()
            .filter(permission -> !user.profile().guest() || permission.appliesToGuests())
            .map(ApiJson::wireName)
            .toList();
    return new SelfView(
        OwnUserView.of(user),
        team.offlineStorage(),
        team.retentionDays(),
        caller.userManager(),
        own.isManaged(user),
        own.guard().rules().backendTypes().stream().sorted().toList(),
        permissions);
  }
}
