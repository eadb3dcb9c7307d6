package io.kodama.feature.slack.views;

import io.kodama.feature.slack.api.SlackException;
import io.kodama.model.UserId;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Finds the view that a Web API call refers to.
 *
 * <p>Apps acknowledge a submission with a loading view and replace it at once. The call and the
 * acknowledgment use different connections, and possibly different nodes, so the call can arrive
 * first. It therefore waits until the acknowledgment has been applied.
 *
 * @param maxWait limits the wait, because a bot may acknowledge only after its call returns
 */
record ViewLookup(ViewStore store, Duration maxWait) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  BotView requireById(UserId bot, long id) {
    return require(() -> store.find(id).filter(view -> view.bot().equals(bot)), () -> false);
  }

  /** Also waits for an unknown ID, which a pending acknowledgment may assign. */
  BotView requireByExternalId(UserId bot, String externalId) {
    return require(() -> store.findByExternalId(bot, externalId), () -> store.hasSubmission(bot));
  }

  private BotView require(Supplier<Optional<BotView>> find, BooleanSupplier mayAppear) {
    long deadline = System.nanoTime() + maxWait.toNanos();
    while (true) {
      // Read first, because a submission adds its view before it ends.
      boolean isExpected = mayAppear.getAsBoolean();
      Optional<BotView> view = find.get();
      if (!view.map(BotView::submitting).orElse(isExpected) || System.nanoTime() - deadline >= 0) {
        return view.orElseThrow(ViewStore::notFound);
      }
      try {
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new SlackException("service_unavailable", "The server is shutting down.");
      }
    }
  }
}
