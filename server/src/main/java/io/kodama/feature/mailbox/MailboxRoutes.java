package io.kodama.feature.mailbox;

import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.settings.ConfigChange;
import io.kodama.core.settings.RuntimeSettings;
import io.kodama.platform.mail.imap.ImapCheck;
import io.kodama.platform.mail.imap.ImapConfig;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets administrators test and watch the mailbox, and assign aliases. */
record MailboxRoutes(
    RoomAddressStore addresses,
    MailboxConnection connection,
    RuntimeSettings settings,
    InstantSource clock)
    implements Routes {

  private static final String ALIAS = "/admin/mailbox/addresses/:address_id/alias";

  record Alias(@Nullable String alias) {}

  record AddressPage(List<RoomAddressView> addresses, boolean hasMore) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
            "GET",
            "/admin/mailbox",
            Permission.ADMIN_MANAGE,
            _ -> ApiResponse.ok(connection.status())),
        Endpoint.of("POST", "/admin/mailbox/test", Permission.ADMIN_MANAGE, this::test)
            .notAudited(Exemption.READ_ONLY),
        Endpoint.of("GET", "/admin/mailbox/addresses", Permission.ADMIN_MANAGE, this::list),
        Endpoint.of("PUT", ALIAS, Permission.ADMIN_MANAGE, this::setAlias)
            .audited(MailboxAction.EMAIL_ALIAS_CHANGED)
            .gated(MailboxFeature.GATE),
        Endpoint.of("DELETE", ALIAS, Permission.ADMIN_MANAGE, this::removeAlias)
            .audited(MailboxAction.EMAIL_ALIAS_CHANGED));
  }

  private ApiResponse test(ApiRequest request) {
    ImapConfig config =
        settings
            .preview(ConfigChange.read(request))
            .get(MailboxSettings.GROUP)
            .orElseThrow(() -> ApiException.invalid("mailbox.host: required for a test"));
    return ApiResponse.ok(ImapCheck.run(config, clock));
  }

  private ApiResponse list(ApiRequest request) {
    int limit = request.limit(200, 50);
    List<RoomAddress> found =
        addresses.list(Objects.requireNonNullElse(request.queryNumber("after"), 0L), limit + 1);
    return ApiResponse.ok(
        new AddressPage(
            found.stream().limit(limit).map(RoomAddressView::forAdministrator).toList(),
            found.size() > limit));
  }

  private ApiResponse setAlias(ApiRequest request) {
    long id = request.idInPath("address_id");
    String alias =
        AccountRules.email(RequestFields.required(request.body(Alias.class).alias(), "alias"))
            .orElseThrow(
                () ->
                    ApiException.invalid(
                        "alias must be a complete email address, such as support@example.com"));
    changeAlias(id, alias.toLowerCase(Locale.ROOT));
    connection.checkSoon();
    return ApiResponse.noContent();
  }

  private ApiResponse removeAlias(ApiRequest request) {
    changeAlias(request.idInPath("address_id"), null);
    return ApiResponse.noContent();
  }

  private void changeAlias(long id, @Nullable String alias) {
    try {
      if (!addresses.setAlias(id, alias)) {
        throw ApiException.notFound("address");
      }
    } catch (RoomAddressStore.AliasTakenException e) {
      throw ApiException.of(
          ApiException.Code.TAKEN, "Another address has this alias. Remove it there first.");
    }
  }
}
