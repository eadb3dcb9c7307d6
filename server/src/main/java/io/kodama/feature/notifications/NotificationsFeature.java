package io.kodama.feature.notifications;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.ExternalService;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.store.postgres.PostgresDatabase;
import io.kodama.feature.notifications.push.NoticeQueue;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.push.memory.MemoryNoticeQueue;
import io.kodama.feature.notifications.push.rabbit.RabbitNoticeQueue;
import io.kodama.feature.notifications.push.webpush.VapidKey;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.Follower;
import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.model.UserId;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.PushConfig;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.runtime.InstanceName;
import io.kodama.platform.runtime.StartFailure;
import java.util.List;

/** Push notifications, devices and notification settings. */
public final class NotificationsFeature implements Feature {

  private static final String VAPID_KEY = "push.vapid-key";

  private final CoreServices core;

  public NotificationsFeature(CoreServices core) {
    this.core = core;
  }

  @Override
  public void start() throws StartFailure {
    if (!core.hasRole(ServerRole.PUSH)) {
      return;
    }
    PostgresDatabase database = core.database();
    PushConfig config = core.config().push();
    List<PushService> services = PushServices.open(config, vapidKey(), core.clock());
    Notifier.Ports ports =
        new Notifier.Ports(
            new Follower(database, Follower.Purpose.PUSH),
            new NoticeStore(database),
            new DeviceStore(database),
            core.stores().users(),
            core.adapters().receipts(),
            core.adapters().presence(),
            openQueue());
    Notifier notifier = new Notifier(ports, services, config, core.clock(), core.metrics());
    core.lifecycle().onStop("notifications", notifier::close);
    notifier.start();
  }

  @Override
  public void registerRoutes(ApiContext api) {
    DeviceStore devices = new DeviceStore(core.database());
    PushOffer offer =
        new PushOffer(PushServices.kinds(core.config().push()), vapidKey().publicKey());
    api.add(new DeviceRoutes(devices, offer, core.clock()));
    api.add(new NotificationRoutes(devices, api.announcements()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addField(
        "sign-ins.json",
        "devices",
        new DeviceStore(core.database())
            .devices(user).stream().map(DeviceRoutes.DeviceView::of).toList());
  }

  /**
   * Returns the key that identifies this installation to Web Push services, creating it on first
   * use.
   */
  private VapidKey vapidKey() {
    return VapidKey.parse(core.database().installationFact(VAPID_KEY, VapidKey.generate()));
  }

  private NoticeQueue openQueue() throws StartFailure {
    Config config = core.config();
    if (config.composition() == Composition.EMBEDDED) {
      return new MemoryNoticeQueue();
    }
    RabbitNoticeQueue queue =
        ExternalService.connect(
            "RabbitMQ",
            config.rabbitUrls().getFirst(),
            "rabbit.urls",
            () -> new RabbitNoticeQueue(config.rabbitUrls(), InstanceName.of(config.serverName())));
    core.readiness().add("push queue", queue::isReady);
    return queue;
  }
}
