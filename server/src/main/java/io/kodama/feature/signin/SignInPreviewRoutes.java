package io.kodama.feature.signin;

import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.oidc.AccountMatchStore;
import io.kodama.feature.signin.oidc.LinkCandidate;
import io.kodama.feature.signin.oidc.OpenIdProviderConfig;
import io.kodama.feature.signin.oidc.OpenIdProviderSettings;
import io.kodama.feature.signin.policy.SignInAccount;
import io.kodama.feature.signin.policy.SignInPolicy;
import io.kodama.feature.signin.policy.SignInPolicy.AccountKind;
import io.kodama.feature.signin.policy.SignInPolicySettings;
import io.kodama.feature.signin.policy.SignInPolicyStore;
import io.kodama.feature.signin.policy.SignInPolicyStore.ListedAccount;
import io.kodama.model.UserId;
import io.kodama.platform.config.Config;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the users whom unsaved settings would leave without a sign-in method. */
record SignInPreviewRoutes(
    RuntimeSettings settings, SignInPolicyStore accounts, AccountMatchStore matches)
    implements Routes {

  private static final int MAX_LISTED_USERS = 1_000;

  record AffectedUser(UserId userId, String username, String displayName) {}

  /**
   * @param awaitingLink the number of users who depend on a link at their first single sign-on
   * @param users the first users who are locked out
   */
  record Preview(int lockedOut, int awaitingLink, List<AffectedUser> users) {}

  private record Rules(SignInPolicy policy, List<OpenIdProviderConfig> providers) {
    Rules(Config config) {
      this(config.get(SignInPolicySettings.GROUP), config.get(OpenIdProviderSettings.GROUP));
    }

    List<String> providerIds() {
      return providers.stream().map(OpenIdProviderConfig::id).toList();
    }
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/sign-in/preview", Permission.ADMIN_MANAGE, this::preview)
            .notAudited(Exemption.READ_ONLY));
  }

  private ApiResponse preview(ApiRequest request) {
    Config after = settings.preview(ConfigChange.read(request));
    Config before = settings.current().config();
    new LockoutGuard(accounts).check(before, after, request);
    return ApiResponse.ok(compare(new Rules(before), new Rules(after)));
  }

  private Preview compare(Rules before, Rules after) {
    Set<UserId> prepared = Set.copyOf(matches.listPrepared(after.providerIds()));
    List<AffectedUser> listed = new ArrayList<>();
    int lockedOut = 0;
    int awaitingLink = 0;
    List<ListedAccount> page = accounts.listAccounts(0, after.policy());
    while (!page.isEmpty()) {
      List<User> affected =
          page.stream()
              .filter(one -> losesAccess(one, before, after))
              .map(one -> one.account().user())
              .toList();
      Set<UserId> linkable = findLinkable(affected, after);
      for (User user : affected) {
        if (prepared.contains(user.userId()) || linkable.contains(user.userId())) {
          awaitingLink++;
        } else if (lockedOut++ < MAX_LISTED_USERS) {
          listed.add(new AffectedUser(user.userId(), user.username(), user.displayName()));
        }
      }
      page =
          accounts.listAccounts(page.getLast().account().user().userId().value(), after.policy());
    }
    return new Preview(lockedOut, awaitingLink, listed);
  }

  /** Includes a user who could have requested a first password, for example after an import. */
  private static boolean losesAccess(ListedAccount listed, Rules before, Rules after) {
    SignInAccount account = listed.account();
    boolean losesPasswords =
        after.policy().requiresSso(account.kind())
            && !before.policy().requiresSso(account.user(), account.kind() == AccountKind.GUEST);
    return !account.canSignIn(after.policy(), after.providerIds())
        && (account.canSignIn(after.policy(), before.providerIds())
            || (losesPasswords && (account.hasPasswordOrPasskey() || listed.hasEmail())));
  }

  private Set<UserId> findLinkable(List<User> users, Rules rules) {
    return matches.listCandidates(users.stream().map(User::userId).toList()).stream()
        .filter(candidate -> rules.providers().stream().anyMatch(candidate::linksAutomatically))
        .map(LinkCandidate::user)
        .collect(Collectors.toSet());
  }
}
