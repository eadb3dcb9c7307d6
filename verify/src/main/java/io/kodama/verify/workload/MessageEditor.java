package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.verify.history.OperationType;
import io.kodama.verify.workload.MessageApiClient.Response;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A simulated user who sends and changes messages, one operation at a time, retrying each until it
 * gets a response. Runs on a dedicated virtual thread.
 */
final class MessageEditor {

  private static final List<String> REACTIONS = List.of("👍", "了解", "🎉", "❤️");
  private static final int VISIBLE_MESSAGES = 30;
  private final RunContext world;
  private final OperationExecutor operations;
  private final MarkedTexts texts;
  private final SimulatedUser user;
  private final RoomReplica view;
  private final MessageApiClient calls;
  private final SplittableRandom random;
  private final Thread thread;
  private volatile boolean stopping;

  /**
   * @param view the author's local copy of the room
   */
  MessageEditor(
      RunContext world,
      MarkedTexts texts,
      SimulatedUser user,
      RoomReplica view,
      MessageApiClient calls,
      SplittableRandom random) {
    this.world = world;
    this.operations = new OperationExecutor(world, user);
    this.texts = texts;
    this.user = user;
    this.view = view;
    this.calls = calls;
    this.random = random;
    this.thread = Thread.ofVirtual().name("author-" + user.number()).unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Stops starting new operations. Returns false if the last one received no response in time. */
  boolean stop(long millis) throws InterruptedException {
    stopping = true;
    return thread.join(java.time.Duration.ofMillis(millis));
  }

  private void run() {
    while (!stopping) {
      List<ObjectNode> seen = view.newest(VISIBLE_MESSAGES);
      List<ObjectNode> undeleted =
          seen.stream()
              .filter(message -> !message.path("message_type").asText().equals("deleted"))
              .toList();
      List<ObjectNode> own =
          undeleted.stream()
              .filter(message -> message.path("user_id").asText().equals(user.userId()))
              .toList();
      int roll = random.nextInt(100);
      if (roll < 25 || own.isEmpty()) {
        send();
      } else if (roll < 50) {
        edit(pick(own));
      } else if (roll < 57) {
        delete(pick(own));
      } else if (roll < 92) {
        react(pick(undeleted));
      } else {
        pin(pick(undeleted));
      }
      world.think(random.nextLong(10_000_000, 120_000_000));
    }
  }

  private ObjectNode pick(List<ObjectNode> candidates) {
    return candidates.get(random.nextInt(candidates.size()));
  }

  private void send() {
    long n = world.numbers().next(world.journal().now());
    long textId = texts.next();
    String clientId = world.numbers().text(n);
    operations.execute(
        n,
        OperationType.SEND,
        String.valueOf(textId),
        () -> calls.send(user, view.room(), clientId, texts.text(textId)));
  }

  /**
   * Edits with the {@code rev} that the author knows, so that a delayed edit is rejected if others
   * were applied first.
   */
  private void edit(ObjectNode message) {
    long textId = texts.next();
    long seq = seq(message);
    long[] rev = {message.path("rev").asLong()};
    operations.execute(
        number(message),
        OperationType.EDIT,
        String.valueOf(textId),
        () -> {
          Response response = calls.edit(user, view.room(), seq, texts.text(textId), rev[0]);
          JsonNode current = response.body().path("message");
          if (response.status() != 409 || current.isMissingNode()) {
            return response;
          }
          if (texts.findFirst(current.path("content").asText()) == textId) {
            return new Response(200, current); // An earlier attempt succeeded.
          }
          rev[0] = current.path("rev").asLong();
          return new Response(503, response.body());
        });
  }

  private void delete(ObjectNode message) {
    long seq = seq(message);
    operations.execute(
        number(message), OperationType.DELETE, "", () -> calls.delete(user, view.room(), seq));
  }

  private void react(ObjectNode message) {
    String reaction = REACTIONS.get(random.nextInt(REACTIONS.size()));
    boolean on = !RoomReplica.ownReactions(message).contains(reaction);
    long seq = seq(message);
    operations.execute(
        number(message),
        on ? OperationType.REACT : OperationType.TAKE_BACK,
        reaction,
        () -> calls.react(user, view.room(), seq, reaction, on));
  }

  private void pin(ObjectNode message) {
    boolean on = !message.hasNonNull("pinned_at");
    long seq = seq(message);
    operations.execute(
        number(message),
        on ? OperationType.PIN : OperationType.UNPIN,
        "",
        () -> calls.pin(user, view.room(), seq, on));
  }

  private static long seq(ObjectNode message) {
    return message.path("seq").asLong();
  }

  private long number(ObjectNode message) {
    return world.numbers().number(message.path("client_id").asText());
  }
}
