package io.kodama.core.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.ssl.SslEngineFactory;
import io.kodama.core.store.CassandraConfig;
import io.kodama.core.store.RemoteMessageStoreProvider;
import io.kodama.platform.db.StoreUnavailableException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Connects to the configured Cassandra nodes. */
public final class CassandraService implements RemoteMessageStoreProvider {

  /** Timeout of one attempt, which bounds the delay caused by an unresponsive node. */
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);

  /** Delay before a speculative execution on another node. The first response is used. */
  private static final Duration SPECULATIVE_DELAY = Duration.ofMillis(750);

  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);
  private static final Duration MAX_RECONNECT_DELAY = Duration.ofSeconds(2);

  private static final int PAGE_SIZE = 1_000;

  private final ContactPoints.Resolver resolver;

  public CassandraService() {
    this(InetAddress::getAllByName);
  }

  CassandraService(ContactPoints.Resolver resolver) {
    this.resolver = resolver;
  }

  @Override
  public ConnectedStore connect(CassandraConfig config) {
    Optional<SslEngineFactory> tls = CassandraTls.engineFactory(config);
    CqlSession session = null;
    try {
      session = open(config, tls);
      CqlTemplates cql = new CqlTemplates(config.keyspace());
      CassandraSchema.ensureExists(session, cql, config);
      return new CassandraRemoteMessageStore(
          new CassandraSessionManager(session, () -> open(config, tls), cql), config.timeout());
    } catch (RuntimeException e) {
      if (session != null) {
        session.close();
      }
      throw e instanceof StoreUnavailableException known ? known : QueryExecutor.unavailable(e);
    }
  }

  private CqlSession open(CassandraConfig config, Optional<SslEngineFactory> tls) {
    ClassLoader loader = CassandraService.class.getClassLoader();
    CqlSessionBuilder builder =
        CqlSession.builder()
            .addContactPoints(ContactPoints.resolve(config.nodes(), resolver))
            .withClassLoader(loader)
            .withConfigLoader(options(config, loader));
    if (!config.password().isEmpty()) {
      builder.withAuthCredentials(config.user(), config.password());
    }
    tls.ifPresent(builder::withSslEngineFactory);
    return builder.build();
  }

  private static DriverConfigLoader options(CassandraConfig config, ClassLoader loader) {
    ProgrammaticDriverConfigLoaderBuilder options =
        DriverConfigLoader.programmaticBuilder(loader)
            .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
            .withBoolean(DefaultDriverOption.REQUEST_DEFAULT_IDEMPOTENCE, true)
            .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, ATTEMPT_TIMEOUT)
            .withInt(DefaultDriverOption.REQUEST_PAGE_SIZE, PAGE_SIZE)
            .withString(
                DefaultDriverOption.SPECULATIVE_EXECUTION_POLICY_CLASS,
                "ConstantSpeculativeExecutionPolicy")
            .withInt(DefaultDriverOption.SPECULATIVE_EXECUTION_MAX, 2)
            .withDuration(DefaultDriverOption.SPECULATIVE_EXECUTION_DELAY, SPECULATIVE_DELAY)
            .withStringList(
                DefaultDriverOption.METADATA_SCHEMA_REFRESHED_KEYSPACES, List.of(config.keyspace()))
            .withDuration(
                DefaultDriverOption.METADATA_SCHEMA_REQUEST_TIMEOUT, CassandraSchema.SCHEMA_TIMEOUT)
            .withDuration(DefaultDriverOption.HEARTBEAT_INTERVAL, HEARTBEAT_INTERVAL)
            .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, ATTEMPT_TIMEOUT)
            .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(250))
            .withDuration(DefaultDriverOption.RECONNECTION_MAX_DELAY, MAX_RECONNECT_DELAY)
            // Callers report the outage. The driver would log it every second.
            .withBoolean(DefaultDriverOption.CONNECTION_WARN_INIT_ERROR, false)
            // No requests follow close(), so the driver's threads need no quiet period.
            .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 0)
            .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 0);
    return (config.datacenter().isPresent()
            ? options.withString(
                DefaultDriverOption.LOAD_BALANCING_LOCAL_DATACENTER, config.datacenter().get())
            : options.withString(
                DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS, "DcInferringLoadBalancingPolicy"))
        .build();
  }
}
