package io.kodama.core.rest;

import io.kodama.core.ingest.IngestSettings;
import io.kodama.core.live.LiveSettings;
import io.kodama.platform.config.AllowedOrigins;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.HttpConfig;
import io.kodama.platform.config.Rate;
import io.kodama.platform.http.ClientAddress;
import java.time.Duration;
import java.util.Optional;

/**
 * How the API is set up.
 *
 * @param maxRequests the size of each of the {@link RequestPools}
 * @param addresses determines the client address of a request
 * @param origins which web pages may call it
 * @param publicUrl where people reach it, without a slash at the end; empty: where a caller does
 * @param basePath what stands before all paths there
 * @param receiptTimeout the ingest log's own bound; a sender waits a little longer than that
 * @param accessTtl how long tokens are good that an administrator has made without naming a time
 * @param login rate of sign-ins and registrations, for each address and each user name
 * @param rooms rate of rooms a user may create
 * @param messages rate of messages a user may send over HTTP
 * @param eventBytes longest data of a live event
 * @param maxQueueDelay how far the store may lag behind before senders get 503
 * @param linger see {@link EncodedResponse#LINGER}
 */
public record ApiSettings(
    int maxRequests,
    ClientAddress addresses,
    AllowedOrigins origins,
    Optional<String> publicUrl,
    String basePath,
    Duration receiptTimeout,
    Duration accessTtl,
    Rate login,
    Rate rooms,
    Rate messages,
    int eventBytes,
    Duration maxQueueDelay,
    Duration linger) {

  public static ApiSettings of(Config config) {
    HttpConfig http = config.http();
    return new ApiSettings(
        http.maxRequests(),
        ClientAddress.from(http),
        http.origins(),
        http.publicUrl(),
        http.basePath(),
        config.get(IngestSettings.GROUP).receiptTimeout(),
        config.auth().accessTtl(),
        config.auth().login(),
        config.auth().rooms(),
        config.gateway().messages(),
        config.get(LiveSettings.GROUP).dataBytes(),
        config.gateway().maxQueueDelay(),
        EncodedResponse.LINGER);
  }
}
