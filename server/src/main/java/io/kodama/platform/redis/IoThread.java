package io.kodama.platform.redis;

import io.netty.channel.Channel;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Runs tasks on a client's only I/O thread. Drops them once the client is closed. */
final class IoThread implements Executor {

  private volatile @Nullable Executor eventLoop;

  void onConnection(Channel channel) {
    eventLoop = channel.eventLoop();
  }

  @Override
  public void execute(Runnable task) {
    try {
      Objects.requireNonNull(eventLoop, "the client has not connected yet").execute(task);
    } catch (RejectedExecutionException _) {
      // No connection is left that the task could use.
    }
  }
}
