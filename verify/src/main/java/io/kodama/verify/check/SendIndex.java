package io.kodama.verify.check;

import io.kodama.verify.history.Event;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * State shared by several checks: the sender, room and send time of each message, and the owner of
 * each connection. Uses arrays indexed by message number, because a run has millions of messages.
 */
final class SendIndex {

  /** The user and device of a connection. */
  record ConnectionOwner(int user, String device, long line) {}

  private static final byte REPEATED = 1;
  private static final byte REJECTED = 2;

  private final Map<Integer, ConnectionOwner> owners = new HashMap<>();
  private int messageCount;
  private long[] firstAt = new long[1024];
  private long[] lastAt = new long[1024];
  private long[] firstLine = new long[1024];
  private long[] ackLine = new long[1024];
  private long[] ackAt = new long[1024];
  private int[] room = new int[1024];
  private int[] user = new int[1024];
  private int[] sum = new int[1024];
  private int[] conn = new int[1024];
  private int[] ackConn = new int[1024];
  private byte[] flags = new byte[1024];

  void accept(Event event, long line) {
    switch (event) {
      case Event.Connect connect ->
          owners.put(connect.conn(), new ConnectionOwner(connect.user(), connect.device(), line));
      case Event.Send send -> onSend(send, line);
      case Event.Ack ack -> onAck(ack, line);
      case Event.SendRejected rejected -> {
        if (wasSent(rejected.n())) {
          flags[(int) rejected.n()] |= REJECTED;
        }
      }
      default -> {}
    }
  }

  private void onSend(Event.Send send, long line) {
    int n = Math.toIntExact(send.n());
    ensureCapacity(n);
    if (firstLine[n] == 0) {
      messageCount = Math.max(messageCount, n + 1);
      firstAt[n] = send.at();
      firstLine[n] = line;
      room[n] = send.room();
      user[n] = send.user();
      sum[n] = send.sum();
      conn[n] = send.conn();
    } else {
      flags[n] |= REPEATED;
    }
    lastAt[n] = send.at();
  }

  private void onAck(Event.Ack ack, long line) {
    if (wasSent(ack.n()) && ackLine[(int) ack.n()] == 0) {
      ackLine[(int) ack.n()] = line;
      ackAt[(int) ack.n()] = ack.at();
      ackConn[(int) ack.n()] = ack.conn();
    }
  }

  private void ensureCapacity(int n) {
    if (n >= firstAt.length) {
      int size = Math.max(n + 1, 2 * firstAt.length);
      firstAt = Arrays.copyOf(firstAt, size);
      lastAt = Arrays.copyOf(lastAt, size);
      firstLine = Arrays.copyOf(firstLine, size);
      ackLine = Arrays.copyOf(ackLine, size);
      ackAt = Arrays.copyOf(ackAt, size);
      room = Arrays.copyOf(room, size);
      user = Arrays.copyOf(user, size);
      sum = Arrays.copyOf(sum, size);
      conn = Arrays.copyOf(conn, size);
      ackConn = Arrays.copyOf(ackConn, size);
      flags = Arrays.copyOf(flags, size);
    }
  }

  /** Returns an exclusive upper bound of the message numbers. */
  int messageCount() {
    return messageCount;
  }

  boolean wasSent(long n) {
    return n >= 0 && n < messageCount && firstLine[(int) n] != 0;
  }

  boolean wasAcked(long n) {
    return wasSent(n) && ackLine[(int) n] != 0;
  }

  long firstAt(long n) {
    return firstAt[(int) n];
  }

  long lastAt(long n) {
    return lastAt[(int) n];
  }

  /** Returns the log line of the message's first send. */
  long sendLine(long n) {
    return wasSent(n) ? firstLine[(int) n] : 0;
  }

  /** Returns the log line of the message's first ack, or 0 if there is none. */
  long ackLine(long n) {
    return wasSent(n) ? ackLine[(int) n] : 0;
  }

  long ackAt(long n) {
    return ackAt[(int) n];
  }

  int roomOf(long n) {
    return room[(int) n];
  }

  int userOf(long n) {
    return user[(int) n];
  }

  int checksumOf(long n) {
    return sum[(int) n];
  }

  /** Returns the connection that first sent the message, or {@link Event#HTTP}. */
  int connOf(long n) {
    return conn[(int) n];
  }

  /**
   * Returns whether the message was sent once, never rejected, and acked on the connection that
   * sent it.
   */
  boolean wasAckedOnFirstAttempt(long n) {
    return wasAcked(n) && flags[(int) n] == 0 && ackConn[(int) n] == conn[(int) n];
  }

  @Nullable ConnectionOwner owner(int connection) {
    return owners.get(connection);
  }

  int userOfConn(int connection) {
    ConnectionOwner owner = owners.get(connection);
    return owner == null ? -1 : owner.user();
  }
}
