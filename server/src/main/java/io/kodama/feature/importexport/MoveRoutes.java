package io.kodama.feature.importexport;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.AuditStore.Action;
import io.kodama.core.rest.Answer;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.Authentication;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.rest.Call;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Problem;
import io.kodama.core.rest.Routes;
import io.kodama.feature.attachments.FileLinks;
import io.kodama.feature.importexport.Moves.Export;
import io.kodama.feature.importexport.Moves.Kind;
import io.kodama.feature.importexport.imports.ImportStore.Run;
import io.kodama.feature.importexport.imports.ImportStore.State;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports from other chat systems, and exports of one room or the whole server. */
public final class MoveRoutes implements Routes {

  private static final Logger LOG = LoggerFactory.getLogger(MoveRoutes.class);
  private static final String USUAL_ZONE = "Asia/Tokyo";
  private static final Duration RETRY = Duration.ofSeconds(30);

  /** An import without a progress update for this long is considered abandoned. */
  private static final Duration SILENCE = Duration.ofMinutes(10);

  private final Moves moves;
  private final RoomAccess access;
  private final FileLinks links;
  private final Authentication authentication;
  private final AuditStore audit;
  private final InstantSource clock;

  public MoveRoutes(
      Moves moves,
      RoomAccess access,
      FileLinks links,
      Authentication authentication,
      AuditStore audit,
      InstantSource clock) {
    this.moves = moves;
    this.access = access;
    this.links = links;
    this.authentication = authentication;
    this.audit = audit;
    this.clock = clock;
  }

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", "/admin/imports", ADMIN_MANAGE, this::begin),
        Endpoint.of("GET", "/admin/imports/:import_id", ADMIN_READ, this::look),
        Endpoint.of("POST", "/admin/exports", ADMIN_MANAGE, this::prepare),
        Endpoint.of("GET", "/admin/exports/:export_id", ADMIN_READ, this::lookAtExport),
        Endpoint.open("GET", "/exports/:export_id", this::takeAll),
        Endpoint.of("GET", "/rooms/:room_id/export", USER_READ, this::take));
  }

  /**
   * @param told the progress, or the failure reason
   */
  record RunView(String importId, State state, String told, @JsonRawValue String report) {
    static RunView of(Run run) {
      return new RunView(Long.toString(run.id()), run.state(), run.told(), run.report());
    }
  }

  private Answer begin(Call call) {
    BodyStream file = Objects.requireNonNull(call.stream(), "the endpoint is streamed");
    String name = Objects.requireNonNullElse(call.text("name"), "export");
    try {
      long id = moves.begin(file, file.declaredBytes(), name, call.flag("dry_run"), zone(call));
      if (!call.flag("dry_run")) {
        audit.add(call.actor(), Action.IMPORT_STARTED, Long.toString(id), clock.instant());
      }
      return Answer.accepted(RunView.of(moves.found(id).orElseThrow()));
    } catch (Moves.NoSpaceException e) {
      throw Problem.of(
          Problem.Code.TOO_LARGE,
          "The export does not fit into the server's temporary directory. Free disk space there,"
              + " or run `kodama import` on the server.");
    } catch (IOException e) {
      LOG.warn("an uploaded export could not be stored", e);
      throw Problem.busy(
          "The server could not store the export. See the server's log, then try again.", RETRY);
    }
  }

  private static ZoneId zone(Call call) {
    try {
      return ZoneId.of(Objects.requireNonNullElse(call.text("time_zone"), USUAL_ZONE));
    } catch (DateTimeException e) {
      throw Problem.invalid("time_zone must be one that IANA knows");
    }
  }

  private Answer look(Call call) {
    Run run = moves.found(call.idInPath("import_id")).orElseThrow(() -> Problem.notFound("import"));
    boolean isLost =
        run.state() == State.RUNNING && run.updatedAt().plus(SILENCE).isBefore(clock.instant());
    return Answer.ok(
        RunView.of(
            isLost
                ? new Run(
                    run.id(),
                    State.FAILED,
                    "the server that worked at it has gone; begin again",
                    run.report(),
                    run.updatedAt())
                : run));
  }

  private Answer take(Call call) {
    RoomId room = call.roomInPath();
    access.member(room, call.userId());
    Kind kind = kind(Objects.requireNonNullElse(call.text("format"), "html"));
    return zip(kind, room.toString(), out -> moves.write(out, kind, List.of(room)));
  }

  /**
   * @param url the single-use download link; returned only on creation
   */
  record ExportView(
      String exportId,
      State state,
      int rooms,
      int allRooms,
      long messages,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String url) {

    static ExportView of(long id, Export export, @Nullable String url) {
      return new ExportView(
          Long.toString(id), export.state(), export.rooms(), export.all(), export.messages(), url);
    }
  }

  private Answer prepare(Call call) {
    long id = moves.prepare(kind(Objects.requireNonNullElse(call.text("format"), "kodama")));
    audit.add(call.actor(), Action.ROOMS_EXPORTED, "", clock.instant());
    String key = links.sign(subject(id), call.caller().credential());
    String url = "%s/exports/%d?key=%s".formatted(Api.BASE, id, key);
    return Answer.created(ExportView.of(id, export(id), url));
  }

  private static String subject(long export) {
    return "export-" + export;
  }

  private Export export(long id) {
    return moves.export(id).orElseThrow(() -> Problem.notFound("export"));
  }

  private Answer lookAtExport(Call call) {
    long id = call.idInPath("export_id");
    return Answer.ok(ExportView.of(id, export(id), null));
  }

  /**
   * Streams the export to a browser, which authenticates with the signed link instead of a token.
   */
  private Answer takeAll(Call call) {
    long id = call.idInPath("export_id");
    String key = call.query().getOrDefault("key", "");
    if (links.verify(subject(id), key).filter(authentication::mayAdminister).isEmpty()) {
      throw Problem.notFound("export");
    }
    Export export = export(id);
    if (!export.wanted()) {
      throw linkUsed();
    }
    return zip(
        export.kind(),
        "kodama",
        new Answer.Writing() {
          @Override
          public void prepare() {
            if (!moves.claim(id)) {
              throw linkUsed();
            }
          }

          @Override
          public void to(OutputStream out) throws IOException {
            moves.writeAll(out, id, export);
          }
        });
  }

  private static Problem linkUsed() {
    return Problem.notAllowed("This export link has been used or has expired. Start a new export.");
  }

  private static Answer zip(Kind kind, String name, Answer.Writing writing) {
    return new Answer(200, new Answer.Stream("application/zip", writing))
        .with(
            "Content-Disposition",
            "attachment; filename=\"%s-%s.zip\""
                .formatted(name, kind.name().toLowerCase(Locale.ROOT)));
  }

  private static Kind kind(String text) {
    return switch (text) {
      case "kodama" -> Kind.KODAMA;
      case "mattermost" -> Kind.MATTERMOST;
      case "html" -> Kind.HTML;
      default -> throw Problem.invalid("format is html, mattermost or kodama");
    };
  }
}
