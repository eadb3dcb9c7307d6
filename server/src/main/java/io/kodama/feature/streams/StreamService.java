package io.kodama.feature.streams;

import io.kodama.core.api.CoreStores;
import io.kodama.core.delivery.RoomSignal;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.live.StreamBuffers;
import io.kodama.core.live.StreamBuffers.Snapshot;
import io.kodama.core.live.StreamBuffers.StreamKey;
import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiException.Code;
import io.kodama.core.rules.RoomAction;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageText;
import io.kodama.model.Placement;
import io.kodama.model.SendOptions;
import io.kodama.platform.config.Rate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Starts, extends and finishes streamed answers. Only {@link #start} and {@link #finish} write to
 * the database. Offsets and lengths count UTF-16 code units. Thread-safe and blocking. Rejections
 * are thrown as {@link ApiException}.
 */
public final class StreamService {

  public static final int MAX_STATUS_LENGTH = 200;
  static final int MAX_STREAMS_PER_BOT = 200;

  private static final String PLACEHOLDER = "Writing…";
  private static final Duration MAX_DURATION = Duration.ofMinutes(30);
  private static final Rate APPEND_RATE = Rate.perSecond(2_000, 10_000);
  private static final Rate STATUS_RATE = Rate.perSecond(50, 500);

  private final ApiContext api;
  private final CoreStores stores;
  private final StreamStore store;
  private final StreamBuffers buffers;
  private final StreamText texts;
  private final StreamExpiry expiry;
  private final StreamEvents events;
  private final InstantSource clock;

  StreamService(ApiContext api, StreamExpiry expiry, StreamEvents events) {
    this.api = api;
    this.store = expiry.store();
    this.stores = store.stores();
    this.buffers = expiry.buffers();
    this.texts = expiry.texts();
    this.expiry = expiry;
    this.events = events;
    this.clock = expiry.clock();
  }

  /** The text so far of an open stream, or the content of any other message. */
  record Progress(String text, boolean streaming) {}

  /**
   * Commits the placeholder. Idempotent for one client id.
   *
   * @param firstText null to create the buffer with the first append, which then needs an offset
   */
  public Message start(
      Membership bot, UUID clientId, Placement placement, @Nullable String firstText) {
    requireBot(bot);
    if (firstText != null) {
      texts.check(Snapshot.EMPTY, firstText);
    }
    StreamStore.Counts open = store.countOpen(bot.userId());
    if (open.total() >= StreamBuffers.MAX_STREAMS || open.ofBot() >= MAX_STREAMS_PER_BOT) {
      throw ApiException.rateLimited(
          "Too many streams are open. Finish one, or try again later.", Duration.ofSeconds(5));
    }
    MessageSubmission placeholder =
        new MessageSubmission(
            bot.room().roomId(),
            clientId,
            null,
            PLACEHOLDER,
            placement,
            List.of(),
            List.of(),
            SendOptions.STREAMING);
    Message message =
        api.messageSubmitter()
            .sendAndAwaitCommit(placeholder, bot)
            .orElseThrow(
                () ->
                    ApiException.busy(
                        "The server could not confirm that the stream has started.",
                        Duration.ofSeconds(1)));
    if (firstText != null) {
      extend(bot, message, 0, firstText);
    }
    return message;
  }

  /**
   * Appends a piece and returns the length of the whole text.
   *
   * @param offset where the piece starts; text that the buffer already has is skipped. With null,
   *     the piece goes to the end, and the stream is interrupted if text may have been lost.
   */
  public int append(Membership bot, Message message, @Nullable Integer offset, String text) {
    api.limits().acquireOrThrow("streams:" + bot.userId(), APPEND_RATE);
    requireOpen(bot, message);
    if (message.timestamp().plus(MAX_DURATION).isBefore(clock.instant())) {
      expiry.interrupt(message);
      throw ended();
    }
    return extend(bot, message, offset, text);
  }

  private int extend(Membership bot, Message message, @Nullable Integer offset, String text) {
    StreamKey key = StreamKey.of(message);
    // Repeats only if another request has changed the buffer, whose size is bounded.
    while (true) {
      Optional<Snapshot> found = buffers.read(key, StreamText.CONTEXT);
      Snapshot buffer =
          offset == null ? requireComplete(message, found) : found.orElse(Snapshot.EMPTY);
      if (buffer.sealed()) {
        throw ended();
      }
      String piece = offset == null ? text : withoutOverlap(key, buffer.length(), offset, text);
      StreamText.Growth growth = texts.check(buffer, piece);
      if (buffers.compareAndAppend(key, buffer.length(), piece, growth.bytes(), clock.instant())) {
        events.publishText(bot, key.seq(), growth.offset(), growth.shown());
        return buffer.length() + piece.length();
      }
    }
  }

  private String withoutOverlap(StreamKey key, int length, int offset, String text) {
    if (offset > length) {
      throw ApiException.of(
          Code.OFFSET_MISMATCH,
          "The server has the text only up to offset %d. Send it again from there."
              .formatted(length));
    }
    int overlap = Math.min(length - offset, text.length());
    if (overlap > 0 && !bufferedText(key).regionMatches(offset, text, 0, overlap)) {
      throw ApiException.of(
          Code.OFFSET_MISMATCH,
          "The stream has other text at this offset. Append at offset %d.".formatted(length));
    }
    return text.substring(overlap);
  }

  /**
   * Stops all appends, and returns the whole text for {@link #finish}. Interrupts the stream if
   * text may have been lost.
   *
   * @param lastText follows the appended text; it is not buffered, so the call can be repeated
   */
  public String seal(Membership bot, Message message, String lastText) {
    requireOpen(bot, message);
    StreamKey key = StreamKey.of(message);
    texts.check(buffers.read(key, StreamText.CONTEXT).orElse(Snapshot.EMPTY), lastText);
    return StreamText.wholeCharacters(
        requireComplete(message, buffers.seal(key)).tail() + lastText);
  }

  /**
   * Stores the final text, also in place of an interrupted one. It needs no buffer. Idempotent.
   *
   * @param converted has the {@link MessageExtras#source} and {@link MessageExtras#blocks} to store
   */
  public Message finish(
      Membership bot, Message message, String text, List<Button> buttons, MessageExtras converted) {
    requireOwnStream(bot, message);
    String content = text.isEmpty() || MessageText.isBlank(null, text) ? StreamText.NO_TEXT : text;
    if (MessageText.checkLong(content) == MessageText.Check.TOO_LONG) {
      throw StreamText.tooLong();
    }
    Message finished =
        api.messageChanges()
            .submit(
                bot,
                message.seq(),
                new Change.FinishStream(
                    content, buttons, converted.source(), converted.blocks(), false));
    buffers.remove(StreamKey.of(message));
    if (!finished.content().equals(content)) {
      throw ended();
    }
    return finished;
  }

  /** Stores the appended text. Idempotent. */
  Message finish(Membership bot, Message message, List<Button> buttons) {
    requireOwnStream(bot, message);
    boolean isFinished = !message.extras().streaming() && !message.extras().interrupted();
    return isFinished
        ? message
        : finish(bot, message, seal(bot, message, ""), buttons, MessageExtras.NONE);
  }

  Progress read(Membership member, long seq) {
    Message message = find(member, seq);
    if (message.extras().streaming()) {
      String text = bufferedText(StreamKey.of(message));
      // The stream may have ended since, which removes its buffer.
      message = text.isEmpty() ? find(member, seq) : message;
      if (message.extras().streaming()) {
        return new Progress(texts.visiblePart(text), true);
      }
    }
    return new Progress(message.content(), false);
  }

  /**
   * Shows members what a bot is doing. Clients that do not watch the room show the bot as typing.
   *
   * @param text empty to clear the status
   */
  public void setStatus(Membership bot, @Nullable Long threadSeq, String text) {
    requireBot(bot);
    stores.guard().require(bot, new RoomAction.ShowEphemeral(text));
    api.limits().acquireOrThrow("bot-status:" + bot.userId(), STATUS_RATE);
    events.publishStatus(bot, new StreamEvents.Status(text, threadSeq));
    api.roomChanges()
        .publishSignal(new RoomSignal.Typing(bot.room().roomId(), bot.userId(), !text.isEmpty()));
  }

  /** Clears the status after an answer, regardless of the rate limit. */
  public void clearStatus(Membership bot, @Nullable Long threadSeq) {
    events.clearStatus(bot, threadSeq);
    api.roomChanges()
        .publishSignal(new RoomSignal.Typing(bot.room().roomId(), bot.userId(), false));
  }

  /**
   * Makes watching members reload the title, status and prompts of a thread, or with 0 of the room.
   */
  public void publishAgentChange(Membership bot, long threadSeq) {
    events.publishAgentChange(bot, threadSeq);
  }

  Message find(Membership member, long seq) {
    return store
        .find(new StreamKey(member.room().roomId(), seq))
        .orElseThrow(() -> ApiException.notFound("message"));
  }

  private String bufferedText(StreamKey key) {
    return buffers.read(key, Integer.MAX_VALUE).orElse(Snapshot.EMPTY).tail();
  }

  private Snapshot requireComplete(Message message, Optional<Snapshot> buffer) {
    if (buffer.isEmpty() || buffer.get().mayBeStale()) {
      expiry.interrupt(message);
      throw ApiException.of(
          Code.CLOSED,
          "The stream was interrupted, because the server may not have all of its text. Replace"
              + " the message with the whole text.");
    }
    return buffer.get();
  }

  private void requireBot(Membership member) {
    if (!stores.profiles().getProfile(member.userId()).bot()) {
      throw ApiException.notAllowed("Only bots can stream answers and show a status.");
    }
  }

  private void requireOpen(Membership bot, Message message) {
    requireOwnStream(bot, message);
    // StreamText checks each piece together with the text before it.
    stores.guard().require(bot, new RoomAction.ShowEphemeral(null));
    if (!message.extras().streaming()) {
      throw ended();
    }
  }

  private void requireOwnStream(Membership bot, Message message) {
    if (message.isDeleted()) {
      buffers.remove(StreamKey.of(message));
      throw ApiException.of(Code.DELETED, "The message was deleted.");
    }
    if (!message.userId().equals(bot.userId()) || message.extras().stream() == null) {
      throw ApiException.notAllowed("This message is not a stream that you started.");
    }
  }

  private static ApiException ended() {
    return ApiException.of(Code.CLOSED, "The stream has ended.");
  }
}
