package io.kodama.verify.drill;

import io.kodama.client.frame.Message;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.MessagePage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The server's history of every room, as far as it has been read. Not thread-safe. */
final class DrillHistory {

  private static final int PAGE_SIZE = 200;

  private final Map<String, List<Message>> rooms = new TreeMap<>();
  private final Map<String, Integer> counts = new HashMap<>();

  DrillHistory(List<String> roomIds) {
    roomIds.forEach(id -> rooms.put(id, new ArrayList<>()));
  }

  /** Returns the messages of a room after a sequence number. */
  @FunctionalInterface
  interface PageSource {
    MessagePage after(String roomId, long seq);
  }

  /** Reads the messages added since the last call. */
  void readNew(KodamaApi api) {
    readNew((room, seq) -> api.messages(room, seq, null, PAGE_SIZE));
  }

  void readNew(PageSource pages) {
    rooms.forEach(
        (room, messages) -> {
          MessagePage page;
          do {
            page = pages.after(room, messages.isEmpty() ? 0 : messages.getLast().seq());
            messages.addAll(page.messages());
            page.messages().forEach(message -> counts.merge(message.clientId(), 1, Integer::sum));
          } while (page.hasMore());
        });
  }

  boolean contains(SentDrillMessage sent) {
    return occurrences(sent) > 0;
  }

  int occurrences(SentDrillMessage sent) {
    return counts.getOrDefault(sent.clientId.toString(), 0);
  }

  /** Returns whether the same message is stored at the position where a user received it. */
  boolean contains(ReceivedDrillMessage received) {
    List<Message> messages = rooms.getOrDefault(received.roomId(), List.of());
    return received.seq() <= messages.size()
        && messages.get((int) received.seq() - 1).clientId().equals(received.clientId());
  }

  int messageCount() {
    return rooms.values().stream().mapToInt(List::size).sum();
  }

  /** Returns the number of messages that are at the wrong position or duplicated. */
  int countMisplaced() {
    int wrong = 0;
    for (List<Message> messages : rooms.values()) {
      for (int i = 0; i < messages.size(); i++) {
        if (messages.get(i).seq() != i + 1) {
          wrong++;
        }
      }
    }
    return wrong + counts.values().stream().mapToInt(count -> count - 1).sum();
  }
}
