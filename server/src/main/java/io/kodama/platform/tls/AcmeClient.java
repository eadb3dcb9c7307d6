package io.kodama.platform.tls;

import io.kodama.platform.config.AcmeConfig;
import io.kodama.platform.outbound.HttpClients;
import java.io.IOException;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests to the certificate authority: orders (RFC 8555) and renewal information (RFC 9773). */
record AcmeClient(AcmeConfig config, Path accountKeyFile, AcmeChallengeServer challenges) {

  private static final Logger LOG = LoggerFactory.getLogger(AcmeClient.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** A certificate chain and its private key, in PEM. */
  record IssuedCertificate(String certificate, String key) {

    /** Omits the key. */
    @Override
    public String toString() {
      return "Issued";
    }
  }

  /**
   * The period in which the authority wants a certificate renewed.
   *
   * @param retryAfter when to poll again
   */
  record RenewalWindow(Instant start, Instant end, Optional<Instant> retryAfter) {}

  /** Returns empty if the authority does not offer renewal information. */
  Optional<RenewalWindow> renewalWindow(X509Certificate certificate)
      throws AcmeException, IOException {
    Session session = newSession();
    if (session.resourceUrlOptional(Resource.RENEWAL_INFO).isEmpty()) {
      return Optional.empty();
    }
    // The library requires a login, but the request is unauthenticated and uses no account URL.
    RenewalInfo info =
        session
            .login(config.directory().toURL(), AcmeKeys.loadAccountKey(accountKeyFile))
            .bindRenewalInfo(certificate);
    Optional<Instant> retryAfter = info.fetch();
    if (!info.getSuggestedWindowStart().isBefore(info.getSuggestedWindowEnd())) {
      throw new AcmeException("the suggested renewal window is empty");
    }
    return Optional.of(
        new RenewalWindow(
            info.getSuggestedWindowStart(), info.getSuggestedWindowEnd(), retryAfter));
  }

  /**
   * Orders a certificate and blocks until it is issued.
   *
   * @param replaced the certificate being renewed, if the authority has renewal information for it
   */
  IssuedCertificate order(@Nullable X509Certificate replaced)
      throws AcmeException, IOException, InterruptedException {
    AccountBuilder builder =
        new AccountBuilder()
            .agreeToTermsOfService()
            .useKeyPair(AcmeKeys.loadAccountKey(accountKeyFile));
    if (!config.email().isEmpty()) {
      builder.addEmail(config.email());
    }
    try {
      Order order = newOrder(builder.create(newSession()), replaced);
      for (Authorization authorization : order.getAuthorizations()) {
        validate(authorization);
      }
      order.waitUntilReady(TIMEOUT);
      KeyPair key = AcmeKeys.generate();
      order.execute(key);
      if (order.waitForCompletion(TIMEOUT) != Status.VALID) {
        throw new AcmeException("the order failed: " + describe(order.getError()));
      }
      StringWriter certificate = new StringWriter();
      order.getCertificate().writeCertificate(certificate);
      return new IssuedCertificate(certificate.toString(), AcmeKeys.toPem(key));
    } catch (AcmeLazyLoadingException e) {
      if (e.getCause() instanceof AcmeException cause) {
        throw cause; // Its type decides the delay before the next order.
      }
      throw e;
    }
  }

  private Session newSession() {
    return new Session(config.directory()) {
      private final HttpClient http =
          HttpClients.create(
              networkSettings().getTimeout(),
              builder -> builder.followRedirects(HttpClient.Redirect.NORMAL));

      @Override
      public HttpClient getHttpClient() {
        return http;
      }
    };
  }

  private Order newOrder(Account account, @Nullable X509Certificate replaced) throws AcmeException {
    if (replaced != null) {
      try {
        return account.newOrder().domains(config.domain()).replaces(replaced).create();
      } catch (AcmeRateLimitedException e) {
        throw e;
      } catch (AcmeServerException e) {
        LOG.info("The replacement order was rejected; sending a regular one: {}", e.getMessage());
      }
    }
    return account.newOrder().domains(config.domain()).create();
  }

  private void validate(Authorization authorization) throws AcmeException, InterruptedException {
    if (authorization.getStatus() == Status.VALID) {
      return;
    }
    Http01Challenge challenge =
        authorization
            .findChallenge(Http01Challenge.class)
            .orElseThrow(
                () -> new AcmeException("the certificate authority offers no http-01 challenge"));
    challenges.addChallenge(challenge.getToken(), challenge.getAuthorization());
    try {
      challenge.trigger();
      if (awaitResult(challenge) != Status.VALID) {
        throw new AcmeException("validation failed: " + describe(challenge.getError()));
      }
    } finally {
      challenges.removeChallenge(challenge.getToken());
    }
  }

  /** Some authorities leave a failing challenge pending and only attach the error to it. */
  private static Status awaitResult(Http01Challenge challenge)
      throws AcmeException, InterruptedException {
    try {
      return challenge.waitForCompletion(TIMEOUT);
    } catch (AcmeRateLimitedException e) {
      throw e;
    } catch (AcmeException e) {
      if (challenge.getError().isEmpty()) {
        throw e;
      }
      return Status.INVALID;
    }
  }

  private static String describe(Optional<Problem> problem) {
    return problem.map(Problem::toString).orElse("no reason given");
  }
}
