package io.kodama.feature.notifications.diagnostics;

import io.kodama.core.api.RoomAccess;
import io.kodama.core.audit.Action;
import io.kodama.core.audit.AuditStore;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.user.UserStore;
import io.kodama.feature.notifications.diagnostics.DeliveryReport.DeviceReport;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.config.Rate;
import io.kodama.platform.ratelimit.RateLimiter.Decision;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Returns delivery reports and sends test notifications. */
public record DiagnosticsRoutes(
    DeliveryReports reports,
    TestNotifications tests,
    UserStore users,
    RoomAccess access,
    ApiRateLimits limits,
    AuditStore audit,
    InstantSource clock)
    implements Routes {
  private static final Rate TEST_RATE = new Rate(3, Duration.ofMinutes(1), 3);

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("POST", "/push/test", Permission.USER_WRITE, this::sendTest)
            .notAudited(Exemption.PERSONAL),
        Endpoint.of(
            "GET",
            "/rooms/:room_id/messages/:seq/delivery",
            Permission.USER_READ,
            this::getOwnReport),
        Endpoint.of(
                "GET", "/admin/users/:user_id/deliveries", Permission.ADMIN_READ, this::listReports)
            .audited(Action.DELIVERY_REPORTS_READ));
  }

  record TestResult(List<DeviceReport> devices) {}

  record ReportList(List<DeliveryReport> deliveries) {}

  private ApiResponse sendTest(ApiRequest request) {
    if (limits.tryAcquire("push-test:" + request.userId(), TEST_RATE)
        instanceof Decision.Limited(Duration retryAfter)) {
      throw ApiException.rateLimited(retryAfter);
    }
    return ApiResponse.ok(new TestResult(tests.send(request.userId())));
  }

  private ApiResponse getOwnReport(ApiRequest request) {
    return ApiResponse.ok(report(request.userId(), request.roomInPath(), request.seqInPath()));
  }

  private ApiResponse listReports(ApiRequest request) {
    UserId user = request.userInPath();
    String roomText = request.queryText("room_id");
    RoomId room =
        roomText == null
            ? null
            : RoomId.parse(roomText)
                .orElseThrow(() -> ApiException.invalid("room_id must be the ID of a room"));
    Long seq = request.queryNumber("seq");
    if (users.findAll(Set.of(user)).isEmpty()) {
      throw ApiException.notFound("user");
    }
    if (seq != null && room == null) {
      throw ApiException.invalid("seq requires room_id");
    }
    List<DeliveryReport> found =
        seq == null || room == null
            ? reports.listRecent(user, room)
            : List.of(report(user, room, seq));
    audit.add(
        Action.DELIVERY_REPORTS_READ
            .on(user)
            .in(room == null ? List.of() : List.of(room))
            .with("seq", seq),
        clock.instant());
    return ApiResponse.ok(new ReportList(found));
  }

  private DeliveryReport report(UserId user, RoomId room, long seq) {
    access.requireMember(room, user);
    return reports.find(user, room, seq).orElseThrow(() -> ApiException.notFound("message"));
  }
}
