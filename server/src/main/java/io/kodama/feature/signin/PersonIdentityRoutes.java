package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.oidc.IdentityStore.Expected;
import io.kodama.feature.signin.oidc.IdentityStore.Identity;
import io.kodama.feature.signin.oidc.OpenIdProvider;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets administrators list, link and unlink a user's external identities. */
public final class PersonIdentityRoutes implements Routes {

  private static final int MAX_SUBJECT = 255;

  private final Identities identities;
  private final OpenIdProviders providers;
  private final UserStore users;

  public PersonIdentityRoutes(Identities identities, OpenIdProviders providers, UserStore users) {
    this.identities = identities;
    this.providers = providers;
    this.users = users;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/users/:user_id/identities", ADMIN_READ, this::list),
        Endpoint.of("POST", "/admin/users/:user_id/identities", ADMIN_MANAGE, this::expect),
        Endpoint.of(
            "DELETE", "/admin/users/:user_id/identities/:identity_id", ADMIN_MANAGE, this::end));
  }

  public record Wanted(
      @Nullable String providerId, @Nullable String subject, @Nullable String email) {}

  /**
   * @param label the user's name at the identity provider; for a pending link, the subject or email
   *     address
   * @param expected whether the link is pending, that is, not yet used to sign in
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record IdentityView(
      String identityId,
      String providerId,
      String provider,
      String label,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean expected,
      Instant createdAt,
      @Nullable Instant lastUsedAt) {}

  record IdentityList(List<IdentityView> identities) {}

  private Answer list(Call call) {
    return Answer.ok(all(existing(call)));
  }

  private IdentityList all(UserId user) {
    return new IdentityList(
        Stream.concat(
                identities.of(user).stream().map(this::view),
                identities.expectedFor(user).stream().map(this::view))
            .toList());
  }

  private IdentityView view(Identity identity) {
    return new IdentityView(
        Long.toString(identity.id()),
        identity.provider(),
        nameOf(identity.provider()),
        identity.label(),
        false,
        identity.createdAt(),
        identity.lastUsedAt());
  }

  private IdentityView view(Expected expected) {
    String label = expected.email() == null ? expected.subject() : expected.email();
    return new IdentityView(
        Long.toString(expected.id()),
        expected.provider(),
        nameOf(expected.provider()),
        Objects.requireNonNull(label),
        true,
        expected.createdAt(),
        null);
  }

  private String nameOf(String provider) {
    return providers.find(provider).map(OpenIdProvider::name).orElse(provider);
  }

  private Answer expect(Call call) {
    Wanted body = call.body(Wanted.class);
    String provider = Fields.required(body.providerId(), "provider_id");
    if (providers.find(provider).isEmpty()) {
      throw Problem.invalid("provider_id is none that the settings of the server name");
    }
    if ((body.subject() == null) == (body.email() == null)) {
      throw Problem.invalid("either subject or email says who it is");
    }
    String subject = body.subject() == null ? null : subject(body.subject());
    String email = body.email() == null ? null : email(body.email());
    UserId user = existing(call);
    return switch (identities.expect(user, provider, subject, email, call.actor())) {
      case DONE -> Answer.created(all(user));
      case TAKEN -> throw Problem.of(Code.IDENTITY_TAKEN, "it is meant for somebody else already");
      case TOO_MANY -> throw Problem.invalid("more accounts elsewhere than anybody needs");
    };
  }

  private static String subject(String text) {
    String subject = text.strip();
    if (subject.isEmpty() || subject.length() > MAX_SUBJECT) {
      throw Problem.invalid("subject has 1 to " + MAX_SUBJECT + " characters");
    }
    return subject;
  }

  private static String email(String text) {
    return AccountRules.email(text)
        .orElseThrow(() -> Problem.invalid("email must be an e-mail address"));
  }

  private Answer end(Call call) {
    return switch (identities.unlink(
        call.userInPath(), call.idInPath("identity_id"), call.actor())) {
      case DONE -> Answer.done();
      case UNKNOWN -> throw Problem.notFound("identity");
      case ONLY_WAY ->
          throw Problem.of(
              Code.ONLY_WAY_IN, "they need a password first, or could not sign in any more");
    };
  }

  private UserId existing(Call call) {
    return users
        .find(call.userInPath())
        .filter(user -> !user.isFormer())
        .map(User::userId)
        .orElseThrow(() -> Problem.notFound("user"));
  }
}
