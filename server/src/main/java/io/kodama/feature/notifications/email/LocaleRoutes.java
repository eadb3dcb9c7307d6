package io.kodama.feature.notifications.email;

import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stores the language and time zone of a user's device. Email uses the language, and Slack bots
 * read both.
 */
public record LocaleRoutes(EmailRecipients recipients) implements Routes {
  public record LocaleRequest(@Nullable String language, @Nullable String timeZone) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PUT", "/users/me/locale", Permission.USER_WRITE, this::put)
            .notAudited(Exemption.PERSONAL));
  }

  private ApiResponse put(ApiRequest request) {
    LocaleRequest body = request.body(LocaleRequest.class);
    String zone = Objects.requireNonNullElse(body.timeZone(), "");
    if (!zone.isEmpty() && !ZoneId.getAvailableZoneIds().contains(zone)) {
      throw ApiException.invalid(
          "time_zone must be an IANA time zone that the server knows, such as Asia/Tokyo");
    }
    recipients.setLocale(
        request.userId(),
        RequestFields.language(RequestFields.required(body.language(), "language")),
        zone.isEmpty() ? null : zone);
    return ApiResponse.noContent();
  }
}
