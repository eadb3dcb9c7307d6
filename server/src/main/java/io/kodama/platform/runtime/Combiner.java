package io.kodama.platform.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Has the questions of many threads answered together: whoever's turn it is asks for all who wait.
 * So what costs the same for one question and for many is shared the more the busier it gets, and
 * nobody waits when it is quiet. Thread-safe; each thread has one question here at a time, so the
 * line is as long as there are threads.
 */
public final class Combiner<Q, A> {

  /** Answers some questions, each in its place. */
  public interface Answering<Q, A> {
    List<A> answer(List<Q> questions);
  }

  private static final class Part<Q, A> {

    private final Q question;

    /** Under the lock, as is what follows. */
    private boolean decided;

    private @Nullable A answer;
    private @Nullable RuntimeException failure;

    Part(Q question) {
      this.question = question;
    }
  }

  private final int most;
  private final ToIntFunction<Q> weight;
  private final Answering<Q, A> answering;
  private final ReentrantLock turn = new ReentrantLock();
  private final Queue<Part<Q, A>> waiting = new ConcurrentLinkedQueue<>();

  /**
   * @param most how much is answered together, by weight; a heavier question is answered alone
   * @param answering called by one thread at a time
   */
  public Combiner(int most, ToIntFunction<Q> weight, Answering<Q, A> answering) {
    this.most = most;
    this.weight = weight;
    this.answering = answering;
  }

  /**
   * Blocks until the question is answered. What the answering throws, everybody hears whose
   * question was among those it was asked.
   *
   * @throws InterruptedException while it waits for its turn; it may still be answered
   */
  public A ask(Q question) throws InterruptedException {
    Part<Q, A> part = new Part<>(question);
    waiting.add(part);
    turn.lockInterruptibly();
    try {
      while (!part.decided) {
        decide(gather());
      }
      if (part.failure != null) {
        throw part.failure;
      }
      return Objects.requireNonNull(part.answer, "the answering ended with an error");
    } finally {
      turn.unlock();
    }
  }

  /** Whether questions are being answered. */
  public boolean isBusy() {
    return turn.isLocked();
  }

  /** How many questions wait for the next answer. */
  public int waiting() {
    return waiting.size();
  }

  /** The first that waits, and all behind it that have room. */
  private List<Part<Q, A>> gather() {
    List<Part<Q, A>> parts = new ArrayList<>();
    int sum = 0;
    Part<Q, A> next = waiting.peek();
    while (next != null && (parts.isEmpty() || sum + weight.applyAsInt(next.question) <= most)) {
      parts.add(waiting.remove());
      sum += weight.applyAsInt(next.question);
      next = waiting.peek();
    }
    return parts;
  }

  private void decide(List<Part<Q, A>> parts) {
    parts.forEach(part -> part.decided = true);
    try {
      List<A> answers = answering.answer(parts.stream().map(part -> part.question).toList());
      for (int i = 0; i < parts.size(); i++) {
        parts.get(i).answer = answers.get(i);
      }
    } catch (RuntimeException e) {
      parts.forEach(part -> part.failure = e);
    }
  }
}
