package io.kodama.testing;

import static org.junit.platform.commons.support.AnnotationSupport.findAnnotation;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Implements {@link Requires}. {@code scripts/test} lists the missing programs in a variable. */
final class RequiresCondition implements ExecutionCondition {

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    return evaluate(
        findAnnotation(context.getElement(), Requires.class),
        System.getenv().getOrDefault("MISSING_PROGRAMS", ""));
  }

  static ConditionEvaluationResult evaluate(Optional<Requires> requires, String missingPrograms) {
    List<String> missing =
        requires.stream()
            .flatMap(annotation -> Arrays.stream(annotation.value()))
            .map(Program::toString)
            .filter(Arrays.asList(missingPrograms.split(" "))::contains)
            .toList();
    return missing.isEmpty()
        ? ConditionEvaluationResult.enabled("all required programs are installed")
        : ConditionEvaluationResult.disabled("not installed: " + String.join(", ", missing));
  }
}
