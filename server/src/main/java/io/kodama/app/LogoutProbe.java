package io.kodama.app;

import io.kodama.feature.health.Finding;
import io.kodama.feature.health.HealthProbe;
import io.kodama.feature.health.HealthProblem;
import io.kodama.feature.health.Symptom;
import io.kodama.feature.signin.LogoutResults;
import io.kodama.feature.signin.LogoutResults.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Fails after a provider's logout token was rejected, until one is accepted or for a day. */
record LogoutProbe(Supplier<List<String>> providerIds, LogoutResults results)
    implements HealthProbe {

  private static final Duration REPORTED_FOR = Duration.ofDays(1);

  @Override
  public Optional<Symptom> run(Instant now, Optional<Finding> previous) {
    for (String provider : providerIds.get()) {
      Optional<String> rejection =
          results
              .find(provider)
              .or(() -> beforeRestart(provider, previous))
              .filter(result -> now.isBefore(result.at().plus(REPORTED_FOR)))
              .map(Result::rejection);
      if (rejection.isPresent()) {
        return Optional.of(new Symptom(HealthProblem.LOGOUT_REJECTED, provider, rejection.get()));
      }
    }
    return Optional.empty();
  }

  private static Optional<Result> beforeRestart(String provider, Optional<Finding> previous) {
    return previous
        .filter(found -> found.symptom().detail().equals(provider))
        .map(found -> new Result(found.since(), found.symptom().cause()));
  }
}
