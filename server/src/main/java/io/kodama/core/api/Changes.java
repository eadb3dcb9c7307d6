package io.kodama.core.api;

import io.kodama.core.auth.TeamRules;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.intake.Outcome.Reason;
import io.kodama.core.rest.Limits;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.store.ChangeRules;
import io.kodama.core.store.ChangeStore;
import io.kodama.core.store.ChangeStore.Change;
import io.kodama.core.store.ChangeStore.Outcome;
import io.kodama.core.store.ChangeStore.Refusal;
import io.kodama.core.store.ChangeStore.Wanted;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Message;
import io.kodama.model.Role;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.Combiner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Applies changes to messages and signals them to the gateways. Concurrent changes in a room share
 * one transaction and one signal, because thousands of users may react to the same message.
 * Thread-safe and blocking.
 */
public final class Changes {

  private static final int AT_ONCE = 200;

  /** A busy room delays only the rooms in the same lane. */
  private static final int LANES = 4;

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final ChangeStore store;
  private final Announcements announcements;
  private final Limits limits;
  private final TeamRules rules;
  private final InstantSource clock;
  private final List<Combiner<Wanted, Outcome>> lanes;

  public Changes(
      ChangeStore store,
      Announcements announcements,
      Limits limits,
      TeamRules rules,
      InstantSource clock) {
    this.store = store;
    this.announcements = announcements;
    this.limits = limits;
    this.rules = rules;
    this.clock = clock;
    this.lanes =
        Stream.generate(() -> new Combiner<Wanted, Outcome>(AT_ONCE, _ -> 1, this::apply))
            .limit(LANES)
            .toList();
  }

  /**
   * Applies a change on behalf of a room member and returns the updated message. Throws a {@link
   * Problem} if the change is rejected.
   */
  public Message make(Membership member, long seq, Change change) {
    UserId user = member.userId();
    limits.changeBy(user);
    Room room = member.room();
    if (room.archived()) {
      throw Problem.notAllowed(Reason.ARCHIVED.text());
    }
    boolean moderates = room.type() != RoomType.DIRECT && member.role() != Role.MEMBER;
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    return make(
        new Wanted(room.roomId(), seq, user, change, moderates, notBefore(change, now), now));
  }

  /** Returns the creation time of the oldest message that the change may apply to. */
  private Instant notBefore(Change change, Instant now) {
    Duration window = change instanceof Change.Edit ? rules.now().editWindow() : Duration.ZERO;
    return window.isZero() ? Instant.EPOCH : now.minus(window);
  }

  private Message make(Wanted wanted) {
    Outcome outcome;
    try {
      outcome = lanes.get(Math.floorMod(wanted.roomId().hashCode(), LANES)).ask(wanted);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Problem.busy("the server is stopping", RETRY);
    }
    return switch (outcome) {
      case Outcome.Done(Message message) -> message;
      case Outcome.ChangedSince(Message message) ->
          throw Problem.changed(store.seenBy(wanted.userId(), List.of(message)).getFirst());
      case Outcome.Refused(Refusal refusal) -> throw problem(refusal);
    };
  }

  private List<Outcome> apply(List<Wanted> wanted) {
    List<Outcome> outcomes = store.apply(wanted);
    Map<RoomId, Long> revs = new HashMap<>();
    for (Outcome outcome : outcomes) {
      if (outcome instanceof Outcome.Done(Message message) && message.revision().rev() > 0) {
        revs.merge(message.roomId(), message.revision().rev(), Math::max);
      }
    }
    revs.forEach((room, rev) -> announcements.signal(new RoomSignal.Changed(room, rev)));
    return outcomes;
  }

  private static Problem problem(Refusal refusal) {
    return switch (refusal) {
      case NO_MESSAGE -> Problem.notFound("message");
      case NOT_ALLOWED -> Problem.notAllowed("this is for its author");
      case TOO_LATE -> Problem.notAllowed("the time in which it could be edited is over");
      case NAMES_TOO_MANY -> Problem.notAllowed(Reason.NAMES_TOO_MANY.text());
      case TOO_LONG -> Problem.of(Code.TOO_LARGE, Reason.TOO_LONG.text());
      case BLANK -> Problem.invalid("content shows nothing");
      case DELETED -> Problem.of(Code.DELETED, "the message was deleted");
      case TOO_MANY_REACTIONS ->
          Problem.invalid(
              "a message takes at most " + ChangeRules.MAX_REACTIONS + " different reactions");
      case TOO_MANY_PINS ->
          Problem.invalid("a room takes at most " + ChangeRules.MAX_PINS + " pinned messages");
    };
  }
}
