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
 * Looks up the addresses of hosts, and does not wait for a name that no name server answers for, as
 * that of a machine that is gone may be: the system by itself tries for up to half a minute. Any
 * thread.
 *
 * <p>A name is asked for once at a time. Whoever comes while that goes on waits for what is left of
 * the patience, and so not at all when somebody has waited before. Should an answer come after all,
 * Java remembers it for the next who ask.
 */
public final class HostLookup {

  /** The system's way to look a host up. */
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
   * Has Java ask again after a second for a name that was not known, instead of ten: a container
   * that starts again has none for a moment. For the whole process, before it looks for any host.
   */
  public static void forgetUnknownHostsSoon() {
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
  }

  /** Begins to look hosts up, so that {@link #find} waits for all of them together. */
  public void begin(Iterable<String> hosts) {
    hosts.forEach(host -> questions.computeIfAbsent(host, this::ask));
  }

  /**
   * The addresses of a host; blocks for as long as the patience lasts.
   *
   * @throws UnknownHostException when there is no such host, or no answer by then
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

  /** On a thread that may wait in the system, which would hold up others on a virtual one. */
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
