package io.kodama.feature.email;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.DependsOn;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.feature.invitations.InvitationsFeature;
import io.kodama.feature.invitations.InviteValidator;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.feature.users.UsersFeature;
import io.kodama.model.UserId;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.mail.MailTransport;
import io.kodama.platform.mail.smtp.SmtpMailTransport;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Outgoing email: invitations, password resets and address verification. */
@DependsOn({UsersFeature.class, SignInFeature.class, InvitationsFeature.class})
public record EmailFeature(CoreServices core, SignInFeature signIn, InvitationsFeature invitations)
    implements Feature {

  /**
   * Returns the email queue, or empty while no mail server is configured. Do not keep the result.
   */
  public Optional<EmailOutbox> outbox() {
    return core.config().get(MailSettings.GROUP).map(_ -> new EmailOutbox(core.database()));
  }

  @Override
  public void start() {
    core.metrics().register(Mailer.EMAILS); // exposed by every process
    if (core.hasRole(ServerRole.API)) {
      core.settings()
          .runJobs(
              MailSettings.GROUP,
              mail ->
                  List.of(
                      core.jobs()
                          .process(
                              Mailer.JOB,
                              core.database(),
                              mailer(new SmtpMailTransport(mail), core.clock()))));
    }
  }

  /** Creates the job that sends queued email. */
  public Mailer mailer(MailTransport transport, InstantSource clock) {
    return new Mailer(
        new Mailer.Dependencies(
            new EmailOutbox(core.database()),
            signIn.resetCodes(),
            invitations.service(),
            core.teamSettings()),
        transport,
        core.config().http().publicUrl().orElseThrow(),
        clock,
        core.metrics());
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(new EmailTestRoutes(core.settings(), core.teamSettings(), core.clock()));
    api.add(
        new EmailAddressRoutes(
            new EmailChangeStore(core.database()),
            () -> outbox().isPresent(),
            api::isManaged,
            signIn.reauthenticator(),
            core.teamSettings(),
            core.stores().profiles(),
            core.clock()));
    api.add(
        new EmailRoutes(
            this::outbox,
            core.teamSettings(),
            invitations.service(),
            new InviteValidator(core.teamSettings(), api.access()),
            signIn.limits(api),
            api.limits(),
            core.clock()));
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(EmailOutbox.ERASE_USER, EmailChangeStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(EmailChangeStore.DELETE_EXPIRED);
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    new EmailChangeStore(core.database())
        .find(user, core.clock().instant())
        .map(EmailChangeStore.Addresses::pending)
        .ifPresent(email -> export.addField("email.json", "pending_email", email));
  }
}
