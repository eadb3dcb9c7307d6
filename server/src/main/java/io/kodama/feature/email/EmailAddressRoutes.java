package io.kodama.feature.email;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.CurrentValues.Comparison;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Profile;
import io.kodama.core.user.ProfileStore;
import io.kodama.feature.signin.Reauthenticator;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Lets users set, verify and remove their own email address. */
public record EmailAddressRoutes(
    EmailChangeStore store,
    BooleanSupplier canSend,
    Predicate<UserId> isManaged,
    Reauthenticator proof,
    TeamSettingsService teamSettings,
    ProfileStore profiles,
    InstantSource clock)
    implements Routes {
  private static final String PATH = "/users/me/email";

  @Override
  public List<Comparison> comparisons() {
    return List.of(
        new Comparison(
            "/users/me",
            "email",
            (request, sent) -> sent.asText().equalsIgnoreCase(find(request).current())));
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", PATH, Permission.USER_READ, this::get),
        Endpoint.of("PUT", PATH, Permission.USER_WRITE, this::change)
            .readOnly(ReadOnlyFields.inUpdate("managed available").changing("pending_email"))
            .audited(Action.USER_CHANGED),
        Endpoint.of("POST", PATH + "/verify", Permission.USER_WRITE, this::verify)
            .audited(Action.USER_CHANGED),
        Endpoint.of("DELETE", PATH + "/pending", Permission.USER_WRITE, this::cancel)
            .notAudited(Exemption.PERSONAL));
  }

  public record ChangeRequest(@Nullable String email, @Nullable String language) {}

  public record VerifyRequest(@Nullable String code) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record AddressView(
      @Nullable String email, @Nullable String pendingEmail, boolean managed, boolean available) {}

  private ApiResponse get(ApiRequest request) {
    EmailChangeStore.Addresses addresses = find(request);
    return ApiResponse.ok(
        new AddressView(
            addresses.current(),
            addresses.pending(),
            isManaged.test(request.userId()),
            canSend.getAsBoolean()));
  }

  /** Does not look for other accounts with the address, so the response cannot reveal one. */
  private ApiResponse change(ApiRequest request) {
    ChangeRequest body = request.body(ChangeRequest.class);
    String email = RequestFields.email(RequestFields.required(body.email(), "email"));
    String language = RequestFields.language(body.language());
    UserId user = requireOwnAccount(request);
    if (!canSend.getAsBoolean()) {
      throw ApiException.of(
          Code.NOT_CONFIGURED,
          "This server cannot send email. Ask an administrator to change your address.");
    }
    proof.require(request);
    if (email.isEmpty()) {
      store.remove(user, language, request.actor(), clock.instant());
    } else if (email.equals(find(request).current())) {
      store.cancel(user);
    } else {
      requireAllowedDomain(user, email);
      Optional<Duration> wait =
          store.request(user, email, language, request.actor(), clock.instant());
      if (wait.isPresent()) {
        throw ApiException.rateLimited(
            "Too many emails were requested. Try again later.", wait.get());
      }
    }
    return get(request);
  }

  /**
   * Requires the user's session, so that a stranger who opens the link does not give their address
   * to this account.
   */
  private ApiResponse verify(ApiRequest request) {
    String code = RequestFields.required(request.body(VerifyRequest.class).code(), "code");
    UserId user = requireOwnAccount(request);
    String pending = find(request).pending();
    if (pending != null) {
      requireAllowedDomain(user, pending);
    }
    return switch (store.verify(user, code, request.actor(), clock.instant())) {
      case DONE -> get(request);
      case INVALID_CODE ->
          throw ApiException.of(
              Code.WRONG_CODE,
              "The link has expired, was already used or belongs to another account. Request a new link.");
      case TAKEN ->
          throw ApiException.of(
              Code.TAKEN,
              "Another account has this email address. Use another address, or ask an administrator.");
    };
  }

  private ApiResponse cancel(ApiRequest request) {
    store.cancel(request.userId());
    return ApiResponse.noContent();
  }

  private EmailChangeStore.Addresses find(ApiRequest request) {
    return store.find(request.userId(), clock.instant()).orElseThrow(ApiException::userDeleted);
  }

  private UserId requireOwnAccount(ApiRequest request) {
    if (isManaged.test(request.userId())) {
      throw ApiException.of(
          Code.MANAGED,
          "Your organization's directory manages your email address. Change it there.");
    }
    if (request.requireUser().sessionId() == 0) {
      throw ApiException.notAllowed(
          "Changing your email address requires a session. Sign in, or ask an administrator.");
    }
    return request.userId();
  }

  private void requireAllowedDomain(UserId user, String email) {
    TeamConfig team = teamSettings.current();
    if (!team.emailDomains().isEmpty()
        && !team.allowsEmail(email)
        && !profiles.findProfiles(List.of(user)).getOrDefault(user, Profile.EMPTY).guest()) {
      throw ApiException.invalid(
          "email must be an address in one of these domains: "
              + String.join(", ", team.emailDomains()));
    }
  }
}
