package io.kodama.verify.people;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.verify.history.Deed;
import io.kodama.verify.people.ChangeCalls.Answer;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * A simulated user who sends and changes messages, one operation at a time, retrying each until it
 * gets a response. Runs on a dedicated virtual thread.
 */
final class Author {

  private static final List<String> REACTIONS = List.of("👍", "了解", "🎉", "❤️");
  private static final int IN_VIEW = 30;
  private final World world;
  private final Wishing wishing;
  private final Wordings wordings;
  private final Person person;
  private final Copy view;
  private final ChangeCalls calls;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean ending;

  /**
   * @param view the author's local copy of the room
   */
  Author(
      World world,
      Wordings wordings,
      Person person,
      Copy view,
      ChangeCalls calls,
      SplittableRandom random) {
    this.world = world;
    this.wishing = new Wishing(world, person);
    this.wordings = wordings;
    this.person = person;
    this.view = view;
    this.calls = calls;
    this.random = random;
    this.thread = Thread.ofVirtual().name("author-" + person.number()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Stops starting new operations. Returns false if the last one received no response in time. */
  boolean end(long millis) throws InterruptedException {
    ending = true;
    return thread.join(java.time.Duration.ofMillis(millis));
  }

  private void run() {
    while (!ending) {
      List<ObjectNode> seen = view.newest(IN_VIEW);
      List<ObjectNode> whole =
          seen.stream()
              .filter(message -> !message.path("message_type").asText().equals("deleted"))
              .toList();
      List<ObjectNode> own =
          whole.stream()
              .filter(message -> message.path("user_id").asText().equals(person.userId()))
              .toList();
      int dice = random.nextInt(100);
      if (dice < 25 || own.isEmpty()) {
        write();
      } else if (dice < 50) {
        edit(anyOf(own));
      } else if (dice < 57) {
        delete(anyOf(own));
      } else if (dice < 92) {
        react(anyOf(whole));
      } else {
        pin(anyOf(whole));
      }
      LockSupport.parkNanos(random.nextLong(10_000_000, 120_000_000));
    }
  }

  private ObjectNode anyOf(List<ObjectNode> some) {
    return some.get(random.nextInt(some.size()));
  }

  private void write() {
    long n = world.numbers().next(world.journal().now());
    long wording = wordings.next();
    String clientId = world.numbers().text(n);
    wishing.wish(
        n,
        Deed.SEND,
        String.valueOf(wording),
        () -> calls.send(person, view.room(), clientId, wordings.text(wording)));
  }

  /**
   * Edits with the {@code rev} that the author knows, so that a delayed edit is rejected if others
   * were applied first.
   */
  private void edit(ObjectNode message) {
    long wording = wordings.next();
    long seq = seq(message);
    long[] rev = {message.path("rev").asLong()};
    wishing.wish(
        number(message),
        Deed.EDIT,
        String.valueOf(wording),
        () -> {
          Answer answer = calls.edit(person, view.room(), seq, wordings.text(wording), rev[0]);
          JsonNode present = answer.body().path("message");
          if (answer.status() != 409 || present.isMissingNode()) {
            return answer;
          }
          if (wordings.in(present.path("content").asText()) == wording) {
            return new Answer(200, present); // An earlier attempt succeeded.
          }
          rev[0] = present.path("rev").asLong();
          return new Answer(503, answer.body());
        });
  }

  private void delete(ObjectNode message) {
    long seq = seq(message);
    wishing.wish(number(message), Deed.DELETE, "", () -> calls.delete(person, view.room(), seq));
  }

  private void react(ObjectNode message) {
    String reaction = REACTIONS.get(random.nextInt(REACTIONS.size()));
    boolean on = !Copy.own(message).contains(reaction);
    long seq = seq(message);
    wishing.wish(
        number(message),
        on ? Deed.REACT : Deed.TAKE_BACK,
        reaction,
        () -> calls.react(person, view.room(), seq, reaction, on));
  }

  private void pin(ObjectNode message) {
    boolean on = !message.hasNonNull("pinned_at");
    long seq = seq(message);
    wishing.wish(
        number(message),
        on ? Deed.PIN : Deed.UNPIN,
        "",
        () -> calls.pin(person, view.room(), seq, on));
  }

  private static long seq(ObjectNode message) {
    return message.path("seq").asLong();
  }

  private long number(ObjectNode message) {
    return world.numbers().number(message.path("client_id").asText());
  }
}
