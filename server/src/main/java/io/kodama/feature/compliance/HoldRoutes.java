package io.kodama.feature.compliance;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.CoreStores;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.RoomStore;
import io.kodama.feature.attachments.FilePorts;
import io.kodama.feature.compliance.ArchiveStore.Stay;
import io.kodama.feature.compliance.HoldStore.Hold;
import io.kodama.model.Attachment;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Manages legal holds and exports the held data. Holds are visible only to administrators. */
public final class HoldRoutes implements Routes {

  private static final int MAX_REASON = 500;

  private final HoldStore store;
  private final ArchiveStore archives;
  private final RoomStore rooms;
  private final Optional<FilePorts.Kept> files;
  private final AuditStore audit;
  private final InstantSource clock;

  public HoldRoutes(CoreStores stores, Optional<FilePorts.Kept> files, InstantSource clock) {
    this.store = new HoldStore(stores.database());
    this.archives = new ArchiveStore(stores.database());
    this.rooms = stores.rooms();
    this.files = files;
    this.audit = stores.audit();
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/admin/holds", ADMIN_READ, this::list),
        Endpoint.of("POST", "/admin/holds", ADMIN_MANAGE, this::hold),
        Endpoint.of("DELETE", "/admin/holds/:hold_id", ADMIN_MANAGE, this::release),
        Endpoint.of("GET", "/admin/holds/:hold_id/archive", ADMIN_READ, this::archive));
  }

  public record Wanted(@Nullable String roomId, @Nullable String userId, @Nullable String reason) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record HoldView(
      String holdId,
      @Nullable RoomId roomId,
      @Nullable UserId userId,
      String name,
      String reason,
      Instant createdAt) {

    static HoldView of(Hold hold) {
      return new HoldView(
          Long.toString(hold.holdId()),
          hold.roomId(),
          hold.userId(),
          hold.name(),
          hold.reason(),
          hold.createdAt());
    }
  }

  record Holds(List<HoldView> holds) {}

  private Answer list(Call call) {
    return Answer.ok(new Holds(store.holds().stream().map(HoldView::of).toList()));
  }

  private Answer hold(Call call) {
    Wanted wanted = call.body(Wanted.class);
    String reason = Fields.required(wanted.reason(), "reason").strip();
    if (reason.isEmpty() || reason.codePointCount(0, reason.length()) > MAX_REASON) {
      throw Problem.invalid("reason must have 1 to " + MAX_REASON + " characters");
    }
    String room = wanted.roomId();
    String user = wanted.userId();
    if ((room == null) == (user == null)) {
      throw Problem.invalid("a hold is of one room_id or of one user_id");
    }
    Optional<Hold> made =
        room != null
            ? store.hold(Fields.room(room, "room_id"), reason, call.actor(), clock.instant())
            : store.hold(
                Fields.user(String.valueOf(user), "user_id"),
                reason,
                call.actor(),
                clock.instant());
    return Answer.created(
        HoldView.of(made.orElseThrow(() -> Problem.notFound(room == null ? "user" : "room"))));
  }

  private Answer release(Call call) {
    if (!store.release(call.idInPath("hold_id"), call.actor(), clock.instant())) {
      throw Problem.notFound("hold");
    }
    return Answer.done();
  }

  private Answer archive(Call call) {
    Hold hold = store.find(call.idInPath("hold_id")).orElseThrow(() -> Problem.notFound("hold"));
    String target = String.valueOf(hold.roomId() == null ? hold.userId() : hold.roomId());
    audit.add(call.actor(), Action.HOLD_EXPORTED, target, clock.instant());
    return new Answer(
        200,
        new Answer.Stream(ArchiveFile.CONTENT_TYPE, out -> write(hold, out)),
        ArchiveRoutes.HEADERS);
  }

  /**
   * Writes the held data, including earlier versions and deleted content that users no longer see.
   */
  private void write(Hold hold, OutputStream out) throws IOException {
    try (ArchiveFile file = new ArchiveFile(out)) {
      file.add("hold.json", HoldView.of(hold));
      file.addList(
          "people.json", () -> file.items(from -> archives.writers(hold, from), writer -> writer));
      file.addList(
          "messages.json",
          () -> {
            for (Room room : rooms(hold)) {
              file.items(from -> archives.written(room, hold.userId(), from), file::withFiles);
            }
          });
      file.addList(
          "earlier.json", () -> file.items(from -> archives.wordings(hold, from), one -> one));
      List<Attachment> deleted = new ArrayList<>();
      file.addList(
          "deleted-files.json",
          () -> file.items(from -> archives.files(hold, from), one -> noted(one, deleted)));
      file.addFiles(deleted, files);
    }
  }

  private static Attachment noted(Attachment file, List<Attachment> all) {
    all.add(file);
    return file;
  }

  private List<Room> rooms(Hold hold) {
    UserId user = hold.userId();
    RoomId room = hold.roomId();
    if (user != null) {
      return archives.rooms(user).stream().map(Stay::room).toList();
    }
    return room == null ? List.of() : rooms.find(room).stream().toList();
  }
}
