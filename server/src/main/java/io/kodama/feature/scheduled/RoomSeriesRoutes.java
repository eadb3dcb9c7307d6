package io.kodama.feature.scheduled;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.AuditLogWriter;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.core.rules.RoomAction;
import io.kodama.feature.scheduled.ScheduledMessageRoutes.ListResponse;
import io.kodama.feature.scheduled.ScheduledMessageStore.WriteResult;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Database;
import io.kodama.platform.db.Slice;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets room admins list, stop and take over the repeating messages of their room. */
public record RoomSeriesRoutes(
    ScheduledMessageStore store,
    IntakeCheck intake,
    SeriesPlanner planner,
    RoomAccess access,
    ApiRateLimits limits,
    Consumer<UserId> onChange)
    implements Routes {

  private static final String PATH = "/rooms/:room_id/series";

  /**
   * @param content required, so that the author cannot change what the admin sends
   */
  public record TakeOverRequest(@Nullable String content) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", PATH, Permission.READ, this::list),
        Endpoint.of("DELETE", PATH + "/:scheduled_id", Permission.WRITE, this::stop)
            .audited(SeriesAction.SERIES_STOPPED)
            .gated(ScheduledMessagesFeature.REPEAT),
        Endpoint.of("POST", PATH + "/:scheduled_id/takeover", Permission.WRITE, this::takeOver)
            .audited(SeriesAction.SERIES_TAKEN_OVER)
            .gated(ScheduledMessagesFeature.REPEAT));
  }

  private ApiResponse list(ApiRequest request) {
    Slice<ObjectNode> page =
        ScheduledMessageJson.view(
            store.listSeries(
                administeredRoom(request), request.queryText("cursor"), request.limit(200, 50)));
    return ApiResponse.ok(new ListResponse(page.items(), page.nextCursor()));
  }

  private ApiResponse stop(ApiRequest request) {
    ScheduledMessage series = seriesInPath(request);
    store.cancel(series, audit(SeriesAction.SERIES_STOPPED, series));
    onChange.accept(series.key().userId());
    return ApiResponse.noContent();
  }

  private ApiResponse takeOver(ApiRequest request) {
    String content =
        RequestFields.required(request.body(TakeOverRequest.class).content(), "content");
    ScheduledMessage series = seriesInPath(request);
    UserId admin = request.userId();
    ScheduledMessage adopted = ScheduledMessageJson.adopted(series, admin, content);
    MessageSubmission submission =
        ScheduledMessageJson.toEditedSubmission(adopted, content, intake.stores().profiles());
    intake.requireSendable(submission, admin);
    return switch (store.takeOver(
        adopted, planner.replan(series, null), audit(SeriesAction.SERIES_TAKEN_OVER, series))) {
      case WriteResult.Written(ScheduledMessage taken) -> {
        onChange.accept(series.key().userId());
        onChange.accept(admin);
        yield ApiResponse.ok(ScheduledMessageJson.afterChange(request.viewer(), taken, content));
      }
      case WriteResult.Conflict() -> throw notFound();
      case WriteResult.TooMany() -> throw ScheduledMessageRoutes.tooMany();
    };
  }

  private Database.Work<Boolean> audit(SeriesAction action, ScheduledMessage series) {
    return AuditLogWriter.writing(List.of(action.about(series)), planner.clock().instant());
  }

  private RoomId administeredRoom(ApiRequest request) {
    access.require(request.roomInPath(), request.userId(), new RoomAction.Administer());
    return request.roomInPath();
  }

  private ScheduledMessage seriesInPath(ApiRequest request) {
    RoomId room = administeredRoom(request);
    limits.checkMessageChange(request.userId());
    return store
        .findSeries(room, request.idInPath("scheduled_id"))
        .orElseThrow(RoomSeriesRoutes::notFound);
  }

  private static ApiException notFound() {
    return ApiException.notFound("repeating message");
  }
}
