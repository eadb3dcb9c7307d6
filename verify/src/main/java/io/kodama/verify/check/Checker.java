package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.History;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Reads the events of a run once and returns a verdict for each guarantee. The result is a pure
 * function of the events and the history. Memory use grows with the number of messages, not with
 * the number of deliveries.
 */
public final class Checker {

  private Checker() {}

  /**
   * @param events passes every event and its line number, ascending from 1, to the given consumer
   */
  public static List<Verdict> check(History history, Consumer<ObjLongConsumer<Event>> events) {
    Facts facts = new Facts();
    Memberships memberships = new Memberships();
    Wishes wishes = new Wishes();
    SentFiles files = new SentFiles(wishes);
    LiveValues values = new LiveValues();
    List<Promise> promises =
        List.of(
            new AckedIsKept(facts, memberships, history),
            new Once(facts, history),
            new OneOrder(history),
            new DeliveryOrder(),
            new NoHole(facts),
            new NoSkippedCursor(),
            new SenderOrder(facts, history),
            new MembersOnly(facts, memberships, history),
            new EverybodyHasEverything(facts, memberships, history),
            new NeverSilence(),
            new ChangesAreKept(wishes),
            new OneState(),
            new GoneIsGone(wishes),
            new FilesAreKept(files, memberships),
            new MessagesHaveTheirFiles(files, wishes),
            new FilesGoWithTheirMessage(files),
            new FilesStayInTheirRoom(files, memberships),
            new EventsInOrder(values),
            new NewestValueArrives(facts, memberships, values),
            new NothingAfterLeaving(facts, memberships, values));
    events.accept(
        (event, line) -> {
          facts.see(event, line);
          memberships.see(event, line);
          wishes.see(event, line);
          files.see(event, line);
          values.see(event, line);
          promises.forEach(promise -> promise.see(event, line));
        });
    return promises.stream().map(Promise::verdict).toList();
  }
}
