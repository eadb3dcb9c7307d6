package io.kodama.feature.scheduled;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.api.CoreStores;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.Receipt;
import io.kodama.feature.linkpreviews.MessageImages;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.model.Draft;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import io.kodama.platform.ids.IdGenerator;
import io.kodama.platform.ids.NodeNumber;
import io.kodama.platform.jobs.TestJobs;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** Two users in a room, and a sender that runs on demand and whose ingest log a test controls. */
final class ScheduledFixture implements IngestLog {

  private static final IdGenerator IDS =
      new IdGenerator(NodeNumber.fixed(63), InstantSource.system());

  final ApiFixture api = ApiFixture.shared();
  final ApiUser owner = api.createUser();
  final ApiUser ann = api.createUser();
  final RoomId room = api.createGroup(owner, ann);
  final String later = Instant.now().plusSeconds(3_600).toString();
  final Metrics metrics = new Metrics();
  final List<UserId> notified = new CopyOnWriteArrayList<>();

  Function<Draft, Receipt> log = this::store;
  boolean ready = true;

  ScheduledFixture() {
    execute("DELETE FROM scheduled_messages WHERE room_id <> :room_id");
  }

  Map<String, Object> body(Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(ApiFixture.newMessage("hello"));
    body.put("room_id", room.toString());
    body.put("send_at", later);
    body.putAll(fields);
    return body;
  }

  /** Schedules a message as Ann and returns its path. */
  String schedule(Map<String, ?> fields) {
    TestResponse reply = ann.post("/scheduled", body(fields));
    assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    return "/scheduled/" + reply.text("scheduled_id");
  }

  String schedule(String content) {
    return schedule(Map.of("content", content));
  }

  void execute(String sql) {
    api.database.query(Sql.parse(sql)).set("room_id", room).update();
  }

  /** Lets the time of each message, or of its next attempt, pass. */
  void makeDue() {
    execute(
        "UPDATE scheduled_messages SET due_at = now() WHERE room_id = :room_id AND due_at IS NOT NULL");
  }

  void sendAll() {
    makeDue();
    runSender(InstantSource.system());
  }

  /** Runs the sender of a newly started process. The intake reads the clock during its checks. */
  void runSender(InstantSource clock) {
    CoreStores stores = CoreStores.on(api.database, IDS);
    stores.sendingRules().refresh();
    new ScheduledMessageSender(
            new DueMessageStore(api.database),
            timer(),
            new SeriesHandover(
                api.database, new RequestNotifier(() -> Optional.of(Duration.ofDays(1)), clock)),
            new IntakeCheck(stores, clock, metrics.traces()),
            new MessageImages(stores, IDS),
            this,
            new ScheduledMessageMetrics(metrics, InstantSource.system()),
            notified::add)
        .runOnce(TestJobs.unguarded());
  }

  SeriesTimer timer() {
    return new SeriesTimer(
        api.database, api.runtimeSettings().supplier(DaysOffSettings.GROUP), notified::add);
  }

  Receipt store(Draft draft) {
    api.messages.append(List.of(draft));
    return new Receipt.Durable();
  }

  List<String> history() {
    return api.messages.readRange(room, 1, 1_000, 1_000).stream().map(Message::content).toList();
  }

  List<String> listed(String field) {
    return ann.get("/scheduled").fieldValues("scheduled", field);
  }

  @Override
  public CompletionStage<Receipt> append(Draft draft) {
    return CompletableFuture.completedStage(log.apply(draft));
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public boolean isReady() {
    return ready;
  }

  @Override
  public void close() {}
}
