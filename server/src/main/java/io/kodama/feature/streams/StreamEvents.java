package io.kodama.feature.streams;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.live.LiveEvent;
import io.kodama.core.live.LiveEventBus;
import io.kodama.core.live.RetainMode;
import io.kodama.core.protocol.LiveEventFrames;
import io.kodama.core.rest.ApiJson;
import io.kodama.core.rest.TimedWaits;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.EventName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Publishes the pieces and the status of a bot to the members who watch its room. */
record StreamEvents(LiveEventBus bus, InstantSource clock) {

  /** A code unit takes at most six bytes in JSON, so an event's data stays below 4 KiB. */
  private static final int MAX_PIECE_LENGTH = 640;

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  record Piece(long seq, int offset, String text) {}

  record Status(String text, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long threadSeq) {}

  void publishText(Membership bot, long seq, int offset, String text) {
    List<LiveEvent> events = new ArrayList<>();
    int from = 0;
    while (from < text.length()) {
      int to = Math.min(from + MAX_PIECE_LENGTH, text.length());
      if (Character.isHighSurrogate(text.charAt(to - 1))) {
        to++;
      }
      events.add(
          event(bot, EventName.STREAM, new Piece(seq, offset + from, text.substring(from, to))));
      from = to;
    }
    publish(events);
  }

  void publishStatus(Membership bot, Status status) {
    publish(List.of(event(bot, EventName.STATUS, status)));
  }

  /** Does not wait: the answer is already stored, and a status also expires in the client. */
  void clearStatus(Membership bot, @Nullable Long threadSeq) {
    var _ = bus.publish(List.of(event(bot, EventName.STATUS, new Status("", threadSeq))));
  }

  void publishAgentChange(Membership bot, long threadSeq) {
    publish(List.of(event(bot, EventName.AGENT, Map.of("thread_seq", threadSeq))));
  }

  /** Waits, so that the bot's next request cannot overtake this one on another server. */
  private void publish(List<LiveEvent> events) {
    TimedWaits.await(bus.publish(events), TIMEOUT, "Publishing a stream event");
  }

  private LiveEvent event(Membership bot, String name, Object data) {
    return LiveEventFrames.event(
        bot.room().roomId(),
        name,
        ApiJson.write(data),
        RetainMode.NO,
        bot.userId(),
        null,
        clock.instant());
  }
}
