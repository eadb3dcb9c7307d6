package io.kodama.feature.slack;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.AuditDeclaration;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.platform.db.UnknownCursorException;
import io.kodama.platform.runtime.LogThrottle;
import io.kodama.platform.telemetry.Meter;
import io.kodama.platform.telemetry.Metrics;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs methods by name, counts the calls, and translates the errors of Kodama's services. */
final class MethodRegistry {
  private enum Outcome {
    OK,
    ERROR,
    UNKNOWN_METHOD
  }

  static final Meter.Counters CALLS =
      new Meter.Counters(
          "kodama.slack.calls",
          "Authenticated calls of the Slack-compatible Web API, by outcome",
          "outcome",
          Outcome.class);

  private static final int MAX_WARNINGS = 10;
  private static final Logger LOG = LoggerFactory.getLogger(MethodRegistry.class);

  private final Map<String, SlackMethod> handlers;
  private final UnsupportedMethodStore unsupported;
  private final Metrics metrics;
  private final LogThrottle outageLog = new LogThrottle();

  MethodRegistry(List<SlackMethods> methods, UnsupportedMethodStore unsupported, Metrics metrics) {
    this.handlers =
        methods.stream()
            .flatMap(group -> group.methods().stream())
            .collect(Collectors.toUnmodifiableMap(SlackMethod::name, method -> method));
    this.unsupported = unsupported;
    this.metrics = metrics;
  }

  /**
   * Returns the response of a successful call.
   *
   * @throws ApiException only for a rate limit
   * @throws SlackException for any other rejection
   */
  ObjectNode call(String method, SlackRequest request) {
    SlackMethod handler = handlers.get(method);
    if (handler == null) {
      metrics.increment(Outcome.UNKNOWN_METHOD);
      unsupported.countCall(request.userId(), method);
      throw new SlackException("unknown_method", "Kodama does not support this method.");
    }
    Outcome outcome = Outcome.ERROR;
    try {
      ObjectNode response = handler.handle(request);
      outcome = Outcome.OK;
      addWarnings(request, response);
      return response;
    } catch (ApiException e) {
      throw e.code() == Code.RATE_LIMITED ? e : SlackException.of(e);
    } catch (UnknownCursorException e) {
      throw new SlackException("invalid_cursor");
    } catch (StoreUnavailableException e) {
      if (outageLog.isDue()) {
        LOG.atWarn().addKeyValue("method", method).setCause(e).log("The database is unavailable");
      }
      throw SlackException.of(
          Code.BUSY, "The database is unavailable. The call may or may not have taken effect.");
    } finally {
      metrics.increment(outcome);
    }
  }

  private void addWarnings(SlackRequest request, ObjectNode response) {
    List<String> names = request.unsupported().stream().limit(MAX_WARNINGS).toList();

    for (String name : names) {
      SlackJson.addWarning(
          response, "unsupported_" + name, List.of("Kodama does not support " + name));
    }
    try {
      names.forEach(name -> unsupported.countCall(request.userId(), "blocks." + name));
    } catch (StoreUnavailableException e) {
      // The call has taken effect, so an error would invite a duplicate.
      LOG.atWarn().setCause(e).log("Failed to count unsupported blocks");
    }
  }

  Map<String, AuditDeclaration> auditDeclarations() {
    return handlers.values().stream()
        .collect(
            Collectors.toMap(
                SlackMethod::name,
                method -> AuditDeclaration.require(method.audit(), method.name())));
  }
}
