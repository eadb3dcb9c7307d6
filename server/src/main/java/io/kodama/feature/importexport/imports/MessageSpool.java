package io.kodama.feature.importexport.imports;

import io.kodama.feature.importexport.imports.SpoolFile.Entry;
import io.kodama.feature.importexport.imports.SpoolFile.Segment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of messages by room and order, using an external merge sort. Messages that
 * exceed a small memory buffer are spilled to sorted files, which are merged room by room. Not
 * thread-safe, but each {@link RoomMessages} may be read by another thread.
 */
final class MessageSpool implements AutoCloseable {

  private static final int MAX_BUFFER_BYTES = 24 << 20;

  /** The memory of an entry besides its message. */
  private static final int ENTRY_BYTES = 48;

  private final SpooledMessageCodec codec = new SpooledMessageCodec();
  private final Map<String, Integer> rooms = new HashMap<>();
  private final List<SpoolFile> files = new ArrayList<>();
  private final NavigableMap<Integer, List<Entry>> buffer = new TreeMap<>();
  private int bytes;
  private long count;
  private int readRooms;

  void add(SourceMessage message) throws IOException {
    if (message.size() > JsonRecords.MAX_LENGTH) {
      throw new ImportLimitException(
          "Message %s is longer than %,d characters. Remove or shorten it and import again."
              .formatted(message.id(), JsonRecords.MAX_LENGTH));
    }
    int room = rooms.computeIfAbsent(message.room(), _ -> rooms.size());
    byte[] encoded = codec.encode(message);
    buffer
        .computeIfAbsent(room, _ -> new ArrayList<>())
        .add(new Entry(room, message.order(), encoded));
    count++;
    bytes += encoded.length + ENTRY_BYTES;
    if (bytes > MAX_BUFFER_BYTES) {
      spill();
    }
  }

  long size() {
    return count;
  }

  private void spill() throws IOException {
    SpoolFile file = new SpoolFile();
    files.add(file);
    buffer.values().forEach(MessageSpool::sort);
    file.write(buffer.values());
    buffer.clear();
    bytes = 0;
  }

  private static void sort(List<Entry> entries) {
    entries.sort(Comparator.comparingLong(Entry::order));
  }

  /**
   * Returns the messages of the next room, in the order of the rooms' first messages, or null after
   * the last room. Call it after all messages have been added.
   */
  @Nullable RoomMessages nextRoom() throws IOException {
    if (readRooms == rooms.size()) {
      return null;
    }
    int room = readRooms++;
    List<Segment> segments = new ArrayList<>();
    for (SpoolFile file : files) {
      Segment segment = file.take(room);
      if (segment != null) {
        segments.add(segment);
      }
    }
    List<Entry> buffered = buffer.remove(room);
    if (buffered != null) {
      sort(buffered);
      segments.add(new BufferedSegment(buffered));
    }
    return new RoomMessages(segments);
  }

  /** The messages of one room, by order. Ties keep the order in which they were added. */
  final class RoomMessages {

    private record Run(Segment segment, int number) {}

    private final PriorityQueue<Run> runs =
        new PriorityQueue<>(
            Comparator.comparingLong((Run run) -> run.segment().nextOrder())
                .thenComparingInt(Run::number));
    private final SourceMessage first;
    private final long size;

    private RoomMessages(List<Segment> segments) throws IOException {
      segments.forEach(segment -> runs.add(new Run(segment, runs.size())));
      size = segments.stream().mapToLong(Segment::remaining).sum();
      first = read();
    }

    SourceMessage first() {
      return first;
    }

    long size() {
      return size;
    }

    /** Reads all messages. Call it once. */
    void forEach(MessageHandler handler) throws IOException {
      handler.accept(first);
      while (!runs.isEmpty()) {
        handler.accept(read());
      }
    }

    private SourceMessage read() throws IOException {
      Run run = runs.remove();
      byte[] message = run.segment().next();
      if (run.segment().remaining() > 0) {
        runs.add(run);
      }
      return codec.decode(message);
    }
  }

  /** Receives messages. */
  interface MessageHandler {
    void accept(SourceMessage message) throws IOException;
  }

  /** Reads the messages of all remaining rooms. */
  void forEach(MessageHandler handler) throws IOException {
    for (RoomMessages room = nextRoom(); room != null; room = nextRoom()) {
      room.forEach(handler);
    }
  }

  private static final class BufferedSegment implements Segment {

    private final List<Entry> entries;
    private int next;

    BufferedSegment(List<Entry> entries) {
      this.entries = entries;
    }

    @Override
    public int remaining() {
      return entries.size() - next;
    }

    @Override
    public long nextOrder() {
      return entries.get(next).order();
    }

    @Override
    public byte[] next() {
      return entries.get(next++).message();
    }
  }

  @Override
  public void close() throws IOException {
    for (SpoolFile file : files) {
      file.close();
    }
  }
}
