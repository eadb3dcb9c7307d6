package io.kodama.core.store.postgres;

import io.kodama.core.store.RoomHead;
import io.kodama.core.store.postgres.Part.Asked;
import io.kodama.model.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the first or last messages of room ranges that match a predicate. It scans window by
 * window, because only the messages themselves show whether they match.
 */
public final class Sieve {

  private static final int LARGEST_WINDOW = 1_000;

  private final Function<List<Asked>, List<Part>> rows;
  private final Predicate<Message> wanted;

  /**
   * Creates a scanner.
   *
   * @param rows reads complete ranges, in order
   */
  public Sieve(Function<List<Asked>, List<Part>> rows, Predicate<Message> wanted) {
    this.rows = rows;
    this.wanted = wanted;
  }

  /**
   * The matches of one request.
   *
   * @param messages in scan order, so newest first for a request for the last messages
   * @param head the room's head at the first read
   */
  public record Found(List<Message> messages, RoomHead head) {}

  /** Returns the matches of each request, up to its size. */
  public List<Found> sift(List<Asked> asked) {
    List<Found> found = new ArrayList<>();
    List<Asked> next = new ArrayList<>(asked);
    List<Integer> open = IntStream.range(0, asked.size()).boxed().toList();
    for (int round = 0; !open.isEmpty(); round++) {
      List<Part> parts = rows.apply(open.stream().map(next::get).toList());
      List<Integer> left = new ArrayList<>();
      for (int i = 0; i < parts.size(); i++) {
        Part part = parts.get(i);
        int at = open.get(i);
        if (round == 0) {
          found.add(new Found(new ArrayList<>(), part.head()));
        }
        List<Message> messages = found.get(at).messages();
        Asked window = next.get(at);
        int size = asked.get(at).size();
        (window.isLast() ? part.messages().reversed() : part.messages())
            .stream().filter(wanted).limit(size - messages.size()).forEach(messages::add);
        if (messages.size() < size && part.messages().size() == window.size()) {
          next.set(at, after(window, part));
          left.add(at);
        }
      }
      open = left;
    }
    return found;
  }

  private static Asked after(Asked window, Part part) {
    int size = Math.max(window.size(), Math.min(2 * window.size(), LARGEST_WINDOW));
    return window.isLast()
        ? Asked.last(window.room(), window.after(), part.after(), size)
        : Asked.first(window.room(), part.upTo(), window.upTo(), size);
  }
}
