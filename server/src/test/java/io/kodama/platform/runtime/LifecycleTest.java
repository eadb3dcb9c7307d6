package io.kodama.platform.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LifecycleTest {

  private final List<String> stopped = new ArrayList<>();
  private final Lifecycle lifecycle = new Lifecycle();

  @Test
  void shouldStopInReverseOrder() {
    lifecycle.onStop("first", () -> stopped.add("first"));
    lifecycle.onStop("second", () -> stopped.add("second"));

    lifecycle.close();

    assertThat(stopped).containsExactly("second", "first");
  }

  @Test
  void shouldStopRemainingComponentsWhenOneFails() {
    lifecycle.onStop("first", () -> stopped.add("first"));
    lifecycle.onStop(
        "second",
        () -> {
          throw new IllegalStateException("on purpose");
        });
    lifecycle.onStop("third", () -> stopped.add("third"));

    lifecycle.close();

    assertThat(stopped).containsExactly("third", "first");
  }

  @Test
  void shouldStopEachOnce() {
    lifecycle.onStop("only", () -> stopped.add("only"));

    lifecycle.close();
    lifecycle.close();

    assertThat(stopped).containsExactly("only");
  }
}
