package io.kodama.feature.email;

import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.audit.Action;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.feature.email.EmailOutbox.EnqueueResult;
import io.kodama.feature.invitations.GuestTerms;
import io.kodama.feature.invitations.InvitationService;
import io.kodama.feature.invitations.InviteList;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.feature.invitations.InviteValidator;
import io.kodama.feature.invitations.InviteView;
import io.kodama.feature.signin.SignInRateLimits;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Queues emails with password reset, registration and invitation links. The emails are composed
 * asynchronously, after the response.
 */
public record EmailRoutes(
    Supplier<Optional<EmailOutbox>> emailOutbox,
    TeamSettingsService teamSettings,
    InvitationService invitations,
    InviteValidator invites,
    SignInRateLimits signInLimits,
    ApiRateLimits limits,
    InstantSource clock)
    implements Routes {

  private static final int MAX_RECIPIENTS = 200;

  private static final String DAILY_LIMIT =
      "No invitations were sent: you can send at most %d email invitations in 24 hours."
          .formatted(EmailOutbox.MAX_INVITATIONS_PER_DAY);

  /**
   * Requests for one username or address. The store applies the limit per account later, so that
   * the response does not depend on whether the account exists.
   */
  private static final Rate PER_RECIPIENT_RATE = new Rate(3, Duration.ofHours(1), 3);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.unauthenticated("POST", "/auth/forgotten", this::requestPasswordReset)
            .notAudited(Exemption.AUTHENTICATION_STEP),
        Endpoint.unauthenticated("POST", "/auth/register/email", this::requestRegistration)
            .notAudited(Exemption.AUTHENTICATION_STEP)
            .alsoAt("/auth/register/letter"),
        Endpoint.of("POST", "/invites/emails", USER_WRITE, this::invite)
            .readOnly(
                ReadOnlyFields.inCreation("", "expires_at").instead("expires_at", "expires_in"))
            .audited(Action.INVITE_MADE)
            .alsoAt("/invites/letters"));
  }

  /**
   * @param name a username or an email address
   */
  public record ForgotPasswordRequest(@Nullable String name, @Nullable String language) {}

  public record RegistrationEmailRequest(@Nullable String email, @Nullable String language) {}

  public record EmailInvitationRequest(
      @Nullable List<@Nullable String> emails,
      @Nullable String language,
      @Nullable List<@Nullable String> roomIds,
      @Nullable Long expiresIn,
      @Nullable Boolean guest,
      @Nullable Long guestExpiresIn) {}

  /** Neither the response nor its timing reveals whether the account exists. */
  private ApiResponse requestPasswordReset(ApiRequest request) {
    signInLimits.checkNetwork(request);
    ForgotPasswordRequest body = request.body(ForgotPasswordRequest.class);
    String input = RequestFields.required(body.name(), "name");
    String language = RequestFields.language(body.language());
    EmailOutbox outbox = emailOutbox.get().orElseThrow(EmailRoutes::emailNotConfigured);
    Optional<String> name = AccountRules.email(input).or(() -> AccountRules.username(input));
    if (name.isPresent()
        && limits.tryAcquire("letter:" + name.get().toLowerCase(Locale.ROOT), PER_RECIPIENT_RATE)
            instanceof Decision.Allowed
        && !outbox.enqueueForgotPassword(name.get(), language, clock.instant())) {
      throw queueFull();
    }
    return ApiResponse.noContent();
  }

  /**
   * Emails a registration link. If the address already has an account, it gets a link to that
   * account instead, and the response is the same.
   */
  private ApiResponse requestRegistration(ApiRequest request) {
    signInLimits.checkNetwork(request);
    RegistrationEmailRequest body = request.body(RegistrationEmailRequest.class);
    String email =
        AccountRules.email(RequestFields.required(body.email(), "email"))
            .orElseThrow(() -> ApiException.invalid("email must be a valid email address"));
    String language = RequestFields.language(body.language());
    EmailOutbox outbox = emailOutbox.get().orElseThrow(EmailRoutes::emailNotConfigured);
    TeamConfig settings = teamSettings.current();
    if (settings.registration() != RegistrationPolicy.OPEN || settings.emailDomains().isEmpty()) {
      throw ApiException.of(
          Code.REGISTRATION_CLOSED, "Registration by email is disabled on this server.");
    }
    if (!settings.allowsEmail(email)) {
      throw ApiException.invalid(
          "email must be an address in one of these domains: "
              + String.join(", ", settings.emailDomains()));
    }
    if (limits.tryAcquire("letter:" + email.toLowerCase(Locale.ROOT), PER_RECIPIENT_RATE)
            instanceof Decision.Allowed
        && !outbox.enqueueSelfRegistration(email, language, clock.instant())) {
      throw queueFull();
    }
    return ApiResponse.noContent();
  }

  private static ApiException queueFull() {
    return ApiException.busy("The email queue is full. Try again later.", Duration.ofMinutes(1));
  }

  private ApiResponse invite(ApiRequest request) {
    EmailInvitationRequest body = request.body(EmailInvitationRequest.class);
    Collection<String> addresses = parseAddresses(RequestFields.required(body.emails(), "emails"));
    String language = RequestFields.language(body.language());
    Duration lifetime = InviteValidator.lifetime(body.expiresIn());
    List<RoomId> rooms = invites.authorizedRooms(body.roomIds(), body.guest(), request);
    GuestTerms guestTerms = InviteValidator.guestTerms(body.guest(), body.guestExpiresIn(), rooms);
    EmailOutbox outbox = emailOutbox.get().orElseThrow(EmailRoutes::emailNotConfigured);
    boolean limited = !request.requireUser().managesUsers();
    if (limited && addresses.size() > EmailOutbox.MAX_INVITATIONS_PER_DAY) {
      throw ApiException.invalid(DAILY_LIMIT + " Use fewer addresses.");
    }
    List<Invite> batch =
        addresses.stream()
            .map(
                address ->
                    invitations.draft(request.userId(), rooms, address, lifetime, guestTerms))
            .toList();
    return switch (outbox.enqueueInvitations(batch, language, limited, request.actor())) {
      case EnqueueResult.Enqueued() ->
          ApiResponse.created(
              new InviteList(
                  batch.stream().map(invite -> InviteView.of(invite, null, null)).toList()));
      case EnqueueResult.OverDailyLimit(Duration retryAfter) ->
          throw ApiException.rateLimited(
              DAILY_LIMIT + " Use fewer addresses or try again later.", retryAfter);
      case EnqueueResult.TooManyActive() ->
          throw ApiException.invalid(
              "No invitations were sent: you can have at most %d active invitations. Revoke some first."
                  .formatted(InviteStore.MAX_ACTIVE_PER_USER));
      case EnqueueResult.QueueFull() -> throw queueFull();
    };
  }

  /** Keeps the first spelling of addresses that differ only in case. */
  private static Collection<String> parseAddresses(List<@Nullable String> emails) {
    Map<String, String> addresses = new LinkedHashMap<>();
    for (String email : emails) {
      String address =
          AccountRules.email(email == null ? "" : email)
              .orElseThrow(() -> ApiException.invalid("emails contains an invalid email address"));
      addresses.putIfAbsent(address.toLowerCase(Locale.ROOT), address);
    }
    if (addresses.isEmpty() || addresses.size() > MAX_RECIPIENTS) {
      throw ApiException.invalid("emails must have 1 to " + MAX_RECIPIENTS + " items");
    }
    return addresses.values();
  }

  private static ApiException emailNotConfigured() {
    return ApiException.notAllowed("Email is not configured on this server.");
  }
}
