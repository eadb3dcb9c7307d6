package io.kodama.feature.invitations;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Problem;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamConfig.Circle;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the fields of a request that creates invitations. */
public final class InviteValidator {
  private static final int MOST_ROOMS = 100;

  private static final Duration LONGEST = Duration.ofDays(30);

  private static final Duration USUAL = Duration.ofDays(7);

  private final TeamRules rules;
  private final RoomAccess access;

  public InviteValidator(TeamRules rules, RoomAccess access) {
    this.rules = rules;
    this.access = access;
  }

  static long within(@Nullable Long value, String name, long most, long whenAbsent) {
    if (value != null && (value < 1 || value > most)) {
      throw Problem.invalid("%s must be 1 to %d".formatted(name, most));
    }
    return value == null ? whenAbsent : value;
  }

  public static Duration lifetime(@Nullable Long expiresIn) {
    return Duration.ofSeconds(
        within(expiresIn, "expires_in", LONGEST.toSeconds(), USUAL.toSeconds()));
  }

  /**
   * Parses room ids and checks that the caller may invite users, both in general and to each room.
   */
  public List<RoomId> rooms(@Nullable List<@Nullable String> ids, Call call) {
    List<RoomId> rooms = parsed(ids);
    if (rules.now().invites() == Circle.ADMINS && !call.person().admin()) {
      throw Problem.notAllowed("on this server administrators invite");
    }
    rooms.forEach(room -> access.administrator(room, call.userId()));
    return rooms;
  }

  private static List<RoomId> parsed(@Nullable List<@Nullable String> ids) {
    Set<RoomId> rooms = new LinkedHashSet<>();
    for (String id : ids == null ? List.<@Nullable String>of() : ids) {
      rooms.add(
          RoomId.parse(id == null ? "" : id)
              .orElseThrow(() -> Problem.invalid("room_ids holds something that is no room id")));
    }
    if (rooms.size() > MOST_ROOMS) {
      throw Problem.invalid("room_ids holds at most " + MOST_ROOMS);
    }
    return List.copyOf(rooms);
  }
}
