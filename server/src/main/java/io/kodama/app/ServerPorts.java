package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.call.CallDirectory;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.feature.Adapters;
import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.relay.GatewayRelay;
import io.kodama.core.store.MentionStatusStore;
import io.kodama.feature.health.HealthCheck;
import io.kodama.feature.health.HealthProbe;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.jobs.JobRunner;
import io.kodama.platform.operations.ProcessSampleRegistry;
import io.kodama.platform.preflight.UnmetRequirement;
import io.kodama.platform.runtime.StartupException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The ports of this process, backed by the adapters of a composition. Each port is opened on first
 * use, so that a process has only the connections that its roles need, and then registers with
 * {@link Readiness}. Not thread-safe.
 */
interface ServerPorts extends Adapters, AutoCloseable {

  CoreStores stores();

  /** Generates system-wide unique ids. Not available in a gateway-only process. */
  LongSupplier ids();

  IngestSource source() throws StartupException;

  DeliveryInbox inbox() throws StartupException;

  /** Opens the relay to the other gateways, or returns empty if there can be none. Call once. */
  default Optional<GatewayRelay> openRelay() throws StartupException {
    return Optional.empty();
  }

  WorkerRegistry workerRoster() throws StartupException;

  ProcessSampleRegistry sampleBoard() throws StartupException;

  /** Checks the external services other than the database. Blocks; any thread. */
  default List<UnmetRequirement> checkRequirements() {
    return List.of();
  }

  /** Starts monitoring the ports that the roles have opened, and returns their health checks. */
  default Map<HealthCheck, HealthProbe> startMonitoring(JobRunner jobs) {
    return Map.of();
  }

  /** Closes the producer side of the ingest log, if it is open, while workers are still running. */
  void rejectDrafts();

  /** Fails everything that waits for the database, which this process can never use again. */
  default void abort() {}

  /** Closes everything that was opened. */
  @Override
  void close();

  default GatewayPorts forGateway(CallDirectory callDirectory) throws StartupException {
    return new GatewayPorts(
        ingest(),
        inbox(),
        delivery(),
        presence(),
        live(),
        receipts(),
        stores().rooms(),
        stores().messages(),
        stores().changes(),
        new MentionStatusStore(stores().database()),
        stores().profiles(),
        stores().visibility(),
        stores().sendingRules(),
        stores().database().roomChanges(),
        calls(),
        callDirectory);
  }
}
