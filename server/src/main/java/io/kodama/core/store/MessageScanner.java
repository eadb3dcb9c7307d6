package io.kodama.core.store;

import io.kodama.core.store.MessageRange.Request;
import io.kodama.model.Message;
import io.kodama.platform.db.ReadBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the first or last messages of room ranges that match a predicate. It scans window by
 * window, because only the messages themselves show whether they match.
 *
 * @param reader reads complete ranges, in order
 */
public record MessageScanner(
    Function<List<Request>, List<MessageRange>> reader, Predicate<Message> filter) {

  private static final int MAX_WINDOW_SIZE = 1_000;

  /**
   * The matches of one request.
   *
   * @param messages in scan order, so newest first for a request for the last messages
   * @param head the room's head at the first read
   */
  public record Matches(List<Message> messages, RoomHead head) {}

  /** Returns the matches of each request, up to its size. */
  public List<Matches> scan(List<Request> requests) {
    List<Matches> found = new ArrayList<>();
    List<Request> next = new ArrayList<>(requests);
    List<Integer> pending = IntStream.range(0, requests.size()).boxed().toList();
    while (!pending.isEmpty()) {
      Round round = read(pending.stream().map(next::get).toList());
      List<MessageRange> ranges = round.ranges();
      List<Integer> stillPending = new ArrayList<>();
      for (int i = 0; i < ranges.size(); i++) {
        MessageRange range = ranges.get(i);
        int index = pending.get(i);
        if (index == found.size()) {
          found.add(new Matches(new ArrayList<>(), range.head()));
        }
        List<Message> messages = found.get(index).messages();
        Request window = round.windows().get(i);
        int size = requests.get(index).size();
        (window.isLast() ? range.messages().reversed() : range.messages())
            .stream()
                .filter(filter)
                .limit(size - messages.size())
                .map(message -> ReadBudget.charge(message, MessageSize::of))
                .forEach(messages::add);
        if (messages.size() < size && range.messages().size() == window.size()) {
          next.set(index, nextWindow(window, range));
          stillPending.add(index);
        }
      }
      stillPending.addAll(pending.subList(ranges.size(), pending.size()));
      pending = stillPending;
    }
    return found;
  }

  private record Round(List<Request> windows, List<MessageRange> ranges) {}

  /**
   * Reads as many windows as fit, the last one possibly in part. Only matches count against the
   * caller's budget.
   */
  private Round read(List<Request> windows) {
    return ReadBudget.fit(
        windows.stream().mapToInt(Request::size).sum(),
        size -> {
          List<Request> fitting = new ArrayList<>();
          int remaining = size;
          do {
            Request window = windows.get(fitting.size());
            fitting.add(window.limitedTo(remaining));
            remaining -= window.size();
          } while (remaining > 0);
          return new Round(fitting, reader.apply(fitting));
        });
  }

  private static Request nextWindow(Request window, MessageRange range) {
    int size = Math.max(window.size(), Math.min(2 * window.size(), MAX_WINDOW_SIZE));
    return window.isLast()
        ? Request.last(window.room(), window.after(), range.after(), size)
        : Request.first(window.room(), range.upTo(), window.upTo(), size);
  }
}
