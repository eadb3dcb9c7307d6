package io.kodama.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequiresConditionTest {

  @Requires({Program.REDIS, Program.RABBITMQ})
  private static final class Example {}

  private final Optional<Requires> requires =
      Optional.of(Example.class.getAnnotation(Requires.class));

  @Test
  void shouldSkipAndNameTheMissingProgram() {
    var result = RequiresCondition.evaluate(requires, "chromium rabbitmq");

    assertThat(result.isDisabled()).isTrue();
    assertThat(result.getReason()).contains("not installed: rabbitmq");
  }

  @Test
  void shouldRunIfOnlyOtherProgramsAreMissing() {
    assertThat(RequiresCondition.evaluate(requires, "chromium nginx").isDisabled()).isFalse();
    assertThat(RequiresCondition.evaluate(requires, "").isDisabled()).isFalse();
  }
}
