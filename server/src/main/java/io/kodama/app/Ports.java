package io.kodama.app;

import io.kodama.core.balance.WorkerRoster;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.delivery.DeliveryInbox;
import io.kodama.core.feature.Stores;
import io.kodama.core.gateway.GatewayPorts;
import io.kodama.core.ingest.IngestLog;
import io.kodama.core.ingest.IngestSource;
import io.kodama.core.intake.Intake;
import io.kodama.core.live.LiveBus;
import io.kodama.core.presence.Presence;
import io.kodama.core.receipts.DeliveryReceipts;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.importexport.Moves;
import io.kodama.feature.notifications.Notifier;
import io.kodama.feature.notifications.push.NoticeQueue;
import io.kodama.feature.search.Finder;
import io.kodama.platform.http.Readiness;
import io.kodama.platform.operations.SampleBoard;
import io.kodama.platform.ratelimit.RateLimiter;
import io.kodama.platform.runtime.StartFailure;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The ports of this process, with the adapters of a composition behind them. A port is opened when
 * it is first asked for, so that a process has only the connections of its own roles; each names
 * itself in {@link Readiness} then. One thread asks.
 */
interface Ports extends AutoCloseable {

  Stores stores();

  /** New ids, unique in the system; not for a process that is only a gateway, which makes none. */
  LongSupplier ids();

  IngestLog ingest() throws StartFailure;

  IngestSource source() throws StartFailure;

  Delivery delivery() throws StartFailure;

  DeliveryInbox inbox() throws StartFailure;

  Presence presence() throws StartFailure;

  LiveBus live() throws StartFailure;

  DeliveryReceipts receipts() throws StartFailure;

  /** A new one, which becomes the caller's to close. */
  NoticeQueue notices() throws StartFailure;

  RateLimiter limiter() throws StartFailure;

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

  default Notifier.Ports forNotifier() throws StartFailure {
    return new Notifier.Ports(
        stores().pushFollower(),
        stores().notices(),
        stores().devices(),
        stores().users(),
        receipts(),
        presence(),
        notices());
  }

  /**
   * @param intake where messages go that come over HTTP
   * @param finder where this process has an index
   */
  default ApiPorts forApi(
      Intake intake, Optional<Finder> finder, FilePorts files, Moves moves, PeoplePorts people)
      throws StartFailure {
    return new ApiPorts(
        stores().users(),
        stores().profiles(),
        stores().rooms(),
        stores().roomCare(),
        stores().messages(),
        stores().changes(),
        stores().cursors(),
        stores().saved(),
        stores().mentions(),
        stores().memberStates(),
        stores().threads(),
        stores().devices(),
        stores().retention(),
        stores().holds(),
        stores().archives(),
        stores().emoji(),
        stores().externalIds(),
        intake,
        delivery(),
        presence(),
        live(),
        limiter(),
        finder,
        files,
        moves,
        people);
  }
}
