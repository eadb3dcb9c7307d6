package io.kodama.feature.importexport.imports;

import static io.kodama.feature.importexport.imports.JsonRecords.JSON;

import io.kodama.platform.runtime.ScratchFile;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sorts any number of messages by room and order, using an external merge sort. Messages that
 * exceed a small memory buffer are spilled to sorted files, which are merged at the end. Not
 * thread-safe.
 */
final class MessageSpool implements AutoCloseable {

  private static final int MAX_BUFFER_BYTES = 32 << 20;
  private static final Comparator<SpoolEntry> ORDER =
      Comparator.comparingInt(SpoolEntry::room)
          .thenComparingLong(SpoolEntry::order)
          .thenComparingLong(SpoolEntry::details);

  private final Map<String, Integer> rooms = new HashMap<>();
  private final List<FileChannel> files = new ArrayList<>();
  private List<SpoolEntry> entries = new ArrayList<>();
  private int bytes;
  private long count;

  /**
   * @param message must be read once, before the next entry of the same run
   */
  private record SpoolEntry(int room, long order, long details, Supplier<String> message) {

    SourceMessage read() {
      try {
        return JSON.readValue(message.get(), SourceMessage.class);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  void add(SourceMessage message) throws IOException {
    if (message.size() > JsonRecords.MAX_LENGTH) {
      throw new ImportLimitException(
          "Message %s is longer than %,d characters. Remove or shorten it and import again."
              .formatted(message.id(), JsonRecords.MAX_LENGTH));
    }
    String text = JSON.writeValueAsString(message);
    int room = rooms.computeIfAbsent(message.room(), id -> rooms.size());
    entries.add(new SpoolEntry(room, message.order(), count, () -> text));
    count++;
    bytes += 2 * text.length() + 64;
    if (bytes > MAX_BUFFER_BYTES) {
      spill();
    }
  }

  long size() {
    return count;
  }

  private void spill() throws IOException {
    entries.sort(ORDER);
    FileChannel file = ScratchFile.open();
    files.add(file);
    DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file), 1 << 16));
    for (SpoolEntry entry : entries) {
      out.writeInt(entry.room());
      out.writeLong(entry.order());
      out.writeLong(entry.details());
      byte[] message = entry.message().get().getBytes(StandardCharsets.UTF_8);
      out.writeInt(message.length);
      out.write(message);
    }
    out.flush();
    entries = new ArrayList<>();
    bytes = 0;
  }

  /**
   * Returns all messages, sorted and grouped by room. Call once, after all messages have been
   * added.
   */
  Iterator<SourceMessage> sorted() throws IOException {
    entries.sort(ORDER);
    PriorityQueue<Run> runs = new PriorityQueue<>(Comparator.comparing(Run::first, ORDER));
    List<Run> all = new ArrayList<>();
    all.add(new Run(entries.iterator()));
    for (FileChannel file : files) {
      all.add(new Run(new SpillFileIterator(file)));
    }
    all.stream().filter(run -> run.first != null).forEach(runs::add);
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return !runs.isEmpty();
      }

      @Override
      public SourceMessage next() {
        Run run = runs.remove();
        SourceMessage message = run.first().read();
        if (run.advance()) {
          runs.add(run);
        }
        return message;
      }
    };
  }

  /** A sorted run with one entry of lookahead. */
  private static final class Run {

    private final Iterator<SpoolEntry> rest;
    private @Nullable SpoolEntry first;

    Run(Iterator<SpoolEntry> entries) {
      rest = entries;
      advance();
    }

    SpoolEntry first() {
      if (first == null) {
        throw new NoSuchElementException();
      }
      return first;
    }

    boolean advance() {
      first = rest.hasNext() ? rest.next() : null;
      return first != null;
    }
  }

  /**
   * Reads the entries of one spill file. Only their keys are read ahead, however long the messages
   * are.
   */
  private static final class SpillFileIterator implements Iterator<SpoolEntry> {

    private final DataInputStream in;
    private long bytesLeft;

    SpillFileIterator(FileChannel file) throws IOException {
      bytesLeft = file.size();
      in =
          new DataInputStream(
              new BufferedInputStream(Channels.newInputStream(file.position(0)), 1 << 16));
    }

    @Override
    public boolean hasNext() {
      return bytesLeft > 0;
    }

    @Override
    public SpoolEntry next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      try {
        return new SpoolEntry(in.readInt(), in.readLong(), in.readLong(), this::message);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    private String message() {
      try {
        byte[] message = in.readNBytes(in.readInt());
        bytesLeft -= 2 * Integer.BYTES + 2 * Long.BYTES + message.length;
        if (bytesLeft == 0) {
          in.close();
        }
        return new String(message, StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (FileChannel file : files) {
      file.close();
    }
  }
}
