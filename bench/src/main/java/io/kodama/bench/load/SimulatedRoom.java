package io.kodama.bench.load;

import io.kodama.bench.wire.SendTemplate;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A room of the run. Records the message that was first received at each {@code seq}; all other
 * members must receive the same. Thread-safe.
 */
public final class SimulatedRoom {

  private final int number;
  private final String id;
  private final byte[] idBytes;
  private final SendTemplate template;
  private final int members;
  private final AtomicInteger sent = new AtomicInteger();
  private int[] bySeq = new int[16];
  private int lastSeq;

  SimulatedRoom(int number, String id, SendTemplate template, int members) {
    this.number = number;
    this.id = id;
    this.idBytes = id.getBytes(StandardCharsets.UTF_8);
    this.template = template;
    this.members = members;
  }

  public int number() {
    return number;
  }

  public String id() {
    return id;
  }

  public int members() {
    return members;
  }

  SendTemplate template() {
    return template;
  }

  void countSent() {
    sent.incrementAndGet();
  }

  /** Returns the number of messages sent to this room, excluding retries. */
  int sent() {
    return sent.get();
  }

  boolean matchesId(byte[] text, int from, int to) {
    return Arrays.equals(text, from, to, idBytes, 0, idBytes.length);
  }

  /**
   * Records a message at a {@code seq}. Returns false if a different message was received there.
   */
  synchronized boolean recordMessage(long seq, int message) {
    int at = Math.toIntExact(seq);
    if (at >= bySeq.length) {
      bySeq = Arrays.copyOf(bySeq, Math.max(at + 1, bySeq.length * 2));
    }
    lastSeq = Math.max(lastSeq, at);
    if (bySeq[at] == 0) {
      bySeq[at] = message + 1;
      return true;
    }
    return bySeq[at] == message + 1;
  }

  /**
   * Returns the message number at each {@code seq}, starting at 1, or -1 where none was received.
   */
  synchronized int[] receivedOrder() {
    int[] order = new int[lastSeq];
    for (int i = 0; i < lastSeq; i++) {
      order[i] = bySeq[i + 1] - 1;
    }
    return order;
  }
}
