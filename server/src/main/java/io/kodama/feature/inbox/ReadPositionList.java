package io.kodama.feature.inbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.RequestFields;
import io.kodama.core.room.BulkReadStore;
import io.kodama.core.room.ReadPositions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The request and response body of the bulk read operations. */
public record ReadPositionList(@Nullable List<@Nullable RoomFields> rooms) {
  private static final int MAX_ROOMS = 5_000;

  public record ThreadFields(@Nullable Long threadSeq, @Nullable Long seq) {}

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  public record RoomFields(
      @Nullable String roomId,
      @Nullable Long seq,
      @Nullable List<@Nullable ThreadFields> threads,
      @Nullable List<@Nullable Long> mentions,
      @Nullable Boolean allThreads,
      @Nullable Boolean allMentions) {

    private ReadPositions parse() {
      Map<Long, Long> markers = new HashMap<>();
      for (ThreadFields item : threads == null ? List.<@Nullable ThreadFields>of() : threads) {
        ThreadFields thread = RequestFields.required(item, "each item of threads");
        markers.put(
            RequestFields.seq(thread.threadSeq(), "thread_seq"),
            RequestFields.seq(thread.seq(), "threads.seq"));
      }
      boolean withThreads = Boolean.TRUE.equals(allThreads);
      boolean withMentions = Boolean.TRUE.equals(allMentions);
      return new ReadPositions(
          RequestFields.room(RequestFields.required(roomId, "room_id"), "room_id"),
          seq != null || withThreads || withMentions ? RequestFields.seq(seq, "seq") : null,
          markers,
          mentions == null
              ? List.of()
              : mentions.stream().map(item -> RequestFields.seq(item, "mentions")).toList(),
          withThreads,
          withMentions);
    }
  }

  static ReadPositionList of(List<ReadPositions> positions) {
    List<@Nullable RoomFields> rooms = new ArrayList<>();
    for (ReadPositions room : positions) {
      List<@Nullable ThreadFields> threads = new ArrayList<>();
      room.threads().forEach((root, seq) -> threads.add(new ThreadFields(root, seq)));
      rooms.add(
          new RoomFields(
              room.roomId().toString(),
              room.seq(),
              threads,
              new ArrayList<@Nullable Long>(room.mentions()),
              null,
              null));
    }
    return new ReadPositionList(rooms);
  }

  /**
   * Returns the validated positions.
   *
   * @throws ApiException if a field is invalid or a limit is exceeded
   */
  List<ReadPositions> parse() {
    if (rooms == null) {
      throw ApiException.invalid("rooms is required");
    }
    List<ReadPositions> parsed =
        rooms.stream()
            .map(room -> RequestFields.required(room, "each item of rooms").parse())
            .toList();
    if (parsed.size() > MAX_ROOMS
        || parsed.stream().mapToInt(room -> room.threads().size()).sum() > BulkReadStore.MAX_THREADS
        || parsed.stream().mapToInt(room -> room.mentions().size()).sum()
            > BulkReadStore.MAX_MENTIONS) {
      throw ApiException.invalid(
          "rooms must have at most %d items, with at most %d threads and %d mentions in total"
              .formatted(MAX_ROOMS, BulkReadStore.MAX_THREADS, BulkReadStore.MAX_MENTIONS));
    }
    if (parsed.stream().map(ReadPositions::roomId).distinct().count() < parsed.size()) {
      throw ApiException.invalid("rooms must not list a room twice");
    }
    return parsed;
  }
}
