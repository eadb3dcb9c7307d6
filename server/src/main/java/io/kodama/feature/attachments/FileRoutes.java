package io.kodama.feature.attachments;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Fields;
import io.kodama.core.rest.Json;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.Credential;
import io.kodama.feature.attachments.FileFigureStore.Held;
import io.kodama.feature.attachments.FileStore.Removal;
import io.kodama.feature.attachments.FileStore.Sent;
import io.kodama.feature.attachments.Receiver.Incoming;
import io.kodama.feature.attachments.Receiver.Outcome;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads, lists and deletes a room's files, and creates signed links to them. A file is uploaded
 * before the message that attaches it.
 */
public final class FileRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(FileRoutes.class);
  private static final int MAX_LINKS = 200;
  private static final int PAGE = 50;
  private static final Duration RETRY = Duration.ofSeconds(30);

  /** The SHA-256 digest of the body, as defined by RFC 9530. */
  private static final String DIGEST_HEADER = "Content-Digest";

  private static final String DIGEST = "sha-256=:";

  private final FilePorts files;
  private final RoomAccess access;
  private final TeamRules rules;

  public FileRoutes(FilePorts files, RoomAccess access, TeamRules rules) {
    this.files = files;
    this.access = access;
    this.rules = rules;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", "/rooms/:room_id/files", WRITE, this::receive),
        Endpoint.of("GET", "/rooms/:room_id/files", READ, this::ofRoom),
        Endpoint.of("DELETE", "/files/:file_id", WRITE, this::remove),
        Endpoint.of("POST", "/files/links", READ, this::link));
  }

  private Answer receive(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    Receiver receiver = files.kept().orElseThrow(FileRoutes::noPlace).receiver();
    BodyStream body = Objects.requireNonNull(call.stream(), "the endpoint is streamed");
    long most = rules.now().maxFileSize();
    if (body.declaredBytes() > most) {
      throw tooLarge(most);
    }
    String inForm = body.fileName();
    String name = call.query().getOrDefault("name", inForm);
    if (name != null && !Json.isText(name)) {
      throw Problem.invalid("name must be text");
    }
    Incoming incoming =
        new Incoming(
            room,
            call.userId(),
            Objects.requireNonNullElse(name, ""),
            body.declaredBytes(),
            body,
            digest(call.headers().get(DIGEST_HEADER)));
    try {
      return switch (receiver.receive(incoming, most)) {
        case Outcome.Kept(Attachment file) -> Answer.created(file);
        case Outcome.TooLarge() -> throw tooLarge(most);
        case Outcome.Damaged() ->
            throw Problem.invalid("the bytes that arrived are not those of Content-Digest");
        case Outcome.OverQuota(Held.Full full) -> throw overQuota(full);
        case Outcome.DiskFull() -> throw noRoom();
      };
    } catch (IOException e) {
      LOG.atError().setCause(e).log("a file cannot be kept");
      throw Problem.busy("files cannot be kept now", RETRY);
    }
  }

  private static @Nullable ByteBuffer digest(@Nullable String header) {
    if (header == null || !header.startsWith(DIGEST) || !header.endsWith(":")) {
      return null; // other algorithms may be ignored
    }
    try {
      return ByteBuffer.wrap(
          Base64.getDecoder()
              .decode(
                  header.substring(
                      DIGEST.length(), Math.max(DIGEST.length(), header.length() - 1))));
    } catch (IllegalArgumentException e) {
      throw Problem.invalid(DIGEST_HEADER + " must be sha-256=:…: in base64");
    }
  }

  static Problem noRoom() {
    return Problem.busy("there is no room for files", RETRY);
  }

  static Problem noPlace() {
    return Problem.busy("this server has no place for files; set files.dir", RETRY);
  }

  static Problem tooLarge(long most) {
    return Problem.of(Code.TOO_LARGE, "a file has at most " + most + " bytes");
  }

  record RoomFiles(
      List<RoomFile> files,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String nextCursor) {}

  record RoomFile(@JsonUnwrapped Attachment file, long seq, UserId userId, Instant timestamp) {

    static RoomFile of(Sent sent) {
      return new RoomFile(sent.file(), sent.seq(), sent.sender(), sent.timestamp());
    }
  }

  private Answer ofRoom(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    Slice<Sent> slice =
        files.store().ofRoom(room, call.text("cursor"), call.limit(MAX_LINKS, PAGE));
    return Answer.ok(
        new RoomFiles(slice.items().stream().map(RoomFile::of).toList(), slice.nextCursor()));
  }

  private Answer remove(Call call) {
    FileId file = fileInPath(call);
    return switch (files.store().remove(file, call.userId())) {
      case Removal.DONE -> Answer.done();
      case Removal.TAKEN -> throw Problem.of(Code.TAKEN, "a message has this file: delete that");
      case Removal.NOT_OWN -> throw Problem.notAllowed("somebody else sent this file");
      case Removal.NO_FILE -> throw absent();
    };
  }

  static FileId fileInPath(Call call) {
    return FileId.parse(call.path().getOrDefault("file_id", "")).orElseThrow(FileRoutes::absent);
  }

  static Problem absent() {
    return Problem.notFound("file");
  }

  public record Wanted(@Nullable List<@Nullable String> fileIds) {}

  record Linked(List<Link> links) {}

  record Link(
      FileId fileId,
      String url,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String previewUrl,
      Instant expiresAt) {}

  private Answer link(Call call) {
    List<FileId> wanted =
        Fields.files(Fields.required(call.body(Wanted.class).fileIds(), "file_ids"));
    if (wanted.size() > MAX_LINKS) {
      throw Problem.invalid("file_ids holds at most " + MAX_LINKS);
    }
    Instant end = files.links().end();
    return Answer.ok(
        new Linked(
            files.store().visible(wanted, call.userId()).stream()
                .map(file -> link(file, call.caller().credential(), end))
                .toList()));
  }

  private Link link(Attachment file, Credential credential, Instant end) {
    String url =
        Api.BASE
            + "/files/"
            + file.fileId()
            + "?key="
            + files.links().sign(file.fileId(), credential);
    return new Link(
        file.fileId(),
        url,
        file.previews().isEmpty() ? null : url + "&preview=" + file.previews().getFirst(),
        end);
  }

  static Problem overQuota(Held.Full full) {
    String owner =
        switch (full.whose()) {
          case SERVER -> "the files of this server";
          case PERSON -> "your files";
        };
    return Problem.overQuota(
        "%s may have %d bytes together, and %d are left"
            .formatted(owner, full.quota(), full.left()),
        new Problem.Quota(Json.wireName(full.whose()), full.quota(), full.left()));
  }
}
