package io.kodama.feature.inbox;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.store.MessagePosition;
import io.kodama.core.store.MessageSelection;
import io.kodama.model.RoomId;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters of {@code GET /inbox/messages}.
 *
 * @param limit the number of messages per range
 */
record InboxQuery(List<UnreadRange> ranges, List<MessagePosition> messages, int limit) {
  private static final int MAX_RANGES = 20;
  private static final int MAX_MESSAGES = 60;
  private static final Pattern RANGE = Pattern.compile("(\\d+)\\.(\\d{1,18})\\.(\\d{1,18})");
  private static final Pattern POSITION = Pattern.compile("(\\d+)\\.([1-9]\\d{0,17})");

  /**
   * @param threadSeq 0 for the main timeline
   */
  record UnreadRange(RoomId roomId, long threadSeq, long afterSeq) {
    MessageSelection selection() {
      return threadSeq == 0
          ? new MessageSelection.InRoom()
          : new MessageSelection.InThread(threadSeq);
    }
  }

  static InboxQuery parse(ApiRequest request) {
    return new InboxQuery(
        items(request, "ranges", MAX_RANGES, RANGE, "ROOM_ID.THREAD_SEQ.AFTER_SEQ")
            .map(
                item ->
                    new UnreadRange(
                        roomOf(item), Long.parseLong(item.group(2)), Long.parseLong(item.group(3))))
            .toList(),
        items(request, "messages", MAX_MESSAGES, POSITION, "ROOM_ID.SEQ")
            .map(item -> new MessagePosition(roomOf(item), Long.parseLong(item.group(2))))
            .distinct()
            .toList(),
        request.limit(20, 5));
  }

  Set<RoomId> rooms() {
    return Stream.concat(
            ranges.stream().map(UnreadRange::roomId),
            messages.stream().map(MessagePosition::roomId))
        .collect(Collectors.toSet());
  }

  private static RoomId roomOf(Matcher item) {
    return RequestFields.room(item.group(1), "ROOM_ID");
  }

  private static Stream<Matcher> items(
      ApiRequest request, String name, int maximum, Pattern pattern, String format) {
    String text = request.queryText(name, maximum * 60);
    List<Matcher> items =
        text == null ? List.of() : Stream.of(text.split(",", -1)).map(pattern::matcher).toList();
    if (items.size() > maximum || !items.stream().allMatch(Matcher::matches)) {
      throw ApiException.invalid(
          "%s must have at most %d items of the form %s, separated by commas"
              .formatted(name, maximum, format));
    }
    return items.stream();
  }
}
