package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import io.kodama.verify.history.MessageState;
import io.kodama.verify.history.OperationType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Generates a room with message changes in which every guarantee holds. Part of {@link
 * HistoryScenario}.
 */
final class MessageChangeScenario {

  private static final int USERS = 3;
  private static final int MESSAGES = 6;

  private static final class Message {
    long wording;
    final Map<Integer, TreeSet<String>> reactions = new TreeMap<>();
  }

  private final List<Event> events = new ArrayList<>();
  private final List<Message> messages = new ArrayList<>();
  private final SplittableRandom random;
  private long now;
  private int operations;
  private long wordings;

  private MessageChangeScenario(SplittableRandom random, long now) {
    this.random = random;
    this.now = now;
  }

  static List<Event> generate(SplittableRandom random, long now) {
    MessageChangeScenario story = new MessageChangeScenario(random, now);
    for (int n = 0; n < MESSAGES; n++) {
      Message message = new Message();
      story.messages.add(message);
      story.write(n, OperationType.SEND);
    }
    for (int i = 0; i < 40; i++) {
      story.change(random.nextInt(MESSAGES));
    }
    story.write(0, OperationType.EDIT);
    story.react(0, 0, "kept");
    story.end();
    return story.events;
  }

  private void change(int n) {
    Message message = messages.get(n);
    int dice = random.nextInt(10);
    if (dice == 0 && n > 0) {
      message.wording = MessageState.NONE;
      message.reactions.clear();
      wish(n % USERS, n, OperationType.DELETE, "", true);
    } else if (message.wording == MessageState.NONE) {
      wish(n % USERS, n, OperationType.EDIT, String.valueOf(wordings++), false);
    } else if (dice < 5) {
      write(n, OperationType.EDIT);
    } else {
      react(random.nextInt(USERS), n, "r" + random.nextInt(2));
    }
  }

  private void write(int n, OperationType deed) {
    messages.get(n).wording = wordings++;
    wish(n % USERS, n, deed, String.valueOf(messages.get(n).wording), true);
  }

  private void react(int user, int n, String reaction) {
    TreeSet<String> own = messages.get(n).reactions.computeIfAbsent(user, any -> new TreeSet<>());
    boolean on = own.add(reaction);
    if (!on) {
      own.remove(reaction);
    }
    wish(user, n, on ? OperationType.REACT : OperationType.TAKE_BACK, reaction, true);
  }

  private void wish(int user, int n, OperationType deed, String what, boolean done) {
    events.add(new Event.OperationRequest(now++, operations, user, n, deed, what));
    events.add(new Event.OperationResult(now++, operations, done, 1, done ? "200" : "409 deleted"));
    operations++;
  }

  private void end() {
    for (int user = 0; user < USERS; user++) {
      for (String by : List.of("a", "b", Event.FRESH)) {
        for (MessageState state : states(user)) {
          events.add(new Event.FinalState(now++, user, by, state));
        }
      }
    }
    List<Long> present =
        messages.stream().map(one -> one.wording).filter(one -> one != MessageState.NONE).toList();
    events.add(new Event.StoredTexts(now, "messages", present));
  }

  private List<MessageState> states(int user) {
    List<MessageState> states = new ArrayList<>();
    for (int n = 0; n < MESSAGES; n++) {
      Message message = messages.get(n);
      List<String> own = List.copyOf(message.reactions.getOrDefault(user, new TreeSet<>()));
      states.add(new MessageState(n + 1, n, 0, message.wording, own, message.wording + " " + own));
    }
    return states;
  }
}
