package io.kodama.feature.slack.views;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.rest.Routes;
import io.kodama.feature.integrations.interactions.ControlAction;
import io.kodama.feature.slack.interactions.SlackInteractions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists the caller's modals, and receives the actions in modals and Home tabs. */
public record ViewRoutes(ViewStore store, ViewInteractions views, SlackInteractions interactions)
    implements Routes {
  public record SubmitRequest(@Nullable Long version, @Nullable Map<String, List<String>> state) {}

  public record CloseRequest(@Nullable Boolean all, @Nullable Map<String, List<String>> state) {}

  record ViewList(List<ObjectNode> views) {}

  record SubmitResponse(List<ViewInteractions.FieldError> errors) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/views", Permission.USER_READ, this::list),
        post("actions", this::act),
        post("submit", this::submit),
        post("close", this::close));
  }

  private static Endpoint post(String name, Endpoint.Handler handler) {
    return Endpoint.of("POST", "/views/:view_id/" + name, Permission.USER_WRITE, handler)
        .notAudited(Exemption.CONVERSATION);
  }

  private ApiResponse list(ApiRequest request) {
    String tabId = Objects.requireNonNullElse(request.queryText("tab_id"), "");
    return ApiResponse.ok(
        new ViewList(
            store.listModals(request.userId(), tabId).stream()
                .filter(view -> interactions.mayUse(view.user(), view.bot()))
                .map(view -> view.toClientJson(store.database(), request.viewer()))
                .toList()));
  }

  private ApiResponse act(ApiRequest request) {
    ControlAction action = request.body(ControlAction.class).checked();
    BotView view = requireView(request);
    interactions.requireUsable(view.user(), view.bot());
    views.act(request, view, action);
    return ApiResponse.noContent();
  }

  private ApiResponse submit(ApiRequest request) {
    SubmitRequest body = request.body(SubmitRequest.class);
    long version = RequestFields.required(body.version(), "version");
    BotView view = requireView(request);
    interactions.requireUsable(view.user(), view.bot());
    if (!view.content().shown().has("submit")) {
      throw ApiException.invalid("The view has no submit button.");
    }
    return ApiResponse.ok(
        new SubmitResponse(
            views.submit(request, view, version, ControlAction.checkState(body.state()))));
  }

  private ApiResponse close(ApiRequest request) {
    CloseRequest body = request.body(CloseRequest.class);
    BotView view = requireView(request);
    if (view.placement().isHome()) {
      throw ApiException.invalid("A Home tab cannot be closed.");
    }
    views.close(
        request, view, Boolean.TRUE.equals(body.all()), ControlAction.checkState(body.state()));
    return ApiResponse.noContent();
  }

  private BotView requireView(ApiRequest request) {
    return store
        .find(request.idInPath("view_id"))
        .filter(view -> view.user().equals(request.userId()))
        .orElseThrow(() -> ApiException.notFound("view"));
  }
}
