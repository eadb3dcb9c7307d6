package io.kodama.feature.notifications;

import io.kodama.core.balance.RoomShare;
import io.kodama.core.balance.WorkerRegistry;
import io.kodama.core.delivery.Delivery;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.ExternalService;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.store.postgres.ChatDatabase;
import io.kodama.feature.notifications.diagnostics.DeliveryReports;
import io.kodama.feature.notifications.diagnostics.DiagnosticsRoutes;
import io.kodama.feature.notifications.diagnostics.TestNotifications;
import io.kodama.feature.notifications.email.EmailNotificationRoutes;
import io.kodama.feature.notifications.email.EmailRecipients;
import io.kodama.feature.notifications.email.LocaleRoutes;
import io.kodama.feature.notifications.email.MissedMessageComposer;
import io.kodama.feature.notifications.email.MissedMessageMailer;
import io.kodama.feature.notifications.keywords.KeywordScanner;
import io.kodama.feature.notifications.push.NotificationQueue;
import io.kodama.feature.notifications.push.PushConfig;
import io.kodama.feature.notifications.push.PushService;
import io.kodama.feature.notifications.push.PushSettings;
import io.kodama.feature.notifications.push.memory.MemoryNotificationQueue;
import io.kodama.feature.notifications.push.rabbit.RabbitNotificationQueue;
import io.kodama.feature.notifications.push.webpush.VapidKey;
import io.kodama.feature.notifications.store.DeviceStore;
import io.kodama.feature.notifications.store.DirectPushStore;
import io.kodama.feature.notifications.store.MessageConsumer;
import io.kodama.feature.notifications.store.NotificationOptionStore;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.RequestNotifier;
import io.kodama.model.UserId;
import io.kodama.platform.config.Composition;
import io.kodama.platform.config.Config;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.ScheduledJob;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.mail.smtp.SmtpMailTransport;
import io.kodama.platform.runtime.InstanceName;
import io.kodama.platform.runtime.StartupException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Push notifications, email for missed messages, delivery reports, devices and notification
 * settings.
 */
public record NotificationsFeature(CoreServices core) implements Feature {

  private static final String VAPID_KEY = "push.vapid-key";
  private static final Job CLEANUP =
      Job.delayed("notification-cleanup", Duration.ofMinutes(10)).formerly("push-pruning");

  @Override
  public void start() throws StartupException {
    core.metrics().register(NotificationSender.MESSAGE_TO_PUSH); // exposed by every process
    core.metrics().register(MissedMessageMailer.EMAILS);
    core.metrics().register(DirectPushSender.ATTEMPTS);
    if (core.hasRole(ServerRole.API)) {
      core.settings().runJobs(MailSettings.GROUP, this::startMailer);
      core.jobs().schedule(CLEANUP, this::prune);
    }
    // Email and push notifications both wait for it, and neither may depend on the other's role.
    if (core.hasRole(ServerRole.API) || core.hasRole(ServerRole.PUSH)) {
      Delivery delivery = core.adapters().delivery();
      new KeywordScanner(core.database(), delivery::publishStateChange, core.clock())
          .start(core.jobs());
    }
    if (!core.hasRole(ServerRole.PUSH)) {
      return;
    }
    ChatDatabase database = core.database();
    PushConfig config = core.config().get(PushSettings.GROUP);
    List<PushService> services = PushServices.open(config, vapidKey(), core.clock());
    Optional<WorkerRegistry> roster = core.adapters().pushRoster();
    PushNotifier.Dependencies ports =
        new PushNotifier.Dependencies(
            new MessageConsumer(
                database,
                MessageConsumer.Purpose.PUSH,
                () -> roster.map(RoomShare::of).orElse(RoomShare.ALL)),
            new PendingNotificationStore(database),
            new DeviceStore(database),
            core.stores().users(),
            core.stores().messages(),
            core.adapters().receipts(),
            core.adapters().presence(),
            openQueue());
    PushNotifier notifier = new PushNotifier(ports, services, config, core.clock(), core.metrics());
    core.lifecycle().onStop("notifications", notifier::close);
    List<ScheduledJob> jobs = notifier.start(core.jobs());
    if (roster.isPresent()) {
      roster.get().onChange(() -> jobs.forEach(ScheduledJob::wake));
      roster.get().join();
      core.lifecycle().onStop("the share of push planning", roster.get()::close);
    }
  }

  public RequestNotifier requestNotifier() {
    return new RequestNotifier(
        () -> missedMessageMail().map(MailConfig::missedDelay), core.clock());
  }

  /** Returns empty if the server sends no email for missed messages. */
  private Optional<MailConfig> missedMessageMail() {
    return core.config()
        .get(MailSettings.GROUP)
        .filter(mail -> mail.missedMessages() != MailConfig.MissedMessages.NONE);
  }

  private List<ScheduledJob> startMailer(MailConfig mail) {
    if (mail.missedMessages() == MailConfig.MissedMessages.NONE) {
      return List.of();
    }
    boolean includesText =
        mail.missedMessages() == MailConfig.MissedMessages.TEXT
            && core.config().get(PushSettings.GROUP).contents() != PushConfig.Contents.NONE;
    MissedMessageComposer composer =
        new MissedMessageComposer(
            core.stores().users(),
            () -> core.teamSettings().current().name(),
            core.config().http().publicUrl().orElseThrow(),
            includesText);
    MissedMessageMailer mailer =
        new MissedMessageMailer(
            core.database(),
            composer,
            new SmtpMailTransport(mail),
            mail.missedDelay(),
            firstUse("mail.missed-since"),
            core.clock(),
            core.metrics());
    return mailer.start(core.jobs());
  }

  private void prune() {
    Instant now = core.clock().instant();
    new DirectPushStore(core.database()).prune(now);
    DeliveryReports.prune(core.database(), now);
    MissedMessageMailer.prune(core.database(), now);
  }

  /** Returns when any process of this installation first called this method with the key. */
  private Instant firstUse(String key) {
    return Instant.parse(
        core.database()
            .installation()
            .find(key)
            .orElseGet(
                () ->
                    core.database()
                        .installation()
                        .getOrSet(key, core.clock().instant().toString())));
  }

  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    DeviceStore devices = new DeviceStore(core.database());
    PushOptions offer =
        new PushOptions(
            PushServices.kinds(core.config().get(PushSettings.GROUP)), vapidKey().publicKey());
    api.add(new DeviceRoutes(devices, offer, core.clock()));
    NotificationOptionStore options = new NotificationOptionStore(core.database());
    api.add(new NotificationSettingsRoutes(devices, options, api.roomChanges(), core.clock()));
    api.add(new NotificationOptionRoutes(options, api.roomChanges(), core.clock()));
    api.add(
        new EmailNotificationRoutes(
            new EmailRecipients(core.database()),
            () -> missedMessageMail().map(MailConfig::missedDelay),
            api.roomChanges()));
    api.add(new LocaleRoutes(new EmailRecipients(core.database())));
    DeliveryReports reports =
        new DeliveryReports(
            core.database(),
            core.stores().messages(),
            core.adapters().receipts(),
            core.config().get(PushSettings.GROUP).expiry(),
            firstUse("push.reports-since"),
            core.clock());
    api.add(
        new DiagnosticsRoutes(
            reports,
            new TestNotifications(core.database(), core.clock()),
            core.stores().users(),
            api.access(),
            api.limits(),
            core.stores().audit(),
            core.clock()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(DeviceStore.ERASE_USER);
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    export.addField(
        "sign-ins.json", "email_notifications", new EmailRecipients(core.database()).get(user));
    export.addField(
        "sign-ins.json",
        "notifications",
        NotificationSettingsRoutes.AccountSettingsView.of(
            new NotificationOptionStore(core.database()).get(user, core.clock().instant())));
    export.addField(
        "sign-ins.json",
        "devices",
        new DeviceStore(core.database())
            .list(user).stream().map(DeviceRoutes.DeviceView::of).toList());
  }

  /**
   * Returns the key that identifies this installation to Web Push services, creating it on first
   * use.
   */
  private VapidKey vapidKey() {
    return VapidKey.parse(
        core.database()
            .installation()
            .find(VAPID_KEY)
            .orElseGet(
                () -> core.database().installation().getOrSet(VAPID_KEY, VapidKey.generate())));
  }

  private NotificationQueue openQueue() throws StartupException {
    Config config = core.config();
    if (config.composition() != Composition.CLUSTER) {
      return new MemoryNotificationQueue(core.jobs());
    }
    RabbitNotificationQueue queue =
        ExternalService.connect(
            "RabbitMQ",
            config.rabbitUrls().getFirst(),
            "rabbit.urls",
            () ->
                new RabbitNotificationQueue(
                    config.rabbitUrls(), InstanceName.of(config.serverName()), core.jobs()));
    core.readiness().add("push queue", queue::isReady);
    return queue;
  }
}
