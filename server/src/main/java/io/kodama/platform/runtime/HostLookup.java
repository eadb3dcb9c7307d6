package io.kodama.platform.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Resolves host names with a timeout. The name of a machine that is gone may never be answered, and
 * the system resolver would wait up to 30 seconds. Thread-safe.
 *
 * <p>Only one lookup per name runs at a time. Callers that join it wait only for the rest of its
 * timeout, and not at all once that has elapsed. If a response arrives later, Java caches it for
 * the next caller.
 */
public final class HostLookup {

  /** The system resolver. */
  @FunctionalInterface
  public interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private record Question(CompletableFuture<InetAddress[]> answer, long askedNanos) {}

  private final Resolver resolver;
  private final Duration patience;
  private final Map<String, Question> questions = new ConcurrentHashMap<>();

  public HostLookup() {
    this(InetAddress::getAllByName, Duration.ofSeconds(1));
  }

  public HostLookup(Resolver resolver, Duration patience) {
    this.resolver = resolver;
    this.patience = patience;
  }

  /**
   * Lowers Java's negative DNS cache TTL from ten seconds to one, because a restarting container is
   * briefly unresolvable. Applies to the whole process and must be called before the first lookup.
   */
  public static void forgetUnknownHostsSoon() {
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
  }

  /**
   * Starts lookups in parallel, so that later calls of {@link #find} wait for them concurrently.
   */
  public void begin(Iterable<String> hosts) {
    hosts.forEach(host -> questions.computeIfAbsent(host, this::ask));
  }

  /**
   * Returns the addresses of a host. Blocks up to the timeout.
   *
   * @throws UnknownHostException if the host does not exist or the lookup timed out
   */
  public InetAddress[] find(String host) throws UnknownHostException {
    Question question = questions.computeIfAbsent(host, this::ask);
    long left = patience.toNanos() - (System.nanoTime() - question.askedNanos());
    try {
      return question.answer().get(Math.max(left, 0), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new UnknownHostException(host + ": no name server answers for it");
    } catch (ExecutionException e) {
      throw unknown(host, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unknown(host, e);
    }
  }

  private static UnknownHostException unknown(String host, Throwable cause) {
    UnknownHostException failure = new UnknownHostException(host);
    failure.initCause(cause);
    return failure;
  }

  /** Uses a platform thread, because the native call would pin the carrier of a virtual thread. */
  private Question ask(String host) {
    CompletableFuture<InetAddress[]> answer = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("lookup-" + host)
        .start(
            () -> {
              try {
                answer.complete(resolver.resolve(host));
              } catch (UnknownHostException | RuntimeException e) {
                answer.completeExceptionally(e);
              } finally {
                questions.remove(host);
              }
            });
    return new Question(answer, System.nanoTime());
  }
}
