package io.kodama.core.delivery.redis;

import io.kodama.core.delivery.Directive;
import io.kodama.core.delivery.RoomChange;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.delivery.StateChange;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What an envelope tells a gateway. */
sealed interface Hint {

  /** The rooms for whose sake a gateway is told. */
  default Set<RoomId> rooms() {
    return Set.of();
  }

  /** What is left of it for a gateway that holds only some rooms. */
  default Optional<Hint> in(Predicate<RoomId> held) {
    return Optional.of(this).filter(hint -> hint.rooms().stream().allMatch(held));
  }

  record Committed(List<Message> messages, Instant at) implements Hint {
    @Override
    public Set<RoomId> rooms() {
      return messages.stream().map(Message::roomId).collect(Collectors.toSet());
    }

    @Override
    public Optional<Hint> in(Predicate<RoomId> held) {
      List<Message> left = messages.stream().filter(m -> held.test(m.roomId())).toList();
      return left.isEmpty() ? Optional.empty() : Optional.of(new Committed(left, at));
    }
  }

  record Signal(RoomSignal signal) implements Hint {
    @Override
    public Set<RoomId> rooms() {
      return Set.of(signal.roomId());
    }
  }

  /**
   * @param id given by the publisher, which waits for a reply with it
   */
  record Changed(long id, RoomChange change) implements Hint {}

  record State(StateChange change) implements Hint {}

  record Direct(Directive directive) implements Hint {}
}
