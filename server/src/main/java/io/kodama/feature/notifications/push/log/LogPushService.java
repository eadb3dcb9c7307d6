package io.kodama.feature.notifications.push.log;

import io.kodama.feature.notifications.push.PushNotification;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.store.DeviceStore.Subscription;
import io.kodama.model.PushKind;
import io.kodama.platform.outbound.PushOutcome;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes notifications to the server log, if the operator has enabled {@code push.log}. */
public final class LogPushService implements PushService {

  private static final Logger LOG = LoggerFactory.getLogger(LogPushService.class);

  @Override
  public PushKind kind() {
    return PushKind.LOG;
  }

  @Override
  public String host(Subscription device) {
    return "log";
  }

  @Override
  public PushOutcome send(Subscription device, PushNotification notification) {
    LOG.atInfo()
        .addKeyValue("userId", notification.userId())
        .addKeyValue("deviceId", notification.deviceId())
        .addKeyValue("roomId", notification.roomId())
        .addKeyValue("seq", notification.seq())
        .log("notification: {} | {}", notification.title(), notification.body());
    return new PushOutcome.Accepted();
  }

  @Override
  public void close() {}
}
