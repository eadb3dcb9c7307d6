package io.kodama.bench.load;

import io.kodama.client.frame.Message;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The final consistency check of a run. It compares sets, not counts: the messages sent, acked,
 * stored in each room's history and received by each member must be the same, at the same sequence
 * numbers.
 *
 * @param history the number of stored messages, read page by page over HTTP
 * @param copiesDue the number of expected deliveries to all members
 * @param copiesDelivered the number of completed deliveries
 * @param problems the first discrepancies found; empty if and only if the check passed
 */
public record Reconciliation(
    long sent,
    long acked,
    long history,
    long copiesDue,
    long copiesDelivered,
    Map<String, Long> refusals,
    Map<String, Long> events,
    List<String> problems) {

  private static final int PAGE_SIZE = 200;
  private static final int READER_THREADS = 4;
  private static final int MAX_PROBLEMS = 50;

  public boolean passed() {
    return problems.isEmpty();
  }

  /** Merges the results of two parts of a run that share no rooms. */
  public Reconciliation merge(Reconciliation other) {
    return new Reconciliation(
        sent + other.sent,
        acked + other.acked,
        history + other.history,
        copiesDue + other.copiesDue,
        copiesDelivered + other.copiesDelivered,
        sums(refusals, other.refusals),
        sums(events, other.events),
        Stream.concat(problems.stream(), other.problems.stream()).limit(MAX_PROBLEMS).toList());
  }

  private static Map<String, Long> sums(Map<String, Long> one, Map<String, Long> other) {
    Map<String, Long> sums = new TreeMap<>(one);
    other.forEach((name, count) -> sums.merge(name, count, Long::sum));
    return sums;
  }

  /**
   * Reads the whole history and compares it with the ledger. Call when no messages are in flight.
   */
  public static Reconciliation of(MessageLedger ledger, Population population, KodamaApi api) {
    List<String> problems = new ArrayList<>(ledger.violations());
    if (ledger.violationCount() > problems.size()) {
      problems.add(ledger.violationCount() + " guarantee violations in total");
    }
    Map<Integer, BitSet> sentTo = new HashMap<>();
    long acked = 0;
    for (int message = 0; message < ledger.sent(); message++) {
      sentTo.computeIfAbsent(ledger.roomOf(message), any -> new BitSet()).set(message);
      acked += ledger.isAcked(message) ? 1 : 0;
    }
    if (acked != ledger.sent()) {
      problems.add(ledger.sent() - acked + " messages without an ack");
    }
    List<RoomHistory> histories = readHistories(ledger, population, api);
    long history = 0;
    for (RoomHistory room : histories) {
      history += room.messages;
      BitSet sent = sentTo.getOrDefault(room.room.number(), new BitSet());
      if (!room.stored.equals(sent)) {
        problems.add(
            "the history of room " + room.room.id() + " does not match the messages sent to it");
      }
      problems.addAll(room.problems);
    }
    problems.addAll(checkPositions(population));
    return new Reconciliation(
        ledger.sent(),
        acked,
        history,
        ledger.expectedDeliveries(),
        ledger.completedDeliveries(),
        ledger.rejections(),
        ledger.events(),
        problems.stream().limit(MAX_PROBLEMS).toList());
  }

  /**
   * Checks each member's position. A position identifies the received set, because it advances by
   * one for each message, and each message is checked against the other members and the history.
   */
  private static List<String> checkPositions(Population population) {
    List<String> problems = new ArrayList<>();
    for (SimulatedUser member : population.members()) {
      for (SimulatedRoom room : member.rooms()) {
        if (member.position(room) != room.sent()) {
          problems.add(
              "user "
                  + member.userId()
                  + " received "
                  + member.position(room)
                  + " of "
                  + room.sent()
                  + " messages of room "
                  + room.id());
        }
      }
    }
    return problems;
  }

  private record RoomHistory(
      SimulatedRoom room, BitSet stored, long messages, List<String> problems) {}

  private static List<RoomHistory> readHistories(
      MessageLedger ledger, Population population, KodamaApi api) {
    Map<Integer, SimulatedUser> readers =
        population.members().stream()
            .flatMap(m -> m.rooms().stream().map(room -> Map.entry(room.number(), m)))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (a, b) -> a));
    try (ExecutorService threads = Executors.newFixedThreadPool(READER_THREADS)) {
      List<Future<RoomHistory>> reading = new ArrayList<>();
      for (SimulatedRoom room : population.rooms()) {
        SimulatedUser reader = readers.get(room.number());
        if (reader != null && room.sent() > 0) {
          reading.add(threads.submit(() -> readHistory(ledger, room, api.as(reader.token()))));
        }
      }
      List<RoomHistory> histories = new ArrayList<>();
      for (Future<RoomHistory> one : reading) {
        histories.add(one.get());
      }
      return histories;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while reading the history", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("Failed to read the history: " + e.getCause(), e);
    }
  }

  private static RoomHistory readHistory(MessageLedger ledger, SimulatedRoom room, KodamaApi api) {
    BitSet stored = new BitSet();
    List<String> problems = new ArrayList<>();
    int[] received = room.receivedOrder();
    long seq = 0;
    boolean more = true;
    while (more) {
      MessagePage page = api.messages(room.id(), seq, null, PAGE_SIZE);
      for (Message message : page.messages()) {
        seq++;
        long number = ledger.ids().parse(message.clientId());
        if (message.seq() != seq || number < 0 || stored.get((int) number)) {
          problems.add("the history of room " + room.id() + " is wrong at seq " + seq);
          return new RoomHistory(room, stored, seq, problems);
        }
        if (seq > received.length || received[(int) seq - 1] != number) {
          problems.add(
              "room " + room.id() + " delivered a different message than it stored at seq " + seq);
        }
        stored.set((int) number);
      }
      more = page.hasMore();
    }
    return new RoomHistory(room, stored, seq, problems);
  }
}
