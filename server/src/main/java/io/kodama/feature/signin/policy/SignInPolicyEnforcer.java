package io.kodama.feature.signin.policy;

import io.kodama.platform.jobs.Job;
import io.kodama.platform.runtime.ChangeSignal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Revokes the sessions and derived tokens that violate the sign-in policy. Requests, signed links
 * and open WebSockets then fail as after any revocation, on all nodes, so they need no check of
 * their own. Not thread-safe.
 */
public final class SignInPolicyEnforcer {

  public static final Job JOB =
      Job.of("sign-in-policy", Duration.ofSeconds(2), Job.Option.THROTTLED);

  /** A second pass finds the rows that were locked or not yet committed during the first. */
  private static final Duration SECOND_PASS = Duration.ofSeconds(3);

  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final SignInPolicyStore store;
  private final Supplier<SignInPolicy> policies;
  private final ChangeSignal credentialChanges;
  private final InstantSource clock;
  private ChangeSignal.Change nextChange;
  private @Nullable SignInPolicy enforced;
  private Instant due = Instant.MIN;

  public SignInPolicyEnforcer(
      SignInPolicyStore store,
      Supplier<SignInPolicy> policies,
      ChangeSignal credentialChanges,
      InstantSource clock) {
    this.store = store;
    this.policies = policies;
    this.credentialChanges = credentialChanges;
    this.clock = clock;
    this.nextChange = credentialChanges.next();
  }

  /**
   * Queries the database only after a change of the policy or of an account, when a session
   * expires, and once a minute.
   */
  public void runOnce() {
    SignInPolicy policy = policies.get();
    Instant now = clock.instant();
    boolean changed = !policy.equals(enforced) || nextChange.hasOccurred();
    if (policy.restrictsSessions() && (changed || !now.isBefore(due))) {
      ChangeSignal.Change next = credentialChanges.next();
      boolean more = true;
      while (more) {
        more = store.revokeViolations(policies.get(), clock.instant());
      }
      Instant latest = now.plus(changed ? SECOND_PASS : IDLE_INTERVAL);
      due =
          policy
              .maxSessionAge()
              .flatMap(age -> store.findOldestSignIn().map(oldest -> oldest.plus(age)))
              .filter(latest::isAfter)
              .orElse(latest);
      nextChange = next;
    }
    enforced = policy;
  }
}
