package io.kodama.app;

import io.kodama.core.api.CoreStores;
import io.kodama.core.balance.WorkerRoster;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.feature.Adapters;
import io.kodama.core.gateway.GatewayPorts;
import io.kodama.core.ingest.IngestSource;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.operations.SampleBoard;
import io.kodama.platform.runtime.StartFailure;
import java.util.function.LongSupplier;

/**
 * The ports of this process, with the adapters of a composition behind them. A port is opened when
 * it is first asked for, so that a process has only the connections of its own roles; each names
 * itself in {@link Readiness} then. One thread asks.
 */
interface Ports extends Adapters, AutoCloseable {

  CoreStores stores();

  /** New ids, unique in the system; not for a process that is only a gateway, which makes none. */
  LongSupplier ids();

  IngestSource source() throws StartFailure;

  DeliveryInbox inbox() throws StartFailure;

  WorkerRoster roster() throws StartFailure;

  SampleBoard board() throws StartFailure;

  /** Closes the writing side of the ingest log, if there is one, while workers still run. */
  void refuseDrafts();

  /** Closes everything that was opened. */
  @Override
  void close();

  default GatewayPorts forGateway() throws StartFailure {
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
        stores().profiles());
  }
}
