package io.kodama.feature.invitations;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rules.RoomAction;
import io.kodama.model.RoomId;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the fields of a request that creates invitations. */
public record InviteValidator(TeamSettingsService teamSettings, RoomAccess access) {
  private static final int MAX_ROOMS = 100;

  private static final Duration MAX_LIFETIME = Duration.ofDays(30);

  private static final Duration DEFAULT_LIFETIME = Duration.ofDays(7);

  static long requireInRange(@Nullable Long value, String name, long max, long defaultValue) {
    if (value != null && (value < 1 || value > max)) {
      throw ApiException.invalid("%s must be 1 to %d".formatted(name, max));
    }
    return value == null ? defaultValue : value;
  }

  public static Duration lifetime(@Nullable Long expiresIn) {
    return Duration.ofSeconds(
        requireInRange(
            expiresIn, "expires_in", MAX_LIFETIME.toSeconds(), DEFAULT_LIFETIME.toSeconds()));
  }

  /**
   * Parses room ids and checks that the caller may invite users, both in general and to each room.
   */
  public List<RoomId> authorizedRooms(
      @Nullable List<@Nullable String> ids, @Nullable Boolean guest, ApiRequest request) {
    access.requireNonGuest(request.userId());
    List<RoomId> rooms = parseRoomIds(ids);
    boolean forGuests = Boolean.TRUE.equals(guest);
    InvitationPolicy policy =
        InvitationPolicy.of(teamSettings.permissions(), teamSettings.current());
    if (!policy.allows(request.requireUser().grantee(), forGuests)) {
      throw ApiException.notAllowed(InvitationPolicy.permissionFor(forGuests).denial());
    }
    rooms.forEach(room -> access.require(room, request.userId(), new RoomAction.Invite()));
    return rooms;
  }

  public static GuestTerms guestTerms(
      @Nullable Boolean guest, @Nullable Long expiresIn, List<RoomId> rooms) {
    if (!Boolean.TRUE.equals(guest)) {
      if (expiresIn != null) {
        throw ApiException.invalid("guest_expires_in requires guest to be true");
      }
      return GuestTerms.NONE;
    }
    if (rooms.isEmpty()) {
      throw ApiException.invalid("room_ids must contain at least one room for a guest invitation");
    }
    requireInRange(
        expiresIn, "guest_expires_in", Duration.ofDays(GuestTerms.MAX_DAYS).toSeconds(), 0);
    return new GuestTerms(true, expiresIn);
  }

  private static List<RoomId> parseRoomIds(@Nullable List<@Nullable String> ids) {
    Set<RoomId> rooms = new LinkedHashSet<>();
    for (String id : ids == null ? List.<@Nullable String>of() : ids) {
      rooms.add(
          RoomId.parse(id == null ? "" : id)
              .orElseThrow(() -> ApiException.invalid("room_ids contains an invalid room ID")));
    }
    if (rooms.size() > MAX_ROOMS) {
      throw ApiException.invalid("room_ids must have at most " + MAX_ROOMS + " items");
    }
    return List.copyOf(rooms);
  }
}
