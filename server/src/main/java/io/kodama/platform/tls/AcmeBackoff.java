package io.kodama.platform.tls;

import io.kodama.platform.config.AcmeConfig;
import io.kodama.platform.runtime.StartupException;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Properties;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records failed certificate orders in a file, so that a restart loop does not use up the
 * certificate authority's rate limits. Deleting the file or changing the ACME settings allows the
 * next order at once. Not thread-safe.
 */
final class AcmeBackoff {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeBackoff.class);

  /** Gives four orders in the first hour. Let's Encrypt allows five failed validations. */
  private static final Duration FIRST_DELAY = Duration.ofMinutes(5);

  private static final int MAX_DOUBLINGS = 6;

  /** The delay after an order that was interrupted or did not reach the authority. */
  private static final Duration SHORT_DELAY = Duration.ofMinutes(1);

  /**
   * The recorded backoff.
   *
   * @param failures consecutive orders that reached the authority and failed
   * @param cause the latest failure other than a rate limit or a network error; may be empty
   * @param lastError the latest failure of any kind
   * @param rateLimited whether the authority itself demanded the delay
   */
  record State(
      int failures, Instant retryAt, String cause, String lastError, boolean rateLimited) {}

  private static final State NONE = new State(0, Instant.MIN, "", "", false);

  private final Path file;
  private final AcmeConfig config;
  private final String settings;

  AcmeBackoff(Path file, AcmeConfig config) {
    this.file = file;
    this.config = config;
    this.settings =
        "%s %s %d %s".formatted(config.directory(), config.domain(), config.port(), config.email());
  }

  /** Returns the recorded failure if it still forbids an order. */
  Optional<State> active(Instant now) {
    return Optional.of(read()).filter(state -> now.isBefore(state.retryAt()));
  }

  /**
   * Records an order before it is sent, in case the process dies.
   *
   * @throws IOException if the directory is not writable, so a certificate could not be stored
   */
  void recordStart(Instant now) throws IOException {
    State before = read();
    write(
        new State(
            before.failures(),
            now.plus(SHORT_DELAY),
            before.cause(),
            "the order was interrupted",
            false));
  }

  void recordSuccess() throws IOException {
    Files.deleteIfExists(file);
  }

  State recordFailure(Exception failure, Instant now) throws IOException {
    State before = read();
    int failures = before.failures() + 1;
    Instant retryAt =
        now.plus(FIRST_DELAY.multipliedBy(1L << Math.min(before.failures(), MAX_DOUBLINGS)));
    // The library wraps network errors in a generic message; other messages are the specific ones.
    String error =
        failure instanceof AcmeNetworkException || failure.getMessage() == null
            ? StartupException.rootMessage(failure)
            : failure.getMessage().replaceAll("\\s+", " ");
    State after =
        switch (failure) {
          case AcmeNetworkException _ ->
              new State(
                  before.failures(),
                  now.plus(SHORT_DELAY),
                  before.cause(),
                  "network error: " + error,
                  false);
          case AcmeRateLimitedException limit ->
              new State(
                  failures,
                  limit.getRetryAfter().filter(retryAt::isBefore).orElse(retryAt),
                  before.cause(),
                  error,
                  true);
          default -> new State(failures, retryAt, error, error, false);
        };
    write(after);
    return after;
  }

  /** Returns one line for the operator: what failed, why, and what to do. */
  String explain(State state) {
    StringBuilder text =
        new StringBuilder(
            "Cannot obtain a certificate for %s from %s (%s)."
                .formatted(config.domain(), config.directory().getHost(), state.lastError()));
    if (!state.cause().isEmpty() && !state.cause().equals(state.lastError())) {
      text.append(" The original failure was: ").append(state.cause()).append('.');
    }
    text.append(
        " Port 80 of %s must be forwarded to port %d of this server. No new order is sent before %s"
            .formatted(
                config.domain(), config.port(), state.retryAt().truncatedTo(ChronoUnit.SECONDS)));
    return text.append(
            state.rateLimited()
                ? " because of the certificate authority's rate limit (recorded in %s)"
                    .formatted(file)
                : "; to retry sooner after fixing the cause, delete " + file)
        .toString();
  }

  private State read() {
    Properties stored = new Properties();
    try (Reader in = Files.newBufferedReader(file)) {
      stored.load(in);
      if (!settings.equals(stored.getProperty("settings"))) {
        return NONE;
      }
      return new State(
          Math.clamp(Long.parseLong(stored.getProperty("failures", "")), 0, 1_000_000),
          Instant.parse(stored.getProperty("retry-at", "")),
          stored.getProperty("cause", ""),
          stored.getProperty("last-error", ""),
          Boolean.parseBoolean(stored.getProperty("rate-limited")));
    } catch (NoSuchFileException e) {
      return NONE;
    } catch (IOException | IllegalArgumentException | DateTimeParseException e) {
      LOG.warn("Ignoring {}, which cannot be read: {}", file, e.toString());
      return NONE;
    }
  }

  private void write(State state) throws IOException {
    Properties stored = new Properties();
    stored.setProperty("settings", settings);
    stored.setProperty("failures", String.valueOf(state.failures()));
    stored.setProperty("retry-at", state.retryAt().toString());
    stored.setProperty("cause", state.cause());
    stored.setProperty("last-error", state.lastError());
    stored.setProperty("rate-limited", String.valueOf(state.rateLimited()));
    StringWriter text = new StringWriter();
    stored.store(text, "The last certificate order failed. Delete this file to retry at once.");
    AcmeFiles.write(file, text.toString());
  }
}
