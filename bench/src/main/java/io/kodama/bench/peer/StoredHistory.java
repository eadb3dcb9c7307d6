package io.kodama.bench.peer;

import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Stores messages in five rooms, and times sequential reads of them. Every response is verified.
 */
final class StoredHistory implements AutoCloseable {

  static final int ROOMS = 5;
  static final int PAGE_SIZE = 50;
  private static final int SEARCH_LIMIT = 20;
  private static final Duration INDEX_TIMEOUT = Duration.ofMinutes(1);

  private final ChatLoad load;
  private final int pagesPerRoom;

  /** The searches of each room: the first words of its newest page. */
  private final List<List<String>> words = new ArrayList<>();

  private interface RoomReader {
    void read(int room, Histogram nanos) throws IOException;
  }

  StoredHistory(Driver.Messages driver, int messages) throws IOException {
    load = new ChatLoad(driver, 2 * ROOMS);
    pagesPerRoom = messages / ROOMS / PAGE_SIZE;
    load.store(pagesPerRoom * PAGE_SIZE);
  }

  /** Scrolls through whole rooms, and returns the median milliseconds per page. */
  double timePages(double seconds) throws IOException {
    return medianMillis(seconds, this::scroll);
  }

  /** Returns the median milliseconds per search. */
  double timeSearches(double seconds) throws IOException {
    while (words.size() < ROOMS) {
      int user = 2 * words.size();
      List<String> newest = load.chat().readHistory(user, null, PAGE_SIZE).get().texts();
      awaitIndexed(user, newest.stream().max(String::compareTo).orElseThrow());
      words.add(newest.stream().map(MessageTexts::firstWord).toList());
    }
    return medianMillis(seconds, this::searchWords);
  }

  private static double medianMillis(double seconds, RoomReader reader) throws IOException {
    Histogram nanos = new Histogram(3);
    long end = System.nanoTime() + (long) (seconds * 1e9);
    int turn = 0;
    do {
      reader.read(turn++ % ROOMS, nanos);
    } while (System.nanoTime() - end < 0);
    return nanos.getValueAtPercentile(50) / 1e6;
  }

  private void scroll(int room, Histogram nanos) throws IOException {
    String cursor = null;
    long before = Long.MAX_VALUE;
    for (int i = 0; i < pagesPerRoom; i++) {
      long start = System.nanoTime();
      Supplier<Chat.Page> response = load.chat().readHistory(2 * room, cursor, PAGE_SIZE);
      nanos.recordValue(System.nanoTime() - start);
      Chat.Page page = response.get();
      before = verifyPage(page.texts(), before);
      cursor = page.cursor();
    }
  }

  /**
   * Verifies that a page is full of distinct messages before a stamp, and returns its oldest stamp.
   */
  static long verifyPage(List<String> texts, long before) {
    long[] stamps =
        texts.stream()
            .mapToLong(MessageTexts::stamp)
            .filter(stamp -> stamp < before)
            .distinct()
            .sorted()
            .toArray();
    if (stamps.length != PAGE_SIZE) {
      throw new ScenarioException(
          "A page has %d new messages instead of %d.".formatted(stamps.length, PAGE_SIZE));
    }
    return stamps[0];
  }

  private Supplier<List<String>> search(int user, String word) throws IOException {
    return ((Chat.Searchable) load.chat()).search(user, word, SEARCH_LIMIT);
  }

  private void awaitIndexed(int user, String text) throws IOException {
    long start = System.nanoTime();
    while (!search(user, MessageTexts.firstWord(text)).get().contains(text)) {
      if (System.nanoTime() - start > INDEX_TIMEOUT.toNanos()) {
        throw new ScenarioException("Search does not find the newest message.");
      }
      ScenarioContext.pause(Duration.ofMillis(100));
    }
  }

  private void searchWords(int room, Histogram nanos) throws IOException {
    for (String word : words.get(room)) {
      long start = System.nanoTime();
      Supplier<List<String>> response = search(2 * room, word);
      nanos.recordValue(System.nanoTime() - start);
      if (response.get().stream().noneMatch(text -> text.contains(word))) {
        throw new ScenarioException("Search does not find \"" + word + "\".");
      }
    }
  }

  @Override
  public void close() {
    load.close();
  }
}
