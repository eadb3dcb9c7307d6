package io.kodama.feature.models;

import io.kodama.core.rest.ApiException;
import io.kodama.model.UserId;
import io.kodama.platform.http.ErrorReason;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/**
 * Runs model calls on a few virtual threads. Users take turns, so one user's backlog delays another
 * user by at most one call. Thread-safe.
 */
final class ModelQueue implements AutoCloseable {
  static final int MAX_RUNNING = 4;
  static final int MAX_WAITING = 512;
  static final int MAX_WAITING_PER_USER = 64;

  /** Leaves a thread for other users, because one task can take minutes. */
  static final int MAX_RUNNING_PER_USER = MAX_RUNNING - 1;

  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  /** Queued work. The queue calls either {@link #run} or {@link #drop}, once. */
  interface Task {
    void run();

    /** Returns whether no client waits for the result any more. Must not block. */
    boolean isAbandoned();

    /** Must not block. */
    void drop();
  }

  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("model-", 0).factory());

  /** The tasks of each user who has any, in the order of the users' turns. */
  private final Map<UserId, Deque<Task>> waiting = new LinkedHashMap<>();

  /** The user of each running task. */
  private final List<UserId> running = new ArrayList<>();

  /** Throws 429 if the user's share of the queue is full, and 503 if the whole queue is. */
  synchronized void requireSpace(UserId user) {
    dropIf(Task::isAbandoned);
    Deque<Task> own = waiting.get(user);
    if (own != null && own.size() >= MAX_WAITING_PER_USER) {
      throw ApiException.rateLimited(
              "You have too many requests waiting for the model. Try again later.", RETRY_AFTER)
          .withReason(ErrorReason.MODEL_BUSY);
    }
    // Users with a backlog leave half of the queue to the others.
    if (threads.isShutdown() || waiting() >= (own == null ? MAX_WAITING : MAX_WAITING / 2)) {
      throw busy();
    }
  }

  static ApiException busy() {
    return ApiException.busy("The model is busy. Try again later.", RETRY_AFTER)
        .withReason(ErrorReason.MODEL_BUSY);
  }

  /** Queues a task, or throws like {@link #requireSpace}. */
  synchronized void add(UserId user, Task task) {
    requireSpace(user);
    waiting.computeIfAbsent(user, _ -> new ArrayDeque<>()).add(task);
    startNext();
  }

  synchronized int waiting() {
    return waiting.values().stream().mapToInt(Deque::size).sum();
  }

  private void startNext() {
    if (running.size() < MAX_RUNNING) {
      waiting.keySet().stream()
          .filter(user -> Collections.frequency(running, user) < MAX_RUNNING_PER_USER)
          .min(Comparator.comparingInt(user -> Collections.frequency(running, user)))
          .ifPresent(this::start);
    }
  }

  private void start(UserId user) {
    Deque<Task> tasks = Objects.requireNonNull(waiting.remove(user));
    Task task = tasks.remove();
    if (!tasks.isEmpty()) {
      waiting.put(user, tasks);
    }
    running.add(user);
    threads.execute(
        () -> {
          try {
            task.run();
          } finally {
            finish(user);
          }
        });
  }

  private synchronized void finish(UserId user) {
    running.remove(user);
    dropIf(Task::isAbandoned);
    startNext();
  }

  private void dropIf(Predicate<Task> condition) {
    List<Task> dropped = new ArrayList<>();
    waiting.values().forEach(tasks -> tasks.removeIf(t -> condition.test(t) && dropped.add(t)));
    waiting.values().removeIf(Deque::isEmpty);
    dropped.forEach(Task::drop);
  }

  /** Drops the waiting tasks, and interrupts the running ones. */
  @Override
  public synchronized void close() {
    dropIf(_ -> true);
    threads.shutdownNow();
  }
}
