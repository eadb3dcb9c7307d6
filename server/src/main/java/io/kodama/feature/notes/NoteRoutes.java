package io.kodama.feature.notes;

import static io.kodama.core.api.MessageChangeRoutes.MESSAGE_PATH;
import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MessageChangeService;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Exemption;
import io.kodama.core.intake.GatedDrafts;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.notes.NoteVersionStore.Version;
import io.kodama.model.Message;
import io.kodama.platform.db.Slice;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns a message into a note, and lists its versions. Notes are edited like other messages. */
record NoteRoutes(NoteVersionStore versions, MessageChangeService changes, RoomAccess access)
    implements Routes {

  record VersionsResponse(
      List<Version> versions,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("PUT", MESSAGE_PATH + "/note", WRITE, this::share)
            .notAudited(Exemption.CONVERSATION)
            .gated(GatedDrafts.NOTES),
        Endpoint.of("GET", MESSAGE_PATH + "/versions", READ, this::listVersions));
  }

  private ApiResponse share(ApiRequest request) {
    Message note = changes.submit(requireMember(request), request, new Change.ShareAsNote());
    return changes.toResponse(request, note);
  }

  /** The preview of a channel has no access, because earlier versions have removed text. */
  private ApiResponse listVersions(ApiRequest request) {
    Slice<Version> page =
        versions.list(
            requireMember(request).room().roomId(),
            request.seqInPath(),
            request.queryText("cursor"),
            request.limit(NoteVersionRecorder.MAX_VERSIONS, 20));
    return ApiResponse.ok(new VersionsResponse(page.items(), page.nextCursor()));
  }

  private Membership requireMember(ApiRequest request) {
    return access.requireMember(request.roomInPath(), request.userId());
  }
}
