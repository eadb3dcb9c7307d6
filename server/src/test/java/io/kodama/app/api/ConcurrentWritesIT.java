package io.kodama.app.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kodama.app.api.OpenApiValidator.Operation;
import io.kodama.core.rest.Api;
import io.kodama.core.store.postgres.StoreFixture;
import io.kodama.core.store.postgres.TestPostgres;
import io.kodama.model.Draft;
import io.kodama.model.DraftBuilder;
import io.kodama.model.Message;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.platform.db.Sql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Calls each writing operation of the OpenAPI description concurrently as one user. The server
 * retries a transaction after a deadlock, so the test reads PostgreSQL's counter.
 */
@Tag("system")
class ConcurrentWritesIT {
  private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");
  private static final int TARGETS = 2;
  private static final int CALLS_PER_TARGET = 3;

  /** Not shared, because the examples take names and change settings. */
  private static final ApiFixture api = new ApiFixture();

  private record Target(ApiUser caller, ApiUser member, RoomId room, Message message) {}

  @TestFactory
  Stream<DynamicTest> shouldNotDeadlock() {
    return writingOperations()
        .map(operation -> dynamicTest(operation.name(), () -> check(List.of(operation))));
  }

  @ParameterizedTest
  @CsvSource({
    "DELETE /rooms/{room_id}, POST /rooms/{room_id}/outgoing-webhooks",
    "DELETE /admin/users/{user_id}, PUT /rooms/{room_id}/bans/{user_id}",
    "DELETE /admin/users/{user_id}, POST /admin/users/{user_id}/reset"
  })
  void shouldNotDeadlockWithADeletion(String deletion, String other) throws Exception {
    List<Operation> pair =
        writingOperations()
            .filter(
                operation ->
                    Set.of(deletion, other).contains(operation.name().replace(Api.BASE, "")))
            .toList();

    assertThat(pair).hasSize(2);
    check(pair);
  }

  private Stream<Operation> writingOperations() {
    Set<Operation> aliases = api.description().deprecatedAliases().keySet();
    return api.description().operations().stream()
        .filter(operation -> !Set.of("GET", "HEAD", "OPTIONS").contains(operation.method()))
        .filter(operation -> api.description().securitySchemes(operation).contains("access_token"))
        .filter(operation -> !aliases.contains(operation));
  }

  private void check(List<Operation> operations) throws Exception {
    TestPostgres.resetSettings(api.database);
    ApiUser caller = api.registerUser();
    api.updateUser(caller, "admin", true);
    List<Callable<TestResponse>> calls = new ArrayList<>();
    for (ApiUser member : api.createUsers(TARGETS)) {
      Target target = createTarget(caller, member);
      for (Operation operation : operations) {
        calls.addAll(
            Collections.nCopies(
                Math.ceilDiv(CALLS_PER_TARGET, operations.size()), prepare(operation, target)));
      }
    }
    long before = countDeadlocks();

    List<Future<TestResponse>> responses;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      responses = threads.invokeAll(calls);
    }

    assertThat(countDeadlocks() - before).as("deadlocks").isZero();
    for (Future<TestResponse> response : responses) {
      assertThat(response.get().status()).as(response.get().body()).isNotEqualTo(500);
    }
  }

  /** A backend publishes its counters at most once a second, and a deadlock lasts longer. */
  private long countDeadlocks() {
    return api.database
        .query(
            Sql.parse("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"))
        .single(row -> row.getLong(1));
  }

  private Target createTarget(ApiUser caller, ApiUser member) {
    RoomId room = api.createGroup(caller, member);
    Draft draft = new DraftBuilder(room, caller.userId(), "Lunch?", ApiFixture.now()).build();
    SendOptions poll =
        new SendOptions(Poll.of(List.of("soba", "udon", "ramen"), true, false), true, null);
    return new Target(
        caller,
        member,
        room,
        StoreFixture.stored(
            api.messages.append(List.of(draft.asImported(poll.toExtras()))).getFirst()));
  }

  /** Returns a call with the operation's first example, for resources that exist. */
  private Callable<TestResponse> prepare(Operation operation, Target target) {
    String path =
        PARAMETER
            .matcher(operation.path())
            .replaceAll(name -> parameter(name.group(1), operation, target));
    String example = api.description().exampleBody(operation);
    String body =
        example == null
            ? "{}"
            : example
                .replace("18236051738700", target.room().toString())
                .replaceAll("1823605173862[45]", target.member().id())
                .replaceAll("(?<=\"(username|handle)\":\")[^\"]+", api.newUsername())
                .replaceAll("(?<=\"url\":\")[^\"]+", "http://127.0.0.1/")
                .replace(
                    "2027-05-01T00:00:00.000Z",
                    ApiFixture.now().plus(Duration.ofDays(1)).toString());
    return () ->
        api.client.exchange(
            operation.method(),
            path,
            api.description().hasRequestBody(operation) ? body : null,
            ValidatingApiClient.authorization(target.caller().token()));
  }

  private String parameter(String name, Operation operation, Target target) {
    return switch (name) {
      case "room_id" -> target.room().toString();
      case "user_id" ->
          (operation.path().contains("/bots/") ? api.createBot("read") : target.member()).id();
      case "message_id" -> target.message().messageId().toString();
      case "listener_id" -> create("/outgoing-webhooks", name, target);
      case "webhook_id" -> create("/webhooks", name, target);
      case "scheduled_id" -> create("/scheduled", name, target);
      case "assistant_id" -> create("/assistants", name, target);
      case "group_id" -> create("/admin/groups", name, target);
      case "hold_id" -> create("/holds", name, target);
      case "report_id" -> create("/report", name, target);
      case "file_id" -> create("/files", name, target);
      case "invite" ->
          create("/invites", operation.method().equals("DELETE") ? "invite_id" : "code", target);
      default -> "1";
    };
  }

  private String create(String pathSuffix, String idField, Target target) {
    Operation post =
        writingOperations()
            .filter(
                operation ->
                    operation.method().equals("POST") && operation.path().endsWith(pathSuffix))
            .findFirst()
            .orElseThrow();
    try {
      return prepare(post, target).call().text(idField);
    } catch (Exception e) {
      throw new AssertionError(post.name(), e);
    }
  }
}
