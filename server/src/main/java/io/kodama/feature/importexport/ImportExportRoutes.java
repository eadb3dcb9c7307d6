package io.kodama.feature.importexport;

import static io.kodama.core.rest.Permission.ADMIN_MANAGE;
import static io.kodama.core.rest.Permission.ADMIN_READ;
import static io.kodama.core.rest.Permission.USER_READ;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.Exemption;
import io.kodama.core.auth.AccountRules;
import io.kodama.core.rest.Api;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.BodyStream;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.RequestAuthenticator;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.Actor;
import io.kodama.core.store.Credential;
import io.kodama.feature.attachments.FileLinkSigner;
import io.kodama.feature.importexport.ImportExportService.Export;
import io.kodama.feature.importexport.ImportExportService.ExportFormat;
import io.kodama.feature.importexport.ImportRunStore.ImportRun;
import io.kodama.feature.importexport.ImportRunStore.State;
import io.kodama.feature.importexport.imports.UserMapping;
import io.kodama.feature.users.csv.ImportEncoding;
import io.kodama.model.RoomId;
import java.io.IOException;
import java.io.OutputStream;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports from other chat systems, and exports of one room or the whole server. */
record ImportExportRoutes(
    ImportExportService importExport,
    RoomAccess access,
    FileLinkSigner links,
    RequestAuthenticator authenticator,
    AuditStore audit,
    InstantSource clock)
    implements Routes {

  private static final int MAX_KEY_LENGTH = 2_048;
  private static final Logger LOG = LoggerFactory.getLogger(ImportExportRoutes.class);
  private static final String DEFAULT_TIME_ZONE = "Asia/Tokyo";
  private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

  /** An import without a progress update for this long is considered abandoned. */
  private static final Duration STALE_AFTER = Duration.ofMinutes(10);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.stream("POST", "/admin/imports", ADMIN_MANAGE, this::startImport)
            .audited(Action.IMPORT_STARTED),
        Endpoint.of("GET", "/admin/imports/:import_id", ADMIN_READ, this::getImport),
        Endpoint.of("PUT", "/admin/imports/:import_id/mapping", ADMIN_MANAGE, this::setMapping)
            .gated(ImportExportService.USER_MAPPING)
            .notAudited(Exemption.AUTHENTICATION_STEP),
        Endpoint.of("POST", "/admin/exports", ADMIN_MANAGE, this::createExport)
            .audited(Action.ROOMS_EXPORTED),
        Endpoint.of("GET", "/admin/exports/:export_id", ADMIN_READ, this::getExport),
        Endpoint.unauthenticated("GET", "/exports/:export_id", this::downloadExport)
            .audited(Action.EXPORT_DOWNLOADED),
        Endpoint.of("GET", "/rooms/:room_id/export", USER_READ, this::exportRoom)
            .audited(Action.ROOM_EXPORTED));
  }

  /**
   * @param told the progress, or the failure reason
   */
  record ImportView(String importId, State state, String told, @JsonRawValue String report) {
    static ImportView of(ImportRun run) {
      return new ImportView(Long.toString(run.id()), run.state(), run.told(), run.report());
    }
  }

  private ApiResponse startImport(ApiRequest request) {
    BodyStream file = Objects.requireNonNull(request.stream(), "request body stream");
    String name = Objects.requireNonNullElse(request.queryText("name"), "export");
    file.fileName(); // rejects a form without a file, whose stream would never end
    try {
      long id =
          importExport.startImport(
              file,
              file.declaredBytes(),
              name,
              request.queryFlag("dry_run"),
              parseTimeZone(request),
              ImportEncoding.ofParameter(request.queryText("encoding")),
              new UserMapping(findMapping(request), request.actor()));
      if (!request.queryFlag("dry_run")) {
        audit.add(Action.IMPORT_STARTED.on(id), clock.instant());
      }
      return ApiResponse.accepted(ImportView.of(importExport.findImport(id).orElseThrow()));
    } catch (ImportExportService.NoSpaceException e) {
      throw ApiException.of(
          ApiException.Code.TOO_LARGE,
          "The export does not fit into the server's temporary directory. Free disk space there,"
              + " or run `kodama import` on the server.");
    } catch (IOException e) {
      LOG.warn("Failed to store an uploaded export", e);
      throw ApiException.busy(
          "The server could not store the export. See the server's log, then try again.",
          RETRY_AFTER);
    }
  }

  private Map<String, String> findMapping(ApiRequest request) {
    Long preview = request.queryNumber("mapping_from");
    if (preview == null) {
      return Map.of();
    }
    return importExport
        .findMapping(preview)
        .orElseThrow(
            () -> ApiException.invalid("mapping_from must be the ID of an import with a mapping"));
  }

  public record MappingRequest(@Nullable List<@Nullable MappedUser> users) {}

  /**
   * @param account a username; null for a new account
   */
  public record MappedUser(@Nullable String id, @Nullable String account) {}

  /** Changes no account. The import that uses the mapping audits each match. */
  private ApiResponse setMapping(ApiRequest request) {
    Map<String, String> accounts = new HashMap<>();
    for (MappedUser user :
        RequestFields.required(request.body(MappingRequest.class).users(), "users")) {
      if (user == null || user.id() == null) {
        throw ApiException.invalid("each item of users must have an id");
      }
      String account =
          user.account() == null
              ? UserMapping.NEW_ACCOUNT
              : AccountRules.username(user.account())
                  .orElseThrow(() -> ApiException.invalid("account must be a username"));
      if (accounts.put(user.id(), account) != null) {
        throw ApiException.invalid("users must not repeat an id");
      }
    }
    if (!importExport.saveMapping(request.idInPath("import_id"), accounts)) {
      throw ApiException.notFound("import");
    }
    return ApiResponse.noContent();
  }

  private static ZoneId parseTimeZone(ApiRequest request) {
    try {
      return ZoneId.of(
          Objects.requireNonNullElse(request.queryText("time_zone"), DEFAULT_TIME_ZONE));
    } catch (DateTimeException e) {
      throw ApiException.invalid("time_zone must be an IANA time zone such as Asia/Tokyo");
    }
  }

  private ApiResponse getImport(ApiRequest request) {
    ImportRun run =
        importExport
            .findImport(request.idInPath("import_id"))
            .orElseThrow(() -> ApiException.notFound("import"));
    boolean isAbandoned =
        run.state() == State.RUNNING && run.updatedAt().plus(STALE_AFTER).isBefore(clock.instant());
    return ApiResponse.ok(
        ImportView.of(
            isAbandoned
                ? new ImportRun(
                    run.id(),
                    State.FAILED,
                    "The server that was running this import has stopped. Start the import again.",
                    run.report(),
                    run.updatedAt())
                : run));
  }

  private ApiResponse exportRoom(ApiRequest request) {
    RoomId room = request.roomInPath();
    access.require(request, new RoomAction.Export());
    ExportFormat format =
        parseFormat(Objects.requireNonNullElse(request.queryText("format"), "html"));
    audit.add(Action.ROOM_EXPORTED.on(room).in(room).with("format", format), clock.instant());
    return zipResponse(
        format,
        room.toString(),
        out -> importExport.exportRooms(out, format, request.userId(), List.of(room)));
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

  private ApiResponse createExport(ApiRequest request) {
    long id =
        importExport.createExport(
            parseFormat(Objects.requireNonNullElse(request.queryText("format"), "kodama")));
    audit.add(
        Action.ROOMS_EXPORTED.on("").with("export_id", id).with("format", requireExport(id).kind()),
        clock.instant());
    String key = links.sign(linkSubject(id), request.caller().credential());
    String url = "%s/exports/%d?key=%s".formatted(Api.BASE, id, key);
    return ApiResponse.created(ExportView.of(id, requireExport(id), url));
  }

  private static String linkSubject(long export) {
    return "export-" + export;
  }

  private Export requireExport(long id) {
    return importExport.findExport(id).orElseThrow(() -> ApiException.notFound("export"));
  }

  private ApiResponse getExport(ApiRequest request) {
    long id = request.idInPath("export_id");
    return ApiResponse.ok(ExportView.of(id, requireExport(id), null));
  }

  /**
   * Streams the export to a browser, which authenticates with the signed link instead of a token.
   */
  private ApiResponse downloadExport(ApiRequest request) {
    long id = request.idInPath("export_id");
    String key = request.queryText("key", MAX_KEY_LENGTH);
    if (key == null) {
      throw ApiException.notFound("export link without a key");
    }
    Credential owner =
        links
            .verify(linkSubject(id), key)
            .filter(authenticator::mayAdminister)
            .orElseThrow(() -> ApiException.notFound("export"));
    Export export = requireExport(id);
    if (!export.downloadable()) {
      throw linkUsed();
    }
    Actor actor =
        new Actor(
            owner.users().stream().findFirst().orElse(null), null, request.clientAddress(), owner);
    audit.add(actor, Action.EXPORT_DOWNLOADED.on("").with("export_id", id), clock.instant());
    return zipResponse(
        export.kind(),
        "kodama",
        new ApiResponse.BodyWriter() {
          @Override
          public void createExport() {
            if (!importExport.claimExport(id)) {
              throw linkUsed();
            }
          }

          @Override
          public void writeTo(OutputStream out) throws IOException {
            importExport.writeExport(out, id, export);
          }
        });
  }

  private static ApiException linkUsed() {
    return ApiException.notAllowed(
        "This export link has been used or has expired. Start a new export.");
  }

  private static ApiResponse zipResponse(
      ExportFormat format, String name, ApiResponse.BodyWriter writer) {
    return new ApiResponse(200, new ApiResponse.Stream("application/zip", writer))
        .withHeader(
            "Content-Disposition",
            "attachment; filename=\"%s-%s.zip\""
                .formatted(name, format.name().toLowerCase(Locale.ROOT)));
  }

  private static ExportFormat parseFormat(String text) {
    return switch (text) {
      case "kodama" -> ExportFormat.KODAMA;
      case "mattermost" -> ExportFormat.MATTERMOST;
      case "html" -> ExportFormat.HTML;
      default -> throw ApiException.invalid("format must be html, mattermost or kodama");
    };
  }
}
