package io.kodama.feature.admin;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.feature.integrations.incoming.WebhookSenderResolver;
import io.kodama.feature.integrations.outgoing.OutgoingWebhookStore;
import io.kodama.feature.signin.session.CredentialRegistry;
import io.kodama.feature.signin.session.CredentialStore.Entry;
import io.kodama.feature.signin.session.CredentialStore.Kind;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets administrators list and revoke the long-lived credentials of a user. */
record CredentialRoutes(
    CredentialRegistry credentials,
    WebhookSenderResolver incomingWebhooks,
    OutgoingWebhookStore outgoingWebhooks,
    InstantSource clock)
    implements Routes {

  private static final String COLLECTION_PATH = "/admin/users/:user_id/credentials";

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", COLLECTION_PATH, ADMIN_READ, this::list),
        Endpoint.of("DELETE", COLLECTION_PATH + "/:credential_id", ADMIN_MANAGE, this::revoke)
            .audited(
                Action.CREDENTIAL_REVOKED,
                Action.WEBHOOK_ENDED,
                Action.LISTENER_REMOVED,
                Action.MEMBER_REMOVED));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record CredentialView(
      String credentialId,
      String kind,
      @Nullable String name,
      @Nullable RoomId roomId,
      @Nullable UserId issuedBy,
      Instant createdAt,
      @Nullable Instant expiresAt,
      @Nullable Instant lastUsedAt) {

    static CredentialView of(Entry entry) {
      return new CredentialView(
          Long.toString(entry.id()),
          entry.kind().name().toLowerCase(Locale.ROOT),
          entry.name(),
          entry.roomId(),
          entry.issuer().users().stream().findFirst().orElse(null),
          entry.createdAt(),
          entry.expiresAt(),
          entry.lastUsedAt());
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Page(List<CredentialView> credentials, @Nullable String nextCursor) {}

  private ApiResponse list(ApiRequest request) {
    Slice<Entry> page =
        credentials.list(request.userInPath(), request.queryText("cursor"), request.limit(200, 50));
    return ApiResponse.ok(
        new Page(page.items().stream().map(CredentialView::of).toList(), page.nextCursor()));
  }

  private ApiResponse revoke(ApiRequest request) {
    UserId user = request.userInPath();
    Entry entry =
        credentials
            .find(user, request.idInPath("credential_id"))
            .orElseThrow(() -> ApiException.notFound("credential"));
    if (entry.kind() == Kind.INCOMING_WEBHOOK) {
      incomingWebhooks.revoke(entry.id(), Objects.requireNonNull(entry.roomId()), request.actor());
    } else if (entry.kind() == Kind.OUTGOING_WEBHOOK) {
      outgoingWebhooks.delete(
          entry.id(), Objects.requireNonNull(entry.roomId()), request.actor(), clock.instant());
    } else {
      credentials.revoke(user, entry.id(), request.actor());
    }
    return ApiResponse.noContent();
  }
}
