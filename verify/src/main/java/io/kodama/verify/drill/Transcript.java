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
final class Transcript {

  private static final int PAGE = 200;

  private final Map<String, List<Message>> rooms = new TreeMap<>();
  private final Map<String, Integer> times = new HashMap<>();

  Transcript(List<String> roomIds) {
    roomIds.forEach(id -> rooms.put(id, new ArrayList<>()));
  }

  /** Returns the messages of a room after a sequence number. */
  @FunctionalInterface
  interface Pages {
    MessagePage after(String roomId, long seq);
  }

  /** Reads the messages added since the last call. */
  void readOn(KodamaApi api) {
    readOn((room, seq) -> api.messages(room, seq, null, PAGE));
  }

  void readOn(Pages pages) {
    rooms.forEach(
        (room, messages) -> {
          MessagePage page;
          do {
            page = pages.after(room, messages.isEmpty() ? 0 : messages.getLast().seq());
            messages.addAll(page.messages());
            page.messages().forEach(message -> times.merge(message.clientId(), 1, Integer::sum));
          } while (page.hasMore());
        });
  }

  boolean has(Said said) {
    return times(said) > 0;
  }

  int times(Said said) {
    return times.getOrDefault(said.clientId.toString(), 0);
  }

  /** Returns whether the same message is stored at the position where a user received it. */
  boolean has(Heard heard) {
    List<Message> messages = rooms.getOrDefault(heard.roomId(), List.of());
    return heard.seq() <= messages.size()
        && messages.get((int) heard.seq() - 1).clientId().equals(heard.clientId());
  }

  int messages() {
    return rooms.values().stream().mapToInt(List::size).sum();
  }

  /** Returns the number of messages that are at the wrong position or duplicated. */
  int misplaced() {
    int wrong = 0;
    for (List<Message> messages : rooms.values()) {
      for (int i = 0; i < messages.size(); i++) {
        if (messages.get(i).seq() != i + 1) {
          wrong++;
        }
      }
    }
    return wrong + times.values().stream().mapToInt(count -> count - 1).sum();
  }
}
