package io.kodama.feature.notifications.diagnostics;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.model.DeviceId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Whether a user was notified of a message, and why. Contains no message content. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record DeliveryReport(
    RoomId roomId,
    @Nullable String roomName,
    long seq,
    UserId authorId,
    Instant storedAt,
    boolean read,
    String status,
    @Nullable Instant pausedUntil,
    List<DeviceReport> devices) {

  /**
   * @param received true, or null if there is no receipt, which may also have been lost
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record DeviceReport(
      DeviceId deviceId,
      @Nullable String client,
      @Nullable String push,
      @Nullable Boolean received,
      @Nullable String outcome,
      @Nullable String detail,
      @Nullable Instant at,
      @Nullable Instant retryAt) {}
}
