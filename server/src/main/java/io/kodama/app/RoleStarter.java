package io.kodama.app;

import io.kodama.core.auth.AccessTokens;
import io.kodama.core.balance.ConnectionRebalancer;
import io.kodama.core.balance.RebalanceSettings;
import io.kodama.core.call.CallDirectory;
import io.kodama.core.gateway.Gateway;
import io.kodama.core.live.LiveSettings;
import io.kodama.core.worker.Worker;
import io.kodama.core.worker.WorkerSettings;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.operations.SystemSampler;
import io.kodama.platform.runtime.Lifecycle;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts the gateway and the worker. Called by the thread that starts the server. */
record RoleStarter(
    Config config,
    ServerPorts ports,
    AccessTokens tokens,
    InstantSource clock,
    Metrics metrics,
    JobRunner jobs) {

  private static final Job REBALANCING =
      Job.delayed("connection-rebalancing", ConnectionRebalancer.INTERVAL);

  /** How long a gateway may take to start receiving. */
  private static final Duration GATEWAY_OPEN_TIMEOUT = Duration.ofSeconds(30);

  /**
   * Opens a gateway that receives all messages committed from now on. The caller drains and closes
   * it.
   */
  Gateway openGateway(CallDirectory calls, Lifecycle lifecycle) throws StartupException {
    Gateway gateway =
        new Gateway(
            ports.forGateway(calls),
            tokens,
            config.gateway(),
            config.get(LiveSettings.GROUP),
            config.http().origins(),
            config.serverName(),
            clock,
            metrics);
    lifecycle.onStop("the gateway", gateway::close);
    try {
      gateway
          .open(jobs)
          .toCompletableFuture()
          .get(GATEWAY_OPEN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      return gateway;
    } catch (ExecutionException | TimeoutException e) {
      throw new StartupException(
          "The gateway failed to subscribe to messages (%s). Check that its dependencies are reachable, and restart it."
              .formatted(StartupException.rootMessage(e)),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("Interrupted while starting the gateway.", e);
    }
  }

  /** Starts moving connections to less loaded gateways, if this is a cluster. */
  void startRebalancing(Gateway gateway, SystemSampler samples) {
    RebalanceSettings settings = config.get(RebalanceSettings.GROUP);
    if (config.composition() == Composition.EMBEDDED || !settings.enabled()) {
      return;
    }
    ConnectionRebalancer rebalancer =
        new ConnectionRebalancer(
            config.serverName(),
            settings.threshold(),
            count -> gateway.requestReconnects(count, ConnectionRebalancer.INTERVAL),
            metrics);
    jobs.schedule(REBALANCING, () -> rebalancer.runOnce(samples.processes(), clock.instant()));
  }

  void startWorker(Lifecycle lifecycle) throws StartupException {
    Worker worker =
        new Worker(
            ports.source(),
            ports.stores().messages(),
            ports.delivery(),
            ports.workerRoster(),
            config.get(WorkerSettings.GROUP),
            clock,
            metrics);
    lifecycle.onStop("the worker", worker::close);
    worker.start();
  }
}
