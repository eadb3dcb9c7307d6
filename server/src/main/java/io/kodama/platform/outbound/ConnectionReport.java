package io.kodama.platform.outbound;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/**
 * The result of testing the settings for an external service.
 *
 * @param steps ends with the first step that failed
 */
public record ConnectionReport(boolean ok, List<StepResult> steps) {

  /** Starts the detail of a step that succeeded with a risk. */
  public static final String WARNING = "Warning: ";

  /**
   * One step of a test.
   *
   * @param detail the result, or what failed and how to fix it
   */
  public record StepResult(String name, boolean ok, String detail) {

    /** Returns whether the step succeeded with a risk. */
    @JsonProperty
    public boolean warning() {
      return ok && detail.startsWith(WARNING);
    }
  }

  /** Reports the steps up to {@code last}, which has failed unless {@code ok} is true. */
  public static <S extends Enum<S>> ConnectionReport of(
      Map<S, String> details, S last, boolean ok) {
    return new ConnectionReport(
        ok,
        EnumSet.allOf(last.getDeclaringClass()).stream()
            .filter(step -> step.compareTo(last) <= 0)
            .map(
                step ->
                    new StepResult(
                        step.name().toLowerCase(Locale.ROOT),
                        ok || step != last,
                        details.getOrDefault(step, "")))
            .toList());
  }

  /** Explains a failure of DNS or TCP, or returns empty if it has another cause. */
  public static Optional<String> explainNetwork(Throwable failure) {
    String reason = null;
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case UnknownHostException _, UnresolvedAddressException _ -> {
          return Optional.of("The host name was not found in DNS.");
        }
        case SocketTimeoutException _, HttpTimeoutException _, TimeoutException _ -> {
          return Optional.of("The host did not respond in time. A firewall may block the port.");
        }
        case NoRouteToHostException _ -> {
          return Optional.of("There is no route to the host.");
        }
        // The HTTP client wraps the other failures in this one.
        case ConnectException _ ->
            reason = "The connection was refused, or the host is unreachable.";
        default -> {}
      }
    }
    return Optional.ofNullable(reason);
  }
}
