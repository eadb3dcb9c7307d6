package io.kodama.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.frame.ClientFrame;
import io.kodama.client.frame.ServerFrame.RoomPosition;
import io.kodama.client.frame.ServerFrame.Welcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SignalQueueTest {

  private final SignalQueue signals = new SignalQueue();

  @Test
  void shouldSendHighestReadMarkerPerRoomOnce() {
    signals.markRead("a", 3);
    signals.markRead("a", 7);
    signals.markRead("a", 5);

    assertThat(drain()).containsExactly(new ClientFrame.Read("a", 7));
    signals.markRead("a", 6);
    assertThat(drain()).isEmpty();
  }

  @Test
  void shouldResendReadMarkersUntilConfirmed() {
    signals.markRead("a", 3);
    signals.markRead("b", 4);
    signals.markRead("c", 5);
    signals.markRead("gone", 6);
    drain();
    signals.onReadConfirmed("c", 5);

    signals.onConnected(welcome(false, new RoomPosition("a", 9, 2), new RoomPosition("b", 9, 4)));
    assertThat(drain()).containsExactly(new ClientFrame.Read("a", 3));
  }

  @Test
  void shouldKeepMarkersOfRoomsMissingFromPartialWelcome() {
    signals.markRead("far", 3);
    drain();

    signals.onConnected(welcome(true));
    assertThat(drain()).containsExactly(new ClientFrame.Read("far", 3));
    signals.clearRoom("far");
    signals.onConnected(welcome(true));
    assertThat(drain()).isEmpty();
  }

  @Test
  void shouldResendPresenceListOnEachConnection() {
    signals.watchPresence(List.of("u1"));
    signals.watchPresence(List.of("u2", "u3"));
    ClientFrame expected = new ClientFrame.WatchPresence(List.of("u2", "u3"));

    assertThat(drain()).containsExactly(expected);
    signals.onDisconnected();
    signals.onConnected(welcome(false));
    assertThat(drain()).containsExactly(expected);
    signals.watchPresence(List.of());
    assertThat(drain()).containsExactly(new ClientFrame.WatchPresence(List.of()));
    signals.onConnected(welcome(false));
    assertThat(drain()).isEmpty();
  }

  @Test
  void shouldSendLatestTypingStateAndDropItOnDisconnect() {
    signals.setTyping("a", true);
    signals.setTyping("b", true);
    signals.setTyping("a", false);
    assertThat(drain())
        .containsExactly(new ClientFrame.Typing("a", false), new ClientFrame.Typing("b", true));

    signals.setTyping("a", true);
    signals.onDisconnected();
    signals.onConnected(welcome(false));
    assertThat(drain()).isEmpty();
  }

  @Test
  void shouldBeBounded() {
    for (int i = 0; i < 20_000; i++) {
      signals.markRead("room" + i, 1);
      signals.setTyping("room" + i, true);
    }

    List<ClientFrame> sent = drain();
    assertThat(sent).hasSize(10_000 + 256);
    assertThat(sent.getFirst()).isEqualTo(new ClientFrame.Read("room10000", 1));
  }

  private List<ClientFrame> drain() {
    List<ClientFrame> sent = new ArrayList<>();
    for (ClientFrame next = signals.next(); next != null; next = signals.next()) {
      sent.add(next);
    }
    return sent;
  }

  private static Welcome welcome(boolean more, RoomPosition... rooms) {
    return new Welcome("me", "d", "s", "n", 1000, 4000, List.of(rooms), more);
  }
}
