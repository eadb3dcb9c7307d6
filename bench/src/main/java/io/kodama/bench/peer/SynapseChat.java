package io.kodama.bench.peer;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.bench.scenario.ScenarioContext;
import io.kodama.bench.wire.HttpReply;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Users of the Matrix client API. Like a Matrix client, each sends one message at a time, and
 * receives by long polling {@code /sync}.
 */
final class SynapseChat implements Chat.Searchable {

  static final String CLIENT = "/_matrix/client/v3";

  /** Requests every message, and nothing that the benchmark does not need. */
  private static final String FILTER =
      """
      {"presence":{"not_types":["*"]},"account_data":{"not_types":["*"]},"room":{\
      "timeline":{"limit":100},"ephemeral":{"not_types":["*"]},\
      "account_data":{"not_types":["*"]}}}""";

  private static final String BODY = "/content/body";

  private final URI server;
  private final List<String> rooms;
  private final List<JsonApi> readers;
  private final List<BlockingQueue<String>> outboxes = new ArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final EventLoop loop = new DefaultEventLoop();

  SynapseChat(URI server, List<String> tokens, List<String> rooms, List<Inbox> inboxes)
      throws IOException {
    this.server = server;
    this.rooms = rooms;
    this.readers = tokens.stream().map(token -> new JsonApi(server, token)).toList();
    for (int user = 0; user < tokens.size(); user++) {
      String token = tokens.get(user);
      String room = rooms.get(user / 2);
      Inbox inbox = inboxes.get(user);
      BlockingQueue<String> outbox = new LinkedBlockingQueue<>();
      outboxes.add(outbox);
      String path = syncPath(readers.get(user));
      String since = readers.get(user).get(path).json().path("next_batch").asText();
      threads.execute(() -> receive(token, room, path, since, inbox));
      threads.execute(() -> sendQueued(token, room, outbox, inbox));
    }
  }

  /** Stores the filter, because the server would validate an inline filter in every request. */
  private static String syncPath(JsonApi api) throws IOException {
    String user = api.get(CLIENT + "/account/whoami").json().path("user_id").asText();
    JsonNode filter = api.send("POST", CLIENT + "/user/" + user + "/filter", FILTER).json();
    return CLIENT
        + "/sync?set_presence=offline&timeout=20000&filter="
        + filter.required("filter_id").asText();
  }

  /** Polls again after a failure, such as a timeout of an overloaded server. */
  private void receive(String token, String room, String path, String start, Inbox inbox) {
    String since = start;
    try (JsonApi api = new JsonApi(server, token)) {
      while (!threads.isShutdown()) {
        try {
          JsonNode sync = api.get(path + "&since=" + since).json();
          since = sync.path("next_batch").asText();
          JsonNode events = sync.at("/rooms/join").path(room).at("/timeline/events");
          JsonApi.texts(events, BODY).forEach(text -> inbox.onMessage(MessageTexts.stamp(text)));
        } catch (IOException _) {
          ScenarioContext.pause(Duration.ofSeconds(1));
        }
      }
    }
  }

  private void sendQueued(String token, String room, BlockingQueue<String> outbox, Inbox inbox) {
    try (JsonApi api = new JsonApi(server, token)) {
      while (!threads.isShutdown()) {
        String text = outbox.take();
        try {
          api.send(
              "PUT",
              CLIENT + "/rooms/" + room + "/send/m.room.message/" + MessageTexts.stamp(text),
              "{\"msgtype\":\"m.text\",\"body\":\"" + text + "\"}");
        } catch (IOException _) {
          inbox.onRejected();
        }
      }
    } catch (InterruptedException _) {
      // The chat is being closed.
    }
  }

  @Override
  public EventLoop loop(int user) {
    return loop;
  }

  @Override
  public void send(int user, String text) {
    outboxes.get(user).add(text);
  }

  @Override
  public Supplier<Page> readHistory(int user, @Nullable String cursor, int limit)
      throws IOException {
    String from = cursor == null ? "" : "&from=" + cursor;
    HttpReply reply =
        readers
            .get(user)
            .get(
                CLIENT + "/rooms/" + rooms.get(user / 2) + "/messages?dir=b&limit=" + limit + from);
    return () -> {
      JsonNode page = reply.json();
      return new Page(JsonApi.texts(page.path("chunk"), BODY), page.path("end").asText());
    };
  }

  @Override
  public Supplier<List<String>> search(int user, String word, int limit) throws IOException {
    HttpReply reply =
        readers
            .get(user)
            .send(
                "POST",
                CLIENT + "/search",
                """
            {"search_categories":{"room_events":{"search_term":"%s","order_by":"recent",\
            "filter":{"limit":%d}}}}"""
                    .formatted(word, limit));
    return () ->
        JsonApi.texts(reply.json().at("/search_categories/room_events/results"), "/result" + BODY);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    loop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly();
    readers.forEach(JsonApi::close);
  }
}
