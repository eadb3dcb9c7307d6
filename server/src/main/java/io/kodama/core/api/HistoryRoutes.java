package io.kodama.core.api;

import static io.kodama.core.rest.Permission.READ;

import io.kodama.core.api.history.EncodedPage;
import io.kodama.core.api.history.HistoryPages;
import io.kodama.core.api.history.HistoryQuery;
import io.kodama.core.api.history.TimeSearch;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.IncludedParts;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.PartRegistry;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageStore;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.core.store.postgres.StoredMessages;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.telemetry.Metrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Reads message history, in pages or one message at a time. */
public final class HistoryRoutes implements Routes {

  private final MessageStore messages;
  private final StoredMessages stored;
  private final MessageChangeStore changes;
  private final HistoryPages pages;
  private final RoomAccess access;
  private final PartRegistry registry;
  private final ServerStatus status;

  public HistoryRoutes(
      CoreStores stores,
      RoomAccess access,
      PartRegistry registry,
      ServerStatus status,
      Metrics metrics) {
    this.messages = stores.messages();
    this.stored = stores.database().messages();
    this.changes = stores.changes();
    this.pages = new HistoryPages(stores.rooms(), messages, changes, metrics);
    this.access = access;
    this.registry = registry;
    this.status = status;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/rooms/:room_id/messages", READ, this::page),
        Endpoint.of("GET", MessageChangeRoutes.MESSAGE_PATH, READ, this::getMessage));
  }

  private ApiResponse page(ApiRequest request) {
    HistoryQuery query = HistoryQuery.parse(request);
    Instant fromTime = query.parseFromTime(request);
    IncludedParts parts = registry.select(Part.Host.HISTORY, READ, request);
    if (!parts.isEmpty() && request.queryFlag("preview")) {
      throw ApiException.invalid("include cannot be combined with preview");
    }
    long startNanos = System.nanoTime();
    Membership member = access.requireReader(request);
    if (fromTime != null) {
      RoomId room = member.room().roomId();
      query = query.startingAfter(TimeSearch.seqBefore(stored, room, member.version(), fromTime));
    }
    EncodedPage page =
        pages.read(member, request.viewer(), query, parts.isEmpty() && request.acceptsGzip());
    status.recordHistoryRead(Duration.ofNanos(System.nanoTime() - startNanos));
    return parts.isEmpty() ? ApiResponse.ok(page.body()) : HistoryParts.addTo(page, member, parts);
  }

  private ApiResponse getMessage(ApiRequest request) {
    RoomId room = request.roomInPath();
    long seq = request.seqInPath();
    access.requireReader(request);
    Message message = messages.find(room, seq).orElseThrow(() -> ApiException.notFound("message"));
    return ApiResponse.ok(changes.withOwnReactions(request.viewer(), List.of(message)).getFirst());
  }
}
