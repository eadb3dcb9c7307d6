package io.kodama.core.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The contract of {@link CallBus}, between a process and the gateway named {@code there}. */
public abstract class CallBusContractTest {

  protected static final UserId USER = new UserId(7);
  protected static final RoomId ROOM = new RoomId(5);
  protected static final String SESSION = "there:1";
  protected static final DeviceId DEVICE = new DeviceId("携帯");
  protected static final Call CALL =
      new Call(
          8,
          ROOM,
          2,
          Call.State.RINGING,
          List.of(new Call.Participant(SESSION, USER)),
          Set.of(new UserId(9)),
          List.of(),
          "https://meet.example/a");

  /** A gateway with one session. */
  public static final class RecordingGateway implements CallBus.Listener {
    public final List<Call> changes = new CopyOnWriteArrayList<>();
    public final List<String> signals = new CopyOnWriteArrayList<>();
    public final CompletableFuture<Void> applied = new CompletableFuture<>();

    @Override
    public Optional<DeviceId> findDevice(UserId user, String sessionId) {
      return Optional.of(DEVICE).filter(_ -> user.equals(USER) && sessionId.equals(SESSION));
    }

    @Override
    public CompletionStage<Void> onChange(Call call) {
      changes.add(call);
      return applied;
    }

    @Override
    public void onSignal(RoomId room, String sessionId, byte[] frame) {
      signals.add(room + " " + sessionId + " " + new String(frame, StandardCharsets.UTF_8));
    }
  }

  protected final RecordingGateway gateway = new RecordingGateway();

  protected abstract CallBus here();

  protected abstract CallBus there();

  protected final Optional<DeviceId> find(UserId user, String sessionId) {
    return here().findDevice(user, sessionId).toCompletableFuture().join();
  }

  @Test
  void shouldFindOnlyTheUsersOwnSession() {
    there().listen(gateway);

    assertThat(find(USER, SESSION)).contains(DEVICE);
    assertThat(find(new UserId(8), SESSION)).isEmpty();
    assertThat(List.of("", ":", "there:2", "gone:1", "a b\0:1", "\ud800:\ud800"))
        .allMatch(id -> find(USER, id).isEmpty());
  }

  @Test
  void shouldCompleteAChangeWhenTheGatewayHasAppliedIt() {
    there().listen(gateway);

    CompletableFuture<Void> published = here().publish(CALL).toCompletableFuture();
    find(USER, SESSION); // a marker on the same path

    assertThat(gateway.changes).containsExactly(CALL);
    assertThat(published).isNotDone();
    gateway.applied.complete(null);
    await().until(published::isDone);
  }

  @Test
  void shouldDeliverSignalsInOrder() {
    there().listen(gateway);
    List<String> frames = IntStream.range(0, 300).mapToObj(i -> "🌸" + i).toList();

    frames.forEach(
        frame -> here().sendSignal(ROOM, SESSION, frame.getBytes(StandardCharsets.UTF_8)));
    find(USER, SESSION);

    assertThat(gateway.signals).isEqualTo(frames.stream().map("5 there:1 "::concat).toList());
  }
}
