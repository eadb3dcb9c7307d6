package io.kodama.feature.slack.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.feature.integrations.bots.CallbackEndpoint;
import io.kodama.platform.outbound.StandardWebhook;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Instant;
import java.util.HexFormat;

/** Signs requests in the way that Slack's SDKs verify. The key is the bot's secret as text. */
final class SlackSignature {

  private SlackSignature() {}

  /** Returns a signed POST. The SDKs reject it after five minutes, so sign each attempt. */
  static HttpRequest.Builder request(
      CallbackEndpoint endpoint, Instant now, String contentType, String body) {
    byte[] bytes = body.getBytes(UTF_8);
    String time = Long.toString(now.getEpochSecond());
    byte[] mac = StandardWebhook.hmac(endpoint.secret().getBytes(UTF_8), "v0:" + time + ":", bytes);
    return HttpRequest.newBuilder(URI.create(endpoint.url()))
        .header("Content-Type", contentType)
        .header("X-Slack-Request-Timestamp", time)
        .header("X-Slack-Signature", "v0=" + HexFormat.of().formatHex(mac))
        .POST(HttpRequest.BodyPublishers.ofByteArray(bytes));
  }
}
