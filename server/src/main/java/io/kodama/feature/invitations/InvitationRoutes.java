package io.kodama.feature.invitations;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.MembershipPublisher;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.PublicUrls;
import io.kodama.core.rest.ReadOnlyFields;
import io.kodama.core.rest.Routes;
import io.kodama.feature.invitations.InviteStore.AcceptResult;
import io.kodama.feature.invitations.InviteStore.Invitation;
import io.kodama.feature.invitations.InviteStore.InvitedRoom;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.TeamConfig;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Manages invitations to the server and to rooms. */
public final class InvitationRoutes implements Routes {

  private static final int MAX_USES = 10_000;

  private final InvitationService invitations;
  private final TeamSettingsService teamSettings;
  private final InviteValidator validator;
  private final MembershipPublisher membershipPublisher;
  private final PublicUrls links;

  public InvitationRoutes(
      InvitationService invitations,
      TeamSettingsService teamSettings,
      RoomAccess access,
      MembershipPublisher membershipPublisher,
      PublicUrls links) {
    this.invitations = invitations;
    this.teamSettings = teamSettings;
    this.validator = new InviteValidator(teamSettings, access);
    this.membershipPublisher = membershipPublisher;
    this.links = links;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/invites", USER_WRITE, this::create)
            .readOnly(
                ReadOnlyFields.inCreation("", "expires_at uses_left")
                    .instead("expires_at", "expires_in")
                    .instead("uses_left", "uses"))
            .audited(Action.INVITE_MADE),
        Endpoint.of("GET", "/invites", USER_READ, this::list),
        Endpoint.unauthenticated("GET", "/invites/:invite", this::preview),
        Endpoint.of("DELETE", "/invites/:invite", USER_WRITE, this::revoke)
            .audited(Action.INVITE_ENDED),
        Endpoint.of("POST", "/invites/:invite/accept", USER_WRITE, this::accept)
            .audited(Action.MEMBER_ADDED));
  }

  public record CreateInvitationRequest(
      @Nullable List<@Nullable String> roomIds,
      @Nullable Long expiresIn,
      @Nullable Long uses,
      @Nullable Boolean guest,
      @Nullable Long guestExpiresIn) {}

  /**
   * @param name the server's name
   * @param invitedBy the inviter's name, or the server's name if the recipient requested the
   *     invitation
   * @param asked whether the recipient requested it
   */
  record InvitationPreview(
      String name,
      String invitedBy,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean asked,
      List<InvitedRoom> rooms,
      Instant expiresAt,
      @JsonUnwrapped GuestTerms guestTerms,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable AccountView account) {}

  record AccountView(String username, boolean claimable) {

    static @Nullable AccountView of(@Nullable InvitedAccount account) {
      return account == null
          ? null
          : new AccountView(account.user().username(), account.claimable());
    }
  }

  private ApiResponse create(ApiRequest request) {
    CreateInvitationRequest body = request.body(CreateInvitationRequest.class);
    Duration lifetime = InviteValidator.lifetime(body.expiresIn());
    Integer uses =
        body.uses() == null
            ? null
            : Math.toIntExact(
                InviteValidator.requireInRange(body.uses(), "uses", MAX_USES, MAX_USES));
    List<RoomId> rooms = validator.authorizedRooms(body.roomIds(), body.guest(), request);
    GuestTerms guestTerms = InviteValidator.guestTerms(body.guest(), body.guestExpiresIn(), rooms);
    return invitations
        .create(request.userId(), rooms, uses, lifetime, guestTerms, request.actor())
        .map(
            created ->
                InviteView.of(
                    created.invite(), created.code(), links.invitation(request, created.code())))
        .map(ApiResponse::created)
        .orElseThrow(InvitationRoutes::tooManyInvitations);
  }

  static ApiException tooManyInvitations() {
    return ApiException.invalid(
        "You can have at most %d active invitations. Revoke some first."
            .formatted(InviteStore.MAX_ACTIVE_PER_USER));
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(
        new InviteList(
            invitations.list(inviterFilter(request)).stream()
                .map(invite -> InviteView.of(invite, null, null))
                .toList()));
  }

  /**
   * Returns the inviter to filter by, or null for administrators and user managers, who manage all
   * invitations.
   */
  private static @Nullable UserId inviterFilter(ApiRequest request) {
    return request.requireUser().managesUsers() ? null : request.userId();
  }

  private ApiResponse preview(ApiRequest request) {
    TeamConfig settings = teamSettings.current();
    Invitation invitation =
        invitations
            .find(codeInPath(request), InvitationPolicy.of(teamSettings.permissions(), settings))
            .orElseThrow(InvitationRoutes::notFound);
    String team = settings.name();
    String inviter = invitation.invitedBy();
    return ApiResponse.ok(
        new InvitationPreview(
            team,
            inviter == null ? team : inviter,
            inviter == null,
            invitation.rooms(),
            invitation.expiresAt(),
            invitation.guestTerms(),
            AccountView.of(invitation.account())));
  }

  private ApiResponse accept(ApiRequest request) {
    return switch (invitations.accept(codeInPath(request), request.userId())) {
      case AcceptResult.Accepted(List<RoomId> joined) -> {
        membershipPublisher.publishJoined(request.userId(), joined);
        yield ApiResponse.noContent();
      }
      case AcceptResult.Invalid() -> throw notFound();
    };
  }

  private ApiResponse revoke(ApiRequest request) {
    if (!invitations.revoke(request.idInPath("invite"), inviterFilter(request), request.actor())) {
      throw notFound();
    }
    return ApiResponse.noContent();
  }

  private static String codeInPath(ApiRequest request) {
    return request.path().getOrDefault("invite", "");
  }

  private static ApiException notFound() {
    return ApiException.notFound("invitation");
  }
}
