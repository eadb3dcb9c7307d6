package io.kodama.feature.mailbox;

import io.kodama.core.audit.AuditAction;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.feature.attachments.AttachmentsFeature;
import io.kodama.feature.integrations.IntegrationsFeature;
import io.kodama.feature.integrations.incoming.WebhookSenderResolver;
import io.kodama.platform.jobs.ItemGuard;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.runtime.StartupException;
import io.kodama.platform.version.GatedFeature;
import io.kodama.platform.version.Release;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Posts the email of one IMAP mailbox to rooms. */
@DependsOn({AttachmentsFeature.class, IntegrationsFeature.class})
public final class MailboxFeature implements Feature {
  public static final GatedFeature GATE =
      new GatedFeature(
          "incoming_email",
          Release.V0_6_0,
          "Connecting a mailbox, or giving a room an email address",
          "It has no routes for email addresses.");

  private final CoreServices core;
  private final AttachmentsFeature attachments;
  private final IntegrationsFeature integrations;
  private volatile @Nullable MailboxConnection connection;

  public MailboxFeature(
      CoreServices core, AttachmentsFeature attachments, IntegrationsFeature integrations) {
    this.core = core;
    this.attachments = attachments;
    this.integrations = integrations;
  }

  @Override
  public void start() {
    core.metrics().register(EmailProcessor.EMAILS);
  }

  /** Also starts to read the mailbox, which needs the API's services. */
  @Override
  public void registerRoutes(ApiContext api) throws StartupException {
    RuntimeSettings settings = core.settings();
    RoomAddressStore addresses = new RoomAddressStore(core.database(), core.clock());
    WebhookSenderResolver senders = integrations.incomingWebhookAccounts(api);
    EmailFiles files = new EmailFiles(attachments.files().storage(), core.teamSettings());
    EmailPoster poster =
        new EmailPoster(
            senders,
            api.messageSubmitter(),
            core.stores().messages(),
            new EmailKeyStore(core.database()),
            files);
    ItemGuard guard = core.jobs().guard(InboxReader.JOB, core.database());
    MailboxConnection started =
        new MailboxConnection(
            core.jobs(),
            config -> {
              var router =
                  new EmailRouter(
                      addresses, config.address(), settings.supplier(MailSettings.GROUP));
              return new InboxReader(
                  config,
                  addresses,
                  new EmailProcessor(router, poster, files, guard, core.metrics()),
                  core.clock());
            });
    started.follow(settings);
    core.lifecycle().onStop("the mailbox", started::stop);
    connection = started;
    api.add(new MailboxRoutes(addresses, started, settings, core.clock()));
    api.add(
        new RoomAddressRoutes(
            addresses, senders, api.access(), settings.supplier(MailboxSettings.GROUP)));
  }

  /** Returns the cause, while this process cannot read the mailbox or post its email. */
  public Optional<String> problem() {
    return Optional.ofNullable(connection).map(MailboxConnection::status).map(MailboxStatus::error);
  }

  @Override
  public List<AuditAction> auditActions() {
    return List.of(MailboxAction.values());
  }
}
