package io.kodama.feature.signin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.signin.oidc.AccountMatchStore;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.Identity;
import io.kodama.feature.signin.oidc.ExternalIdentityStore.PendingLink;
import io.kodama.feature.signin.oidc.OpenIdProvider;
import io.kodama.feature.signin.oidc.OpenIdProviders;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lets administrators list, link and unlink a user's external identities. */
public record AdminExternalIdentityRoutes(
    ExternalIdentityService identities,
    AccountMatchStore matches,
    GroupSynchronizer groups,
    OpenIdProviders providers,
    UserStore users)
    implements Routes {

  private static final int MAX_SUBJECT_LENGTH = 255;

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/users/:user_id/identities", ADMIN_READ, this::list),
        Endpoint.of(
                "POST", "/admin/users/:user_id/identities", ADMIN_MANAGE, this::createPendingLink)
            .audited(Action.IDENTITY_LINKED),
        Endpoint.of(
                "DELETE",
                "/admin/users/:user_id/identities/:identity_id",
                ADMIN_MANAGE,
                this::unlink)
            .audited(
                Action.IDENTITY_REMOVED,
                Action.SIGN_IN_ENDED,
                Action.GROUP_MEMBER_REMOVED,
                Action.ADMIN_ENDED));
  }

  public record LinkIdentityRequest(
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

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(identitiesOf(requireUser(request)));
  }

  private IdentityList identitiesOf(UserId user) {
    return new IdentityList(
        Stream.concat(
                identities.list(user).stream().map(this::view),
                identities.listPendingLinks(user).stream().map(this::view))
            .toList());
  }

  private IdentityView view(Identity identity) {
    return new IdentityView(
        Long.toString(identity.id()),
        identity.provider(),
        providerName(identity.provider()),
        identity.label(),
        false,
        identity.createdAt(),
        identity.lastUsedAt());
  }

  private IdentityView view(PendingLink expected) {
    String label = expected.email() == null ? expected.subject() : expected.email();
    return new IdentityView(
        Long.toString(expected.id()),
        expected.provider(),
        providerName(expected.provider()),
        Objects.requireNonNull(label),
        true,
        expected.createdAt(),
        null);
  }

  private String providerName(String provider) {
    return providers.find(provider).map(OpenIdProvider::name).orElse(provider);
  }

  private ApiResponse createPendingLink(ApiRequest request) {
    LinkIdentityRequest body = request.body(LinkIdentityRequest.class);
    String provider = RequestFields.required(body.providerId(), "provider_id");
    if (providers.find(provider).isEmpty()) {
      throw ApiException.invalid("provider_id must be the ID of a configured identity provider");
    }
    if ((body.subject() == null) == (body.email() == null)) {
      throw ApiException.invalid("Specify exactly one of subject and email.");
    }
    String subject = body.subject() == null ? null : parseSubject(body.subject());
    String email = body.email() == null ? null : parseEmail(body.email());
    UserId user = requireUser(request);
    Optional<String> holder = matches.findOtherHolder(user, provider, subject, email);
    if (holder.isPresent()) {
      throw ApiException.of(
          Code.IDENTITY_TAKEN,
          "This external identity belongs to the account %s. Unlink it there first. If that account is a duplicate, deactivate it before you unlink it."
              .formatted(holder.get()));
    }
    return switch (identities.createPendingLink(user, provider, subject, email, request.actor())) {
      case DONE -> ApiResponse.created(identitiesOf(user));
      case TAKEN ->
          throw ApiException.of(
              Code.IDENTITY_TAKEN, "This external identity is already assigned to another user.");
      case TOO_MANY ->
          throw ApiException.invalid(
              "The user has the maximum number of external identities. Unlink one first.");
    };
  }

  private static String parseSubject(String text) {
    String subject = text.strip();
    if (subject.isEmpty() || subject.length() > MAX_SUBJECT_LENGTH) {
      throw ApiException.invalid("subject must have 1 to " + MAX_SUBJECT_LENGTH + " characters");
    }
    return subject;
  }

  private static String parseEmail(String text) {
    return AccountRules.email(text)
        .orElseThrow(() -> ApiException.invalid("email must be a valid email address"));
  }

  private ApiResponse unlink(ApiRequest request) {
    return switch (groups.unlink(
        request.userInPath(), request.idInPath("identity_id"), request.actor())) {
      case DONE -> ApiResponse.noContent();
      case UNKNOWN -> throw ApiException.notFound("identity");
      case ONLY_WAY ->
          throw ApiException.of(
              Code.ONLY_WAY_IN,
              "This is the user's only sign-in method. The user must set a password first.");
    };
  }

  private UserId requireUser(ApiRequest request) {
    return users
        .find(request.userInPath())
        .filter(user -> !user.isDeleted())
        .map(User::userId)
        .orElseThrow(() -> ApiException.notFound("user"));
  }
}
