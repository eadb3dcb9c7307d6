package io.kodama.feature.compliance;

import static io.kodama.core.rest.Permission.USER_READ;
import static io.kodama.core.rest.Permission.USER_WRITE;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Role;
import io.kodama.model.RoomId;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.RuledBy;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Manages a room's retention period. Members can read it. Server administrators can change it, and
 * so can the room owner if the server settings allow that.
 */
public final class RetentionRoutes implements Routes {

  private final RetentionStore store;
  private final RoomStore rooms;
  private final TeamRules rules;
  private final InstantSource clock;

  public RetentionRoutes(
      RetentionStore store, RoomStore rooms, TeamRules rules, InstantSource clock) {
    this.store = store;
    this.rooms = rooms;
    this.rules = rules;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/retention", USER_READ, this::read),
        Endpoint.of("PUT", "/rooms/:room_id/retention", USER_WRITE, this::choose),
        Endpoint.of("DELETE", "/rooms/:room_id/retention", USER_WRITE, this::follow));
  }

  public record Rule(@Nullable Long retentionDays) {}

  /**
   * @param retentionDays 0 to keep messages permanently
   * @param serverRetentionDays the default for rooms without an override
   * @param own whether the room overrides the default
   * @param mayChange whether the caller may set an override
   */
  record Retention(int retentionDays, int serverRetentionDays, boolean own, boolean mayChange) {}

  private Answer read(Call call) {
    TeamConfig now = rules.now();
    RoomId room = call.roomInPath();
    boolean mayChange = mayChange(call, room, now);
    OptionalInt own = store.ruleOf(room);
    return Answer.ok(
        new Retention(
            own.orElse(now.retentionDays()), now.retentionDays(), own.isPresent(), mayChange));
  }

  private Answer choose(Call call) {
    long days = Fields.required(call.body(Rule.class).retentionDays(), "retention_days");
    if (days < 0 || days > TeamConfig.MAX_RETENTION_DAYS) {
      throw Problem.invalid("retention_days must be 0 to " + TeamConfig.MAX_RETENTION_DAYS);
    }
    return set(call, OptionalInt.of((int) days));
  }

  private Answer follow(Call call) {
    return set(call, OptionalInt.empty());
  }

  private Answer set(Call call, OptionalInt days) {
    RoomId room = call.roomInPath();
    if (!mayChange(call, room, rules.now())) {
      throw Problem.notAllowed("how long this room keeps its messages is not yours to choose");
    }
    store.setRule(room, days, call.actor(), clock.instant());
    return read(call);
  }

  /**
   * Returns whether the caller may change the period. Throws 404 if the caller cannot see the room.
   */
  private boolean mayChange(Call call, RoomId room, TeamConfig now) {
    Optional<Membership> place = rooms.membership(room, call.userId());
    if (call.person().admin()) {
      if (place.isEmpty() && rooms.find(room).isEmpty()) {
        throw RoomAccess.absent();
      }
      return true;
    }
    Role role = place.map(Membership::role).orElseThrow(RoomAccess::absent);
    return role == Role.OWNER && now.roomRetention() == RuledBy.OWNERS;
  }
}
