package io.kodama.feature.invitations;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.Arrivals;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.feature.invitations.InviteStore.Acceptance;
import io.kodama.feature.invitations.InviteStore.Invitation;
import io.kodama.feature.invitations.InviteStore.InvitedRoom;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Circle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages invitations to the server and to rooms. */
public final class InviteRoutes implements Routes {

  private static final int MOST_USES = 10_000;

  private final Invitations invitations;
  private final TeamRules rules;
  private final InviteValidator validator;
  private final Arrivals arrivals;
  private final Links links;

  public InviteRoutes(
      Invitations invitations, TeamRules rules, RoomAccess access, Arrivals arrivals, Links links) {
    this.invitations = invitations;
    this.rules = rules;
    this.validator = new InviteValidator(rules, access);
    this.arrivals = arrivals;
    this.links = links;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/invites", USER_WRITE, this::make),
        Endpoint.of("GET", "/invites", USER_READ, this::list),
        Endpoint.open("GET", "/invites/:invite", this::look),
        Endpoint.of("DELETE", "/invites/:invite", USER_WRITE, this::end),
        Endpoint.of("POST", "/invites/:invite/accept", USER_WRITE, this::accept));
  }

  public record Wanted(
      @Nullable List<@Nullable String> roomIds, @Nullable Long expiresIn, @Nullable Long uses) {}

  /**
   * @param name the server's name
   * @param invitedBy the inviter's name, or the server's name if the recipient requested the
   *     invitation
   * @param asked whether the recipient requested it
   */
  record Look(
      String name,
      String invitedBy,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean asked,
      List<InvitedRoom> rooms,
      Instant expiresAt) {}

  private Answer make(Call call) {
    Wanted body = call.body(Wanted.class);
    Duration lifetime = InviteValidator.lifetime(body.expiresIn());
    Integer uses =
        body.uses() == null
            ? null
            : Math.toIntExact(InviteValidator.within(body.uses(), "uses", MOST_USES, MOST_USES));
    List<RoomId> rooms = validator.rooms(body.roomIds(), call);
    return invitations
        .make(call.userId(), rooms, uses, lifetime, call.actor())
        .map(made -> InviteView.of(made.invite(), made.code(), links.invitation(call, made.code())))
        .map(Answer::created)
        .orElseThrow(InviteRoutes::tooMany);
  }

  static Problem tooMany() {
    return Problem.invalid("you have %d invitations: end some first".formatted(InviteStore.MOST));
  }

  private Answer list(Call call) {
    return Answer.ok(
        new Invites(
            invitations.list(whose(call)).stream()
                .map(invite -> InviteView.of(invite, null, null))
                .toList()));
  }

  /**
   * Returns the inviter to filter by, or null for an administrator, who manages all invitations.
   */
  private static @Nullable UserId whose(Call call) {
    return call.person().admin() ? null : call.userId();
  }

  private Answer look(Call call) {
    TeamConfig settings = rules.now();
    Invitation invitation =
        invitations
            .find(code(call), settings.invites() == Circle.ADMINS)
            .orElseThrow(InviteRoutes::absent);
    String team = settings.name();
    String by = invitation.invitedBy();
    return Answer.ok(
        new Look(
            team, by == null ? team : by, by == null, invitation.rooms(), invitation.expiresAt()));
  }

  private Answer accept(Call call) {
    return switch (invitations.accept(code(call), call.userId())) {
      case Acceptance.Accepted(List<RoomId> joined) -> {
        arrivals.tell(call.userId(), joined);
        yield Answer.done();
      }
      case Acceptance.Invalid() -> throw absent();
    };
  }

  private Answer end(Call call) {
    if (!invitations.end(call.idInPath("invite"), whose(call), call.actor())) {
      throw absent();
    }
    return Answer.done();
  }

  private static String code(Call call) {
    return call.path().getOrDefault("invite", "");
  }

  private static Problem absent() {
    return Problem.notFound("invitation");
  }
}
