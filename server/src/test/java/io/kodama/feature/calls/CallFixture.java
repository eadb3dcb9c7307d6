package io.kodama.feature.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import io.kodama.core.call.Call;
import io.kodama.core.call.CallBus;
import io.kodama.model.DeviceId;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Sql;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Three users in a group, and a gateway in which the session {@code USER/DEVICE/N} is open. */
final class CallFixture implements CallBus.Listener {
  final ApiFixture api = ApiFixture.shared();
  final ApiUser owner = api.createUser();
  final ApiUser ann = api.createUser();
  final ApiUser bob = api.createUser();
  final CallStore store = new CallStore(api.database);
  final List<Call> published = new CopyOnWriteArrayList<>();
  RoomId room = api.createGroup(owner, ann, bob);

  /** Another process, which starts no calls and posts no messages. */
  final CallService service =
      new CallService(api.database, api.calls, 8, () -> 0, InstantSource.system(), api.metrics);

  CallFixture() {
    execute("DELETE FROM calls");
    api.calls.listen(this);
  }

  static String session(ApiUser user) {
    return user.id() + "/desk/1";
  }

  static TestResponse expect(int status, TestResponse response) {
    assertThat(response.status()).as(response.body()).isEqualTo(status);
    return response;
  }

  String path(String suffix) {
    return "/rooms/" + room + suffix;
  }

  TestResponse tryJoin(ApiUser user, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(fields);
    body.putIfAbsent("session_id", session(user));
    return user.post(path("/call"), body);
  }

  TestResponse tryJoin(ApiUser user, String device, int connection) {
    return tryJoin(user, Map.of("session_id", user.id() + "/" + device + "/" + connection));
  }

  TestResponse join(ApiUser user) {
    return expect(200, tryJoin(user, Map.of()));
  }

  TestResponse leave(ApiUser user) {
    return expect(204, user.post(path("/call/leave"), Map.of("session_id", session(user))));
  }

  Call latest() {
    return published.getLast();
  }

  List<String> sessions() {
    return latest().participants().stream().map(Call.Participant::sessionId).toList();
  }

  List<Message> history() {
    return api.messages.readRange(room, 1, 100, 100);
  }

  void execute(String sql) {
    api.database.query(Sql.parse(sql)).update();
  }

  @Override
  public Optional<DeviceId> findDevice(UserId user, String sessionId) {
    return Optional.of(sessionId)
        .filter(id -> id.startsWith(user + "/"))
        .map(id -> new DeviceId(id.split("/", -1)[1]));
  }

  @Override
  public CompletionStage<Void> onChange(Call call) {
    published.add(call);
    return CompletableFuture.completedStage(null);
  }

  @Override
  public void onSignal(RoomId roomId, String sessionId, byte[] frame) {
    throw new AssertionError("The API sends no signals");
  }
}
