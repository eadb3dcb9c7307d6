package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CombinerTest {

  private final CountDownLatch gate = new CountDownLatch(1);
  private final List<List<Integer>> asked = new CopyOnWriteArrayList<>();
  private final Combiner<Integer, String> combiner = new Combiner<>(3, _ -> 1, this::answer);

  private List<String> answer(List<Integer> questions) {
    asked.add(questions);
    try {
      assertThat(gate.await(60, TimeUnit.SECONDS)).isTrue();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    if (questions.contains(-1)) {
      throw new IllegalArgumentException("as asked");
    }
    return questions.stream().map(question -> "answer to " + question).toList();
  }

  private CompletableFuture<String> ask(int question) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                answer.complete(combiner.ask(question));
              } catch (InterruptedException | RuntimeException e) {
                answer.completeExceptionally(e);
              }
            });
    return answer;
  }

  /** Submits the requests in order while a first request is being processed. */
  private List<CompletableFuture<String>> gathered(int... questions) {
    List<CompletableFuture<String>> answers = new ArrayList<>();
    answers.add(ask(0));
    await().until(() -> asked.size() == 1);
    for (int question : questions) {
      answers.add(ask(question));
      await().until(() -> combiner.waiting() == answers.size() - 1);
    }
    gate.countDown();
    return answers;
  }

  @Test
  void shouldAnswerTogetherWhatGatheredAndEachItsOwn() {
    List<CompletableFuture<String>> answers = gathered(1, 2, 3, 4);

    for (int i = 0; i < answers.size(); i++) {
      assertThat(answers.get(i).orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("answer to " + i);
    }
    assertThat(asked).containsExactly(List.of(0), List.of(1, 2, 3), List.of(4));
  }

  @Test
  void shouldTellOfAFailureOnlyThoseConcerned() {
    List<CompletableFuture<String>> answers = gathered(1, -1, 3, 4);

    for (int i : List.of(1, 2, 3)) {
      assertThatThrownBy(() -> answers.get(i).orTimeout(60, TimeUnit.SECONDS).join())
          .isInstanceOf(CompletionException.class)
          .hasCauseInstanceOf(IllegalArgumentException.class);
    }
    assertThat(answers.get(4).orTimeout(60, TimeUnit.SECONDS).join()).isEqualTo("answer to 4");
  }
}
