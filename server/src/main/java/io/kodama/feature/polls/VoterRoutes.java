package io.kodama.feature.polls;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.api.MessageChangeRoutes;
import io.kodama.core.api.RoomAccess;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageStore;
import io.kodama.model.Message;
import io.kodama.model.Poll;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists the voters of polls that are not anonymous. */
record VoterRoutes(MessageStore messages, VoterStore voters, RoomAccess access) implements Routes {

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record VoterPage(List<UserId> userIds, @Nullable String nextCursor) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(
        Endpoint.of(
            "GET", MessageChangeRoutes.MESSAGE_PATH + "/poll/voters", Permission.READ, this::list));
  }

  private ApiResponse list(ApiRequest request) {
    RoomId room = request.roomInPath();
    long seq = request.seqInPath();
    long option = Objects.requireNonNullElse(request.queryNumber("option"), 0L);
    int limit = request.limit(200, 100);
    access.requireMember(room, request.userId());
    List<Message> found = seq == 0 ? List.of() : messages.readRange(room, seq, seq, 1);
    Poll poll = found.isEmpty() ? null : found.getFirst().extras().poll();
    if (poll == null) {
      throw ApiException.notFound("poll");
    }
    if (poll.anonymous()) {
      throw ApiException.notAllowed("The voters of an anonymous poll cannot be listed.");
    }
    if (option < 0 || option >= poll.options().size()) {
      throw ApiException.invalid("option must be the index of one of the poll's options");
    }
    Slice<UserId> page =
        voters.list(
            found.getFirst(), (int) option, request.userId(), request.queryText("cursor"), limit);
    return ApiResponse.ok(new VoterPage(page.items(), page.nextCursor()));
  }
}
