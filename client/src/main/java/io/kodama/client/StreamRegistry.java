package io.kodama.client;

import io.kodama.client.frame.Changes;
import io.kodama.client.http.KodamaApi;
import io.kodama.client.http.StreamState;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects the open stream readers to the client, and runs their threads. Thread-safe. */
final class StreamRegistry {

  private final List<StreamReader> open = new CopyOnWriteArrayList<>();
  private volatile @Nullable Supplier<KodamaApi> api;
  private volatile boolean stopped;

  StreamReader open(KodamaClient client, String roomId, long seq, Consumer<StreamState> listener) {
    StreamReader reader = new StreamReader(roomId, seq, () -> fetch(roomId, seq), listener);
    Watch watch = client.watch(roomId, reader.eventListener());
    open.add(reader);
    if (stopped) {
      reader.close();
    }
    Thread.ofVirtual().name("kodama-stream-reader").start(() -> run(reader, watch));
    return reader;
  }

  private void run(StreamReader reader, Watch watch) {
    try {
      reader.run();
    } finally {
      open.remove(reader);
      watch.close();
    }
  }

  private StreamState fetch(String roomId, long seq) {
    Supplier<KodamaApi> current = api;
    if (current == null) {
      throw new DisconnectedException("not connected yet");
    }
    return current.get().bots().stream(roomId, seq);
  }

  void onConnected(Supplier<KodamaApi> connectedApi) {
    api = connectedApi;
    open.forEach(StreamReader::refresh);
  }

  void onChanges(Changes changes) {
    for (StreamReader reader : open) {
      changes.posts().forEach(reader::onChanged);
    }
  }

  void stop() {
    stopped = true;
    open.forEach(StreamReader::close);
  }
}
