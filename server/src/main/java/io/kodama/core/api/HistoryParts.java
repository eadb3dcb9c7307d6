package io.kodama.core.api;

import io.kodama.core.api.history.EncodedPage;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.IncludedParts;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.UserId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Adds the included parts to a page of history, so that a client opens a room with one request. */
public final class HistoryParts {

  /** The limit of {@code GET /users?ids=}. */
  private static final int MAX_AUTHORS = 100;

  /** The body of the part {@code members}. The part {@code authors} does not repeat its users. */
  public interface MemberList {
    Set<UserId> userIds();
  }

  private HistoryParts() {}

  /**
   * @param member read before the parts, so that its {@code state_rev} is never newer than they are
   * @param page not compressed
   */
  static ApiResponse addTo(EncodedPage page, Membership member, IncludedParts parts) {
    parts.put("state_rev", Long.toString(member.version().stateRev()));
    return RoomAccess.reusing(
        member,
        () -> {
          if (parts.isRequested("authors")) {
            readAuthors(page.authors(), parts);
          }
          return parts.addTo(page.body());
        });
  }

  private static void readAuthors(List<UserId> authors, IncludedParts parts) {
    Set<UserId> listed =
        parts.isRequested("members")
                && parts.read("members", Map.of()) instanceof MemberList members
            ? members.userIds()
            : Set.of();
    String ids =
        authors.stream()
            .filter(author -> !listed.contains(author))
            .distinct()
            .limit(MAX_AUTHORS)
            .map(UserId::toString)
            .collect(Collectors.joining(","));
    if (ids.isEmpty()) {
      parts.put("authors", Map.of("users", List.of()));
    } else {
      parts.read("authors", Map.of("ids", ids));
    }
  }
}
