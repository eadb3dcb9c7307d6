package io.kodama.feature.mailbox;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.integrations.incoming.IncomingWebhookService;
import io.kodama.feature.integrations.incoming.WebhookSenderResolver;
import io.kodama.model.RoomId;
import io.kodama.platform.i18n.Languages;
import io.kodama.platform.mail.imap.ImapConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets room admins manage a room's email addresses, under the rules for incoming webhooks. */
record RoomAddressRoutes(
    RoomAddressStore addresses,
    WebhookSenderResolver senders,
    RoomAccess access,
    Supplier<Optional<ImapConfig>> mailbox)
    implements Routes {

  record NewAddress(@Nullable String name) {}

  record AddressList(boolean available, List<RoomAddressView> addresses) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        // An address lets its holder post, so the right to read is not enough.
        Endpoint.of(
            "GET", "/rooms/:room_id/email-addresses", Permission.USER_READ_WRITE, this::list),
        Endpoint.of("POST", "/rooms/:room_id/email-addresses", Permission.USER_WRITE, this::add)
            .audited(Action.WEBHOOK_MADE, MailboxAction.EMAIL_ADDRESS_ADDED)
            .gated(MailboxFeature.GATE),
        Endpoint.of(
                "DELETE",
                "/rooms/:room_id/email-addresses/:address_id",
                Permission.USER_WRITE,
                this::remove)
            .audited(Action.WEBHOOK_ENDED, Action.MEMBER_REMOVED));
  }

  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    Membership admin = access.require(room, request.userId(), new RoomAction.RemoveWebhook());
    Optional<ImapConfig> config = mailbox.get();
    boolean seesSecrets =
        access.guardFor(request.requireUser()).allows(admin, new RoomAction.AddWebhook(null));
    return ApiResponse.ok(
        new AddressList(
            config.isPresent(),
            addresses.list(room).stream()
                .map(address -> RoomAddressView.forRoom(address, config.filter(_ -> seesSecrets)))
                .toList()));
  }

  private ApiResponse add(ApiRequest request) {
    access.require(request, new RoomAction.AddWebhook(null));
    String name =
        RequestFields.displayName(
            RequestFields.required(request.body(NewAddress.class).name(), "name"));
    access.guard().requireTexts(new RoomAction.AddWebhook(name));
    // The webhook's URL is never shown, so only email can post as its account.
    IncomingWebhookService.Created created =
        senders
            .webhooks()
            .create(request.roomInPath(), name, null, request.userId(), request.actor())
            .orElseThrow(IncomingWebhookService::tooMany);
    String language = Languages.negotiate(request.headers().get("Accept-Language")).tag();
    return ApiResponse.created(
        RoomAddressView.forRoom(addresses.add(created.webhook(), language), mailbox.get()));
  }

  private ApiResponse remove(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(room, request.userId(), new RoomAction.RemoveWebhook());
    long id = request.idInPath("address_id");
    if (addresses.list(room).stream().noneMatch(address -> address.webhook().id() == id)) {
      throw ApiException.notFound("address");
    }
    senders.revoke(id, room, request.actor());
    return ApiResponse.noContent();
  }
}
