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
public final class HistoryChecker {

  private HistoryChecker() {}

  /** Returns the verdicts of the additional guarantees of a rolling upgrade. */
  public static List<Verdict> checkUpgrade(Consumer<ObjLongConsumer<Event>> events) {
    List<GuaranteeCheck> checks = List.of(new MessagePropertiesCheck(), new VersionGatingCheck());
    events.accept((event, line) -> checks.forEach(check -> check.accept(event, line)));
    return checks.stream().map(GuaranteeCheck::verdict).toList();
  }

  /**
   * @param events passes every event and its line number, ascending from 1, to the given consumer
   */
  public static List<Verdict> check(History history, Consumer<ObjLongConsumer<Event>> events) {
    SendIndex facts = new SendIndex();
    MembershipTimeline memberships = new MembershipTimeline();
    OperationIndex operations = new OperationIndex();
    UploadIndex files = new UploadIndex(operations);
    LiveEventIndex values = new LiveEventIndex();
    List<GuaranteeCheck> checks =
        List.of(
            new DurabilityCheck(facts, memberships, history),
            new ExactlyOnceCheck(facts, history),
            new TotalOrderCheck(history),
            new DeliveryOrderCheck(),
            new LiveGapCheck(facts),
            new CursorCheck(),
            new SenderOrderCheck(facts, history),
            new MembersOnlyCheck(facts, memberships, history),
            new CompletenessCheck(facts, memberships, history),
            new ResponseCheck(),
            new ChangeDurabilityCheck(operations),
            new ConvergenceCheck(),
            new ErasureCheck(operations),
            new FileDurabilityCheck(files, memberships),
            new AttachmentCheck(files, operations),
            new FileDeletionCheck(files),
            new FileAccessCheck(files, memberships),
            new LiveEventOrderCheck(values),
            new RetainedValueCheck(facts, memberships, values),
            new LiveEventAccessCheck(facts, memberships, values),
            new ScheduledMessageCheck(),
            new RequestCheck());
    events.accept(
        (event, line) -> {
          facts.accept(event, line);
          memberships.accept(event, line);
          operations.accept(event, line);
          files.accept(event, line);
          values.accept(event, line);
          checks.forEach(check -> check.accept(event, line));
        });
    return checks.stream().map(GuaranteeCheck::verdict).toList();
  }
}
