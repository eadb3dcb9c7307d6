package io.kodama.feature.email;

import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.feature.email.LetterStore.Queued;
import io.kodama.feature.invitations.Invitations;
import io.kodama.feature.invitations.InviteStore;
import io.kodama.feature.invitations.InviteStore.Invite;
import io.kodama.feature.invitations.InviteValidator;
import io.kodama.feature.invitations.InviteView;
import io.kodama.feature.invitations.Invites;
import io.kodama.feature.signin.SignInLimits;
import io.kodama.model.RoomId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Registration;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Queues emails with password reset, registration and invitation links. The emails are composed
 * asynchronously, after the response.
 */
public final class LetterRoutes implements Routes {

  private static final int MOST_AT_ONCE = 200;

  private static final String DAILY_LIMIT =
      "No invitations were sent: you can send at most %d email invitations in 24 hours."
          .formatted(LetterStore.INVITATIONS_PER_DAY);

  /**
   * Requests for one username or address. The store applies the limit per account later, so that
   * the response does not depend on whether the account exists.
   */
  private static final Rate TO_ONE = new Rate(3, Duration.ofHours(1), 3);

  private final Optional<LetterStore> letters;
  private final TeamRules rules;
  private final Invitations invitations;
  private final InviteValidator invites;
  private final SignInLimits networks;
  private final Limits limits;
  private final InstantSource clock;

  public LetterRoutes(
      Optional<LetterStore> letters,
      TeamRules rules,
      Invitations invitations,
      InviteValidator invites,
      SignInLimits networks,
      Limits limits,
      InstantSource clock) {
    this.letters = letters;
    this.rules = rules;
    this.invitations = invitations;
    this.invites = invites;
    this.networks = networks;
    this.limits = limits;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.open("POST", "/auth/forgotten", this::forgotten),
        Endpoint.open("POST", "/auth/register/letter", this::join),
        Endpoint.of("POST", "/invites/letters", USER_WRITE, this::invite));
  }

  /**
   * @param name a username or an email address
   */
  public record Forgotten(@Nullable String name, @Nullable String language) {}

  public record Joining(@Nullable String email, @Nullable String language) {}

  public record Invited(
      @Nullable List<@Nullable String> emails,
      @Nullable String language,
      @Nullable List<@Nullable String> roomIds,
      @Nullable Long expiresIn) {}

  /** Neither the response nor its timing reveals whether the account exists. */
  private Answer forgotten(Call call) {
    networks.registrationFrom(call);
    Forgotten body = call.body(Forgotten.class);
    String typed = Fields.required(body.name(), "name");
    String language = Fields.language(body.language());
    LetterStore open = letters.orElseThrow(LetterRoutes::noMail);
    Optional<String> name = AccountRules.email(typed).or(() -> AccountRules.username(typed));
    if (name.isPresent()
        && limits.ask("letter:" + name.get().toLowerCase(Locale.ROOT), TO_ONE)
            instanceof Decision.Allowed
        && !open.addForgotten(name.get(), language, clock.instant())) {
      throw queueFull();
    }
    return Answer.done();
  }

  /**
   * Emails a registration link. If the address already has an account, it gets a link to that
   * account instead, and the response is the same.
   */
  private Answer join(Call call) {
    networks.registrationFrom(call);
    Joining body = call.body(Joining.class);
    String email =
        AccountRules.email(Fields.required(body.email(), "email"))
            .orElseThrow(() -> Problem.invalid("email must be an e-mail address"));
    String language = Fields.language(body.language());
    LetterStore open = letters.orElseThrow(LetterRoutes::noMail);
    TeamConfig now = rules.now();
    if (now.registration() != Registration.OPEN || now.emailDomains().isEmpty()) {
      throw Problem.of(Code.REGISTRATION_CLOSED, "no address opens an account on this server");
    }
    if (!now.admits(email)) {
      throw Problem.invalid("email must be an address of " + String.join(", ", now.emailDomains()));
    }
    if (limits.ask("letter:" + email.toLowerCase(Locale.ROOT), TO_ONE) instanceof Decision.Allowed
        && !open.addJoining(email, language, clock.instant())) {
      throw queueFull();
    }
    return Answer.done();
  }

  private static Problem queueFull() {
    return Problem.busy("The email queue is full. Try again later.", Duration.ofMinutes(1));
  }

  private Answer invite(Call call) {
    Invited body = call.body(Invited.class);
    Set<String> addresses = addresses(Fields.required(body.emails(), "emails"));
    String language = Fields.language(body.language());
    Duration lifetime = InviteValidator.lifetime(body.expiresIn());
    List<RoomId> rooms = invites.rooms(body.roomIds(), call);
    LetterStore queue = letters.orElseThrow(LetterRoutes::noMail);
    boolean limited = !call.person().admin();
    if (limited && addresses.size() > LetterStore.INVITATIONS_PER_DAY) {
      throw Problem.invalid(DAILY_LIMIT + " Use fewer addresses.");
    }
    List<Invite> batch =
        addresses.stream()
            .map(address -> invitations.draft(call.userId(), rooms, address, lifetime))
            .toList();
    return switch (queue.addInvitations(batch, language, limited, call.actor())) {
      case Queued.All() ->
          Answer.created(
              new Invites(
                  batch.stream().map(invite -> InviteView.of(invite, null, null)).toList()));
      case Queued.OverDailyLimit(Duration retryAfter) ->
          throw Problem.rateLimited(
              DAILY_LIMIT + " Use fewer addresses or try again later.", retryAfter);
      case Queued.TooManyActive() ->
          throw Problem.invalid(
              "No invitations were sent: you can have at most %d active invitations. Revoke some first."
                  .formatted(InviteStore.MOST));
      case Queued.QueueFull() -> throw queueFull();
    };
  }

  private static Set<String> addresses(List<@Nullable String> emails) {
    Set<String> addresses = new LinkedHashSet<>();
    for (String email : emails) {
      addresses.add(
          AccountRules.email(email == null ? "" : email)
              .orElseThrow(() -> Problem.invalid("emails holds something that is no address")));
    }
    if (addresses.isEmpty() || addresses.size() > MOST_AT_ONCE) {
      throw Problem.invalid("emails holds 1 to " + MOST_AT_ONCE);
    }
    return addresses;
  }

  private static Problem noMail() {
    return Problem.notAllowed("this server sends no e-mail");
  }
}
