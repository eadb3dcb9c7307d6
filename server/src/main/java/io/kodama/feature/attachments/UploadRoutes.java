package io.kodama.feature.attachments;

import static io.kodama.core.rest.Permission.READ;
import static io.kodama.core.rest.Permission.WRITE;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.auth.TeamRules;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Links;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Problem.Code;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.FileFigureStore.Held;
import io.kodama.feature.attachments.UploadStore.Upload;
import io.kodama.feature.attachments.Uploads.Outcome;
import io.kodama.model.Attachment;
import io.kodama.model.Ids;
import io.kodama.model.RoomId;
import io.kodama.model.UploadId;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resumable uploads with tus 1.0 (https://tus.io/protocols): the core protocol and the creation,
 * creation-with-upload, expiration and termination extensions.
 */
public final class UploadRoutes implements Routes {

  public static final String BEGUN = "/rooms/:room_id/uploads";
  public static final String ONE = BEGUN + "/:upload_id";

  private static final Logger LOG = LoggerFactory.getLogger(UploadRoutes.class);
  private static final String VERSION = "1.0.0";
  private static final String EXTENSIONS = "creation,creation-with-upload,expiration,termination";
  private static final String BYTES = "application/offset+octet-stream";
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** The header that carries the file id of a completed upload. */
  private static final String FILE = "Kodama-File-Id";

  /** The HTTP date format. */
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final FilePorts files;
  private final RoomAccess access;
  private final TeamRules rules;
  private final Links links;

  public UploadRoutes(FilePorts files, RoomAccess access, TeamRules rules, Links links) {
    this.links = links;
    this.files = files;
    this.access = access;
    this.rules = rules;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", BEGUN, WRITE, this::begin),
        Endpoint.of("HEAD", ONE, WRITE, this::look),
        Endpoint.of("GET", ONE, READ, this::file),
        Endpoint.stream("PATCH", ONE, WRITE, this::append),
        Endpoint.stream("POST", ONE, WRITE, this::instead),
        Endpoint.of("DELETE", ONE, WRITE, this::end));
  }

  /**
   * Adds the tus headers to every response, and the supported extensions to OPTIONS responses. Runs
   * on the event loop.
   */
  public static void introduce(RoutingContext routing) {
    HttpServerResponse response = routing.response();
    response.putHeader("Tus-Resumable", VERSION).putHeader("Tus-Version", VERSION);
    if (HttpMethod.OPTIONS.equals(routing.request().method())) {
      response.putHeader("Tus-Extension", EXTENSIONS);
    }
    routing.next();
  }

  private Uploads uploads() {
    return files.kept().orElseThrow(FileRoutes::noPlace).uploads();
  }

  /** Returns the room after checking the caller's membership and the tus version. */
  private RoomId room(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    if (!VERSION.equals(call.headers().get("Tus-Resumable"))) {
      throw Problem.of(Code.OTHER_VERSION, "Tus-Resumable must be " + VERSION);
    }
    return room;
  }

  private Upload upload(Call call, RoomId room) {
    return UploadId.parse(call.path().getOrDefault("upload_id", ""))
        .flatMap(id -> uploads().find(id, room, call.userId()))
        .orElseThrow(UploadRoutes::absent);
  }

  private static Problem absent() {
    return Problem.notFound("upload");
  }

  private Answer begin(Call call) {
    RoomId room = room(call);
    long length = number(call, "Upload-Length");
    long most = rules.now().maxFileSize();
    if (length > most) {
      throw FileRoutes.tooLarge(most);
    }
    String metadata = Objects.requireNonNullElse(call.headers().get("Upload-Metadata"), "");
    if (Metadata.of(metadata).isEmpty()) {
      throw Problem.invalid(
          "Upload-Metadata must be names and values in base64, of at most %d characters"
              .formatted(Metadata.MAX_LENGTH));
    }
    boolean hasBytes = isBytes(call);
    Outcome begun = uploads().begin(room, call.userId(), length, metadata);
    if (!(begun instanceof Outcome.Begun(Upload upload))) {
      return answer(begun);
    }
    Answer answer =
        hasBytes || length == 0 ? add(call, upload, 0) : standing(new Answer(201, null), upload);
    return new Answer(201, null, answer.headers())
        .with("Location", links.api("/rooms/" + room + "/uploads/" + upload.uploadId()));
  }

  private Answer append(Call call) {
    Upload upload = upload(call, room(call));
    if (!isBytes(call)) {
      throw Problem.of(Code.OTHER_TYPE, "Content-Type must be " + BYTES);
    }
    return add(call, upload, number(call, "Upload-Offset"));
  }

  private Answer add(Call call, Upload upload, long offset) {
    BodyStream body = Objects.requireNonNull(call.stream(), "the endpoint is streamed");
    if (body.declaredBytes() > upload.length() - offset) {
      throw tooLong();
    }
    return answer(done(() -> uploads().append(upload, offset, body)));
  }

  private static boolean isBytes(Call call) {
    String type = call.headers().get("Content-Type");
    return type != null && type.split(";", 2)[0].strip().equalsIgnoreCase(BYTES);
  }

  private static long number(Call call, String header) {
    String value = Objects.requireNonNullElse(call.headers().get(header), "").strip();
    return value.equals("0")
        ? 0
        : Ids.parse(value)
            .orElseThrow(
                () -> Problem.invalid(header + " must be a whole number that is not negative"));
  }

  private Answer look(Call call) {
    Upload upload = upload(call, room(call));
    Answer answer =
        new Answer(200, null, answer(done(() -> uploads().look(upload))).headers())
            .with("Upload-Length", Long.toString(upload.length()));
    return upload.metadata().isEmpty() ? answer : answer.with("Upload-Metadata", upload.metadata());
  }

  /** Returns the file of a completed upload. */
  private Answer file(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    Upload upload = upload(call, room);
    if (!upload.isWhole()) {
      throw Problem.notFound("file yet: only a part of it has arrived");
    }
    Outcome outcome = done(() -> uploads().look(upload));
    return outcome instanceof Outcome.Complete(_, Attachment file)
        ? Answer.ok(file)
        : answer(outcome);
  }

  /**
   * Handles {@code X-HTTP-Method-Override}, for clients behind proxies that block other methods.
   */
  private Answer instead(Call call) {
    String method = Objects.requireNonNullElse(call.headers().get("X-HTTP-Method-Override"), "");
    return switch (method) {
      case "PATCH" -> append(call);
      case "HEAD" -> look(call);
      case "DELETE" -> end(call);
      default -> {
        room(call); // non-members get 404 instead of this error
        throw Problem.invalid("X-HTTP-Method-Override must be PATCH, HEAD or DELETE");
      }
    };
  }

  private Answer end(Call call) {
    Upload upload = upload(call, room(call));
    try {
      uploads().end(upload);
      return Answer.done();
    } catch (IOException e) {
      throw unkept(e);
    }
  }

  @FunctionalInterface
  private interface Work {
    Outcome run() throws IOException;
  }

  private static Outcome done(Work work) {
    try {
      return work.run();
    } catch (IOException e) {
      throw unkept(e);
    }
  }

  private static Answer answer(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Begun(Upload upload) -> standing(Answer.done(), upload);
      case Outcome.Complete(Upload upload, Attachment file) ->
          standing(Answer.done(), upload).with(FILE, file.fileId().toString());
      case Outcome.OtherOffset(long received) ->
          throw Problem.of(Code.OTHER_OFFSET, received + " bytes have arrived: go on from there");
      case Outcome.Overtaken() ->
          throw Problem.of(Code.OTHER_OFFSET, "a newer request goes on with this upload");
      case Outcome.TooLong() -> throw tooLong();
      case Outcome.Busy() -> throw Problem.busy("this upload is being worked on", RETRY);
      case Outcome.DiskFull() -> throw FileRoutes.noRoom();
      case Outcome.OverQuota(Held.Full full) -> throw FileRoutes.overQuota(full);
      case Outcome.Absent() -> throw absent();
    };
  }

  private static Answer standing(Answer answer, Upload upload) {
    return answer
        .with("Upload-Offset", Long.toString(upload.received()))
        .with("Upload-Expires", DATE.format(upload.expiresAt()));
  }

  private static Problem tooLong() {
    return Problem.of(Code.TOO_LARGE, "more bytes were sent than Upload-Length told");
  }

  private static Problem unkept(IOException e) {
    LOG.atError().setCause(e).log("a part of a file cannot be kept");
    return Problem.busy("files cannot be kept now", RETRY);
  }
}
