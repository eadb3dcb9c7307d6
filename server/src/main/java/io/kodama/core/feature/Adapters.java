package io.kodama.core.feature;

import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.call.CallBus;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.deliveryreceipts.DeliveryReceipts;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.StreamBuffers;
import io.kodama.core.presence.Presence;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.runtime.StartupException;
import java.util.Optional;

/**
 * The core's adapters: in memory for an embedded server, Redis and RabbitMQ in a cluster. Each
 * connects on first use, so a process has only the connections that its roles need. Call these
 * methods only from the thread that starts the server.
 */
public interface Adapters {
  IngestLog ingest() throws StartupException;

  Delivery delivery() throws StartupException;

  Presence presence() throws StartupException;

  LiveEventBus live() throws StartupException;

  StreamBuffers streams();

  CallBus calls() throws StartupException;

  DeliveryReceipts receipts() throws StartupException;

  /** Returns a new registry of the processes with the push role; empty outside a cluster. */
  default Optional<WorkerRegistry> pushRoster() {
    return Optional.empty();
  }

  RateLimiter limiter() throws StartupException;
}
