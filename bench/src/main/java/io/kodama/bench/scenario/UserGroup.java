package io.kodama.bench.scenario;

import io.kodama.bench.load.Reconciliation;
import java.util.List;
import java.util.function.IntConsumer;
import org.HdrHistogram.Histogram;

/**
 * A group of idle users, connected from this process or from one or more child processes.
 *
 * <p>A room never spans processes, so its sender and recipients share a clock. All methods block
 * and are called from one thread.
 */
interface UserGroup extends AutoCloseable {

  /** Creates the users and rooms without connecting. */
  void populate();

  /**
   * Connects all users as fast as the server accepts them.
   *
   * @param connected called periodically, from any thread, with the number of finished attempts
   * @return the number of users that did not receive {@code welcome}
   */
  int connect(IntConsumer connected);

  /** Returns the number of users currently online. */
  int onlineCount();

  /** Sends one message to every room and waits until all members have received it. */
  BroadcastResult broadcast();

  /** Reconciles all sent messages. */
  Reconciliation reconcile();

  /** Returns the IDs of the child processes that hold connections. */
  List<Long> pids();

  /** Disconnects all users. */
  @Override
  void close();

  /**
   * The result of a broadcast.
   *
   * @param settled whether all members received their message
   * @param deliveries the latencies from the scheduled time to delivery, in microseconds
   */
  record BroadcastResult(boolean settled, Histogram deliveries) {}
}
