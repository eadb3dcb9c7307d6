package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;

import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.ExternalIdStore.Kind;
import io.kodama.core.user.Provisioning;
import io.kodama.core.user.Provisioning.Request;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.AccountLog;
import io.kodama.model.UserId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates users in bulk for the backend of an application. */
public final class ProvisioningRoutes implements Routes {

  private final UserStore users;
  private final ExternalIds externalIds;
  private final LongSupplier ids;
  private final InstantSource clock;

  public ProvisioningRoutes(
      UserStore users, ExternalIds externalIds, LongSupplier ids, InstantSource clock) {
    this.users = users;
    this.externalIds = externalIds;
    this.ids = ids;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("POST", "/admin/users", ADMIN_MANAGE, this::create));
  }

  public record NewUsers(
      @Nullable List<@Nullable NewUser> users, @Nullable Boolean rejectExisting) {}

  record NewUser(
      @Nullable String username, @Nullable String displayName, @Nullable String externalId) {}

  record CreatedUsers(List<CreatedUser> users) {}

  record CreatedUser(UserId userId, String username) {}

  private Answer create(Call call) {
    NewUsers body = call.body(NewUsers.class);
    List<NewUser> wanted =
        AdminRoutes.bounded(body.users(), "users").stream()
            .map(user -> Fields.required(user, "users"))
            .toList();
    Set<String> known =
        externalIds.known(Kind.USER, wanted.stream().map(NewUser::externalId)).keySet();
    Instant now = clock.instant();
    List<Request> requests =
        wanted.stream().map(user -> request(user, known.contains(user.externalId()), now)).toList();
    boolean rejectExisting = Boolean.TRUE.equals(body.rejectExisting());
    return switch (users.provision(requests, rejectExisting, call.actor(), now)) {
      case Provisioning.Conflict conflict -> throw problem(conflict);
      case Provisioning.Done(List<User> all, int created) -> {
        AccountLog.provisioned(created);
        List<CreatedUser> views = new ArrayList<>(all.size());
        for (int i = 0; i < all.size(); i++) {
          User user = all.get(i);
          if (known.contains(wanted.get(i).externalId()) && wanted.get(i).displayName() != null) {
            rename(user, requests.get(i).user().displayName());
          }
          views.add(new CreatedUser(user.userId(), user.username()));
        }
        yield Answer.created(new CreatedUsers(views));
      }
    };
  }

  /**
   * @param known whether the external id exists; the username is then ignored and may be absent
   */
  private Request request(NewUser user, boolean known, Instant now) {
    UserId id = new UserId(ids.getAsLong());
    String username = known ? "user-" + id : Fields.newUsername(user.username());
    String displayName =
        user.displayName() == null ? username : Fields.displayName(user.displayName());
    return new Request(
        new UserStore.NewUser(id, username, displayName, null, now), user.externalId());
  }

  private void rename(User user, String displayName) {
    if (!displayName.equals(user.displayName())) {
      users.rename(user.userId(), displayName);
    }
  }

  private static Problem problem(Provisioning.Conflict conflict) {
    String name = "no user was created: the username " + conflict.username();
    return switch (conflict.reason()) {
      case EXISTS -> Problem.of(Code.USERNAME_TAKEN, name + " is taken; choose another");
      case PRIVILEGED ->
          Problem.of(
              Code.USERNAME_TAKEN, name + " belongs to an administrator or a bot; choose another");
      case OTHER_EXTERNAL_ID ->
          Problem.invalid(name + " has another external_id already; choose another");
    };
  }
}
