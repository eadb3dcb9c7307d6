package io.kodama.feature.compliance;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.attachments.TranscriptStore;
import io.kodama.feature.compliance.LegalHoldStore.LegalHold;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Manages legal holds and exports the held data. Holds are visible only to administrators. */
public final class LegalHoldRoutes implements Routes {

  private static final int MAX_REASON_LENGTH = 500;

  private final LegalHoldStore store;
  private final CoreStores stores;

  private final Optional<AttachmentServices.Storage> files;
  private final AuditStore audit;
  private final InstantSource clock;

  public LegalHoldRoutes(
      CoreStores stores, Optional<AttachmentServices.Storage> files, InstantSource clock) {
    this.store = new LegalHoldStore(stores.database());
    this.stores = stores;
    this.files = files;
    this.audit = stores.audit();
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/holds", ADMIN_READ, this::list),
        Endpoint.of("POST", "/admin/holds", ADMIN_MANAGE, this::create)
            .audited(ComplianceAction.HOLD_MADE),
        Endpoint.of("DELETE", "/admin/holds/:hold_id", ADMIN_MANAGE, this::release)
            .audited(ComplianceAction.HOLD_RELEASED),
        Endpoint.of("GET", "/admin/holds/:hold_id/archive", ADMIN_READ, this::export)
            .audited(ComplianceAction.HOLD_EXPORTED));
  }

  public record CreateHoldRequest(
      @Nullable String roomId, @Nullable String userId, @Nullable String reason) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record HoldView(
      String holdId,
      @Nullable RoomId roomId,
      @Nullable UserId userId,
      String name,
      String reason,
      Instant createdAt) {

    static HoldView of(LegalHold hold) {
      return new HoldView(
          Long.toString(hold.holdId()),
          hold.roomId(),
          hold.userId(),
          hold.name(),
          hold.reason(),
          hold.createdAt());
    }
  }

  record HoldList(List<HoldView> holds) {}

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(new HoldList(store.list().stream().map(HoldView::of).toList()));
  }

  private ApiResponse create(ApiRequest request) {
    CreateHoldRequest body = request.body(CreateHoldRequest.class);
    String reason = RequestFields.required(body.reason(), "reason").strip();
    if (reason.isEmpty() || reason.codePointCount(0, reason.length()) > MAX_REASON_LENGTH) {
      throw ApiException.invalid("reason must have 1 to " + MAX_REASON_LENGTH + " characters");
    }
    String room = body.roomId();
    String user = body.userId();
    if ((room == null) == (user == null)) {
      throw ApiException.invalid("Specify exactly one of room_id and user_id.");
    }
    Optional<LegalHold> created =
        room != null
            ? store.create(
                RequestFields.room(room, "room_id"), reason, request.actor(), clock.instant())
            : store.create(
                RequestFields.user(String.valueOf(user), "user_id"),
                reason,
                request.actor(),
                clock.instant());
    return ApiResponse.created(
        HoldView.of(
            created.orElseThrow(() -> ApiException.notFound(room == null ? "user" : "room"))));
  }

  private ApiResponse release(ApiRequest request) {
    if (!store.release(request.idInPath("hold_id"), request.actor(), clock.instant())) {
      throw ApiException.notFound("legal hold");
    }
    return ApiResponse.noContent();
  }

  private ApiResponse export(ApiRequest request) {
    LegalHold hold =
        store
            .find(request.idInPath("hold_id"))
            .orElseThrow(() -> ApiException.notFound("legal hold"));
    audit.add(hold.auditEvent(ComplianceAction.HOLD_EXPORTED), clock.instant());
    return new ApiResponse(
        200,
        new ApiResponse.Stream(ZipArchiveWriter.CONTENT_TYPE, out -> write(hold, out)),
        AccountArchiveRoutes.HEADERS);
  }

  private void write(LegalHold hold, OutputStream out) throws IOException {
    try (ZipArchiveWriter zip = new ZipArchiveWriter(out)) {
      zip.add("hold.json", HoldView.of(hold));
      new LegalHoldArchive(stores, hold, zip).write();
      zip.finish(files, new TranscriptStore(stores.database()));
    }
  }
}
