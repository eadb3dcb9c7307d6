package io.kodama.platform.redis;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.config.ServiceCredentials;
import io.lettuce.core.CredentialsProvider;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.resource.ClientResources;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The current address and credentials of Redis. They are read again for each connection, including
 * Lettuce's automatic reconnects. Thread-safe.
 */
final class RedisEndpoint {

  private static final Logger LOG = LoggerFactory.getLogger(RedisEndpoint.class);

  private final Supplier<String> url;
  private final Supplier<ServiceCredentials> sentinels;
  private final Duration timeout;
  private volatile RedisURI current;
  private boolean isRejectionLogged;

  /**
   * @throws ConfigException if the URL is invalid
   */
  RedisEndpoint(Supplier<String> url, Supplier<ServiceCredentials> sentinels, Duration timeout) {
    this.url = url;
    this.sentinels = sentinels;
    this.timeout = timeout;
    this.current = read();
  }

  private RedisURI read() {
    RedisURI uri;
    try {
      uri = RedisURI.create(url.get());
    } catch (IllegalArgumentException | IllegalStateException _) { // may contain the password
      throw new ConfigException(
          "redis.url: the URL is invalid. Use redis://HOST:PORT, or redis-sentinel://HOST:PORT,HOST:PORT#NAME",
          null);
    }
    uri.setTimeout(timeout);
    ServiceCredentials credentials = sentinels.get();
    for (RedisURI sentinel : uri.getSentinels()) {
      sentinel.setTimeout(timeout);
      if (!credentials.password().isEmpty()) {
        sentinel.setAuthentication(credentials.user(), credentials.password().toCharArray());
      }
    }
    return uri;
  }

  boolean hasSentinels() {
    return !current.getSentinels().isEmpty();
  }

  boolean usesTls() {
    return current.isSsl();
  }

  /** Returns a text that changes when the URL names another primary. */
  String address() {
    RedisURI uri = current;
    return uri.getHost() + ":" + uri.getPort() + "#" + uri.getSentinelMasterId();
  }

  /** Reads the secret files on a virtual thread, because the I/O thread must not block. */
  CompletableFuture<RedisURI> reload() {
    return CompletableFuture.supplyAsync(this::update, Thread::startVirtualThread);
  }

  private synchronized RedisURI update() {
    try {
      RedisURI next = read();
      if (next.isSsl() != current.isSsl() || next.getDatabase() != current.getDatabase()) {
        throw new ConfigException(
            "redis.url: restart the server to change TLS or the database number", null);
      }
      current = next;
      isRejectionLogged = false;
    } catch (ConfigException e) {
      if (!isRejectionLogged) {
        LOG.warn("Keeping the previous Redis URL. {}", e.getMessage());
      }
      isRejectionLogged = true;
    }
    return current;
  }

  RedisClient createClient(ClientResources resources) {
    RedisURI initial = read();
    // Lettuce requests the address before the credentials, so both are from the same reload.
    CredentialsProvider latest =
        () -> current.getCredentialsProviderAsync().resolveCredentialsAsync();
    initial.setCredentialsProvider(latest);
    return new RedisClient(resources, initial) {
      @Override
      // Lettuce 7 has no successor to this method. Any other instance is the URI of a Sentinel.
      @SuppressWarnings({"deprecation", "ReferenceEquality"})
      protected Mono<SocketAddress> getSocketAddress(RedisURI uri) {
        return uri == initial
            ? Mono.fromCompletionStage(RedisEndpoint.this::reload).flatMap(super::getSocketAddress)
            : super.getSocketAddress(uri);
      }
    };
  }
}
