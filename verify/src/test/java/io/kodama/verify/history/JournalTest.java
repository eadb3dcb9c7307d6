package io.kodama.verify.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class JournalTest {

  private static final MessageRow ROW = new MessageRow(1, 2, 3, 4_000_000_000_000L, -5);

  @TempDir Path folder;

  private static List<Event> everyKind(long at) {
    return List.of(
        new Event.Run(at, "2026-01-01T00:00:00Z", 42, "0123"),
        new Event.User(at, 1, "u"),
        new Event.Room(at, 2, "r", List.of(1, 2)),
        new Event.Connect(at, 3, 1, "d", "gateway-1"),
        new Event.Welcome(at, 3, "gateway-1", Map.of(2, 7L)),
        new Event.Send(at, 3, 1, 2, 9, 77),
        new Event.Ack(at, 3, 9),
        new Event.SendRejected(at, 3, 9, "busy"),
        new Event.Received(at, 3, 2, ROW),
        new Event.PageRequested(at, 3, 1, 2, 0),
        new Event.Page(at, 3, 1, 2, at, 0, List.of(ROW), true),
        new Event.PageRejected(at, 3, 1, 2, at, "not_member"),
        new Event.Signal(at, 3, 2, "read", 1),
        new Event.RoomChangeReceived(at, 3, 2, "added"),
        new Event.MembershipRequest(at, 1, true, 2, 1),
        new Event.MembershipResult(at, 1, true, "204"),
        new Event.Watch(at, 3, List.of(2)),
        new Event.Publish(at, 3, 2, 9, "price", "last"),
        new Event.LiveEventReceived(at, 3, 2, 9, "price", Event.HTTP, 0),
        new Event.Schedule(at, 9, 20),
        new Event.ScheduleResult(at, 9, "POST", 201, 1),
        new Event.ScheduledSeen(at, 9, true),
        new Event.RequestChange(at, 2, 9, "1", "done", 200, 1),
        new Event.RequestOutcome(at, 9, JsonNodeFactory.instance.objectNode(), List.of("1"), true),
        new Event.Fault(at, "kill", "worker-1", true),
        new Event.Closed(at, 3, 1006, "gone"),
        new Event.End(at));
  }

  private static List<Event> read(Path file) {
    List<Event> events = new ArrayList<>();
    EventCodec.read(file, (event, line) -> events.add(event));
    return events;
  }

  @Test
  void shouldRoundTripEveryEventType() {
    Path file = folder.resolve("log.jsonl");
    try (EventLog journal = EventLog.create(file)) {
      everyKind(8).forEach(event -> journal.write(at -> event));
    }

    assertThat(read(file)).isEqualTo(everyKind(8));
  }

  @Test
  void shouldSkipTruncatedLastLine() throws Exception {
    Path file = folder.resolve("log.jsonl");
    Files.writeString(
        file, EventCodec.toJson(new Event.End(1)) + "\n{\"event\":\"ack\",\"at\":2,\"co");

    assertThat(read(file)).containsExactly(new Event.End(1));
  }

  @Test
  void shouldWriteMonotonicTimestamps() {
    Path file = folder.resolve("log.jsonl");
    try (EventLog journal = EventLog.create(file)) {
      for (int i = 0; i < 1000; i++) {
        journal.write(Event.End::new);
      }
    }

    assertThat(read(file).stream().map(Event::at).toList()).isSorted();
  }
}
