package io.kodama.feature.email;

import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.auth.TeamSettingsService;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.mail.Email;
import io.kodama.platform.mail.MailConfig;
import io.kodama.platform.mail.MailSettings;
import io.kodama.platform.mail.smtp.SmtpCheck;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tests email settings before they are saved. */
public record EmailTestRoutes(
    RuntimeSettings settings, TeamSettingsService team, InstantSource clock) implements Routes {

  public record Recipient(@Nullable String to) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/admin/email/test", Permission.ADMIN_MANAGE, this::test)
            .notAudited(Exemption.READ_ONLY));
  }

  private ApiResponse test(ApiRequest request) {
    String to = request.body(Recipient.class).to();
    MailConfig config =
        settings
            .preview(ConfigChange.read(request))
            .get(MailSettings.GROUP)
            .orElseThrow(() -> ApiException.invalid("mail.host: required for a test"));
    return ApiResponse.ok(SmtpCheck.run(config, to == null ? null : testEmail(to, request), clock));
  }

  private Email testEmail(String to, ApiRequest request) {
    return new EmailTemplates(Languages.negotiate(request.headers().get("Accept-Language")))
        .test(
            AccountRules.email(to)
                .orElseThrow(() -> ApiException.invalid("to must be a valid email address")),
            team.current().name());
  }
}
