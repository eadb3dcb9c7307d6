package io.kodama.feature.drafts;

import io.kodama.core.api.RoomChangePublisher;
import io.kodama.core.audit.Exemption;
import io.kodama.core.delivery.StateChange;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRateLimits;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Part;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.feature.drafts.DraftStore.Result;
import io.kodama.model.UserId;
import java.util.List;

/**
 * Lists and saves the caller's drafts. They are private and outlive a membership, so no room rule
 * applies.
 */
record DraftRoutes(DraftStore store, ApiRateLimits limits, RoomChangePublisher publisher)
    implements Routes {
  record ListResponse(List<UserDraft> drafts) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of("GET", "/drafts", Permission.USER_READ, this::list),
        Endpoint.of("PUT", "/drafts", Permission.USER_READ_WRITE, this::save)
            .notAudited(Exemption.PERSONAL));
  }

  @Override
  public List<Part> parts() {
    return List.of(new Part(Part.Host.USER_STATE, "drafts", "/drafts"));
  }

  private ApiResponse list(ApiRequest request) {
    return ApiResponse.ok(new ListResponse(store.list(request.userId())));
  }

  private ApiResponse save(ApiRequest request) {
    UserId user = request.userId();
    DraftStore.Write write = request.body(SaveDraftRequest.class).validate();
    limits.checkMessageChange(user);
    return switch (store.save(user, write)) {
      case Result.Saved(UserDraft draft) -> {
        publisher.publishStateChange(user, StateChange.Topic.DRAFTS, null);
        yield ApiResponse.ok(draft);
      }
      case Result.Repeated(UserDraft current) -> ApiResponse.ok(current);
      case Result.Conflict() ->
          throw ApiException.of(
              ApiException.Code.CHANGED,
              "The draft has changed since this rev. Fetch it, merge the texts and save again.");
      case Result.OverLimit() ->
          throw ApiException.invalid(
              "You can have at most %d drafts of 1 MiB in total. Delete one and try again."
                  .formatted(DraftStore.MAX_DRAFTS));
      case Result.UserDeleted() -> throw ApiException.userDeleted();
    };
  }
}
