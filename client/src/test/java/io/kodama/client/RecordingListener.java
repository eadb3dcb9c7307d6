package io.kodama.client;

import io.kodama.client.frame.Message;
import io.kodama.client.frame.ServerFrame;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** A listener that records all callbacks. */
class RecordingListener implements KodamaListener {

  final List<Message> messages = new CopyOnWriteArrayList<>();
  final List<ServerFrame> others = new CopyOnWriteArrayList<>();
  final Map<String, Long> restored = new ConcurrentHashMap<>();
  final List<ConnectionState> states = new CopyOnWriteArrayList<>();
  final List<Throwable> errors = new CopyOnWriteArrayList<>();

  List<Long> seqs(String roomId) {
    return messages.stream()
        .filter(message -> message.roomId().equals(roomId))
        .map(Message::seq)
        .toList();
  }

  <T extends ConnectionState> List<T> states(Class<T> type) {
    return states.stream().filter(type::isInstance).map(type::cast).toList();
  }

  @Override
  public void onMessage(Message message) {
    messages.add(message);
  }

  @Override
  public void onRead(ServerFrame.Read read) {
    others.add(read);
  }

  @Override
  public void onTyping(ServerFrame.Typing typing) {
    others.add(typing);
  }

  @Override
  public void onPresence(ServerFrame.Presence presence) {
    others.add(presence);
  }

  @Override
  public void onRoomChange(ServerFrame.RoomChange change) {
    others.add(change);
  }

  @Override
  public void onRestored(String roomId, long lastSeq) {
    restored.put(roomId, lastSeq);
  }

  @Override
  public void onState(ConnectionState state) {
    states.add(state);
  }

  @Override
  public void onError(Throwable error) {
    errors.add(error);
  }
}
