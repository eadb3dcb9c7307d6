package io.kodama.feature.inbox;

import io.kodama.core.api.CoreStores;
import io.kodama.core.api.RoomViews.UserView;
import io.kodama.core.protocol.MessagePageLimit;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.ApiResponse;
import io.kodama.core.rest.Endpoint;
import io.kodama.core.rest.Permission;
import io.kodama.core.rest.Routes;
import io.kodama.core.store.MessageFields;
import io.kodama.core.store.MessagePage;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.PageRange;
import io.kodama.feature.inbox.InboxQuery.UnreadRange;
import io.kodama.feature.inbox.InboxStore.JoinedRoom;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import io.kodama.platform.db.ReadBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Returns a few messages of many rooms and threads, with their authors. */
record InboxMessageRoutes(CoreStores stores) implements Routes {

  record RangePage(List<Message> messages, boolean hasMore, long rev) {}

  record InboxMessages(List<RangePage> pages, List<Message> messages, List<UserView> users) {}

  @Override
  public List<Endpoint> endpoints() {
    return List.of(Endpoint.of("GET", "/inbox/messages", Permission.READ, this::list));
  }

  private ApiResponse list(ApiRequest request) {
    InboxQuery query = InboxQuery.parse(request);
    Map<RoomId, JoinedRoom> joined =
        new InboxStore(stores.database()).findJoined(request.userId(), query.rooms());
    List<RangePage> pages =
        query.ranges().stream()
            .map(range -> readPage(query, range, joined.get(range.roomId())))
            .toList();
    List<Message> single =
        readAt(query.messages().stream().filter(at -> joined.containsKey(at.roomId())).toList());

    List<Message> all =
        Stream.concat(pages.stream().flatMap(page -> page.messages().stream()), single.stream())
            .toList();
    List<Message> visible = stores.changes().withOwnReactions(request.viewer(), all);
    List<RangePage> visiblePages = new ArrayList<>();
    int from = 0;
    for (RangePage page : pages) {
      int to = from + page.messages().size();
      visiblePages.add(new RangePage(visible.subList(from, to), page.hasMore(), page.rev()));
      from = to;
    }
    List<UserId> authors = all.stream().map(Message::userId).distinct().toList();
    List<UserView> users =
        stores.visibility().findProfiles(request.userId(), authors).stream()
            .map(UserView::of)
            .toList();
    return ApiResponse.ok(
        new InboxMessages(visiblePages, visible.subList(from, visible.size()), users));
  }

  /**
   * @param room null if the caller is not a member
   */
  private RangePage readPage(InboxQuery query, UnreadRange range, @Nullable JoinedRoom room) {
    if (room == null) {
      return new RangePage(List.of(), false, 0);
    }
    MessagePage page =
        stores
            .messages()
            .readPage(
                range.roomId(),
                range.selection(),
                new PageRange.After(Math.max(range.afterSeq(), room.expiredSeq())),
                query.limit(),
                room.head(),
                MessageFields.CLIENT);
    List<Message> fitting =
        MessagePageLimit.first(page.messages(), MessagePageLimit.MAX_BYTES / query.ranges().size());
    return new RangePage(
        List.copyOf(fitting),
        page.hasMore() || fitting.size() < page.messages().size(),
        page.rev());
  }

  private List<Message> readAt(List<MessagePosition> positions) {
    if (positions.isEmpty()) {
      return List.of();
    }
    Map<MessagePosition, Message> found =
        ReadBudget.fit(
            positions.size(),
            size ->
                stores
                    .database()
                    .messages()
                    .readAt(positions.subList(0, size), MessageFields.CLIENT));
    return MessagePageLimit.first(
        positions.stream().flatMap(at -> Stream.ofNullable(found.get(at))).toList(),
        MessagePageLimit.MAX_BYTES);
  }
}
