package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.intake.MessageSubmission;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.RoomStore.Membership;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.feature.linkpreviews.MessageImages;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackTimestamps;
import io.kodama.feature.slack.api.SlackTs;
import io.kodama.model.Attachment;
import io.kodama.model.FileId;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.Placement;
import io.kodama.model.Room;
import io.kodama.model.RoomId;
import io.kodama.model.SendOptions;
import io.kodama.model.UserId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Posts and changes messages for a Slack bot. The caller must check the bot's write right.
 * Thread-safe and blocking.
 */
public record SlackMessageService(CoreServices core, ApiContext api) {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

  /** A file's URL, or its ID in an image block. */
  private static final Pattern FILE_REFERENCE =
      Pattern.compile("(?:" + SlackFileJson.BASE + "/|\"slack_file\":\\{\"id\":\")(F[0-9A-Z]++)");

  /** Posts a message and returns it after its commit. */
  public Message post(UserId bot, RoomId room, JsonNode message) {
    Membership member = api.access().requireAuthor(room, bot);
    return post(
        member, findThreadRoot(member.room(), message.path("thread_ts").asText("")), message);
  }

  public Message post(Membership member, @Nullable Message threadRoot, JsonNode message) {
    return submit(member, toSubmission(member, threadRoot, message));
  }

  /** Converts a new message, and attaches the bot's unshared uploads that it refers to. */
  public MessageSubmission toSubmission(
      Membership member, @Nullable Message threadRoot, JsonNode message) {
    SlackContent content = parser().parse(SlackAudience.of(member), message);
    MessageExtras extras = content.extras();
    boolean hidesPreviews =
        !message.path("unfurl_links").asBoolean(true) && content.markdown().contains("://");
    MessageSubmission submission =
        new MessageSubmission(
            member.room().roomId(),
            UUID.randomUUID(),
            null,
            content.markdown(),
            placement(threadRoot, message.path("reply_broadcast").asBoolean()),
            moveFiles(member, linkedFiles(content)),
            content.buttons(),
            SendOptions.of(hidesPreviews ? extras.withLinksRemoved() : extras));
    return images().attach(member.userId(), submission);
  }

  /** Returns the files that the content refers to, but does not show in a block. */
  private static List<FileId> linkedFiles(SlackContent content) {
    List<FileId> shown = content.extras().blockFiles();
    return FILE_REFERENCE
        .matcher(Objects.requireNonNullElse(content.source(), content.markdown()))
        .results()
        .flatMap(found -> SlackIds.parseFile(found.group(1)).stream())
        .filter(file -> !shown.contains(file))
        .distinct()
        .limit(Attachment.MAX_PER_MESSAGE)
        .toList();
  }

  /** Posts uploaded files. A repeated call for the same files returns the same message. */
  public Message share(
      Membership member, @Nullable Message threadRoot, SlackContent comment, List<FileId> files) {
    moveFiles(member, files);
    UUID clientId = UUID.nameUUIDFromBytes(files.toString().getBytes(StandardCharsets.UTF_8));
    MessageSubmission submission =
        new MessageSubmission(
            member.room().roomId(),
            clientId,
            null,
            comment.markdown(),
            placement(threadRoot, false),
            files,
            comment.buttons(),
            SendOptions.of(comment.extras()));
    return submit(member, images().attach(member.userId(), submission));
  }

  /**
   * Returns the root of the thread for the {@code ts} of any message in it, or null without one.
   */
  public @Nullable Message findThreadRoot(Room room, @Nullable String ts) {
    if (ts == null || ts.isEmpty() || SlackTs.isGreeting(room, ts)) {
      return null;
    }
    Message found =
        new SlackTimestamps(core.stores())
            .find(room, ts)
            .orElseThrow(
                () ->
                    new SlackException(
                        "thread_not_found", "thread_ts must be a message in this channel."));
    Long root = found.placement().threadSeq();
    return root == null ? found : read(room.roomId(), root);
  }

  /** Updates a message. As in Slack, omitted fields are kept, but new text removes the blocks. */
  public Message update(Membership member, Message current, JsonNode fields) {
    requireAuthor(member, current, "cant_update_message");
    ObjectNode merged = SlackContentJson.of(current);
    if (!fields.path("text").asText("").isEmpty() || fields.hasNonNull("markdown_text")) {
      merged.remove(List.of("text", "blocks"));
    }
    fields
        .propertyStream()
        .filter(field -> !field.getValue().isNull())
        .forEach(field -> merged.set(field.getKey(), field.getValue()));
    return replace(member, current, merged);
  }

  /** Replaces the whole content of a message. */
  public Message replace(UserId bot, RoomId room, long seq, JsonNode message) {
    return replace(api.access().requireAuthor(room, bot), read(room, seq), message);
  }

  private Message replace(Membership member, Message current, JsonNode message) {
    if (current.extras().streaming()) {
      throw new SlackException(
          "streaming_state_conflict", "Stop the stream before updating the message.");
    }
    if (current.extras().note() != null) {
      throw new SlackException(
          "cant_update_message", "Edit a shared note through the HTTP API, with its rev.");
    }
    SlackContent content = parser().parse(SlackAudience.of(member), message);
    return change(
        member,
        current,
        new Change.BotUpdate(
            content.markdown(),
            content.buttons(),
            content.source(),
            images().prepareUpdate(current, content.blocks())));
  }

  public void delete(UserId bot, RoomId room, long seq) {
    delete(api.access().requireAuthor(room, bot), read(room, seq));
  }

  /** Deletes a message. As in Slack, a bot can delete only its own. */
  public void delete(Membership member, Message message) {
    requireAuthor(member, message, "cant_delete_message");
    change(member, message, new Change.Delete());
  }

  /** Applies any change, and returns the new state of the message. */
  public Message change(Membership member, Message message, Change change) {
    try {
      return api.messageChanges().submit(member, message.seq(), change);
    } catch (ApiException problem) {
      throw SlackException.translateRule(problem);
    }
  }

  /**
   * Submits a message and waits for its commit. The SDKs repeat a call after any status but 200, so
   * only a message that was certainly not accepted results in 429.
   */
  public Message submit(Membership member, MessageSubmission submission) {
    if (member.outsider()) {
      core.stores()
          .rooms()
          .admitOutsider(member.room().roomId(), member.userId(), core.clock().instant());
    }
    try {
      return api.messageSubmitter()
          .sendAndAwaitCommit(submission, member)
          .orElseThrow(
              () ->
                  new SlackException(
                      "fatal_error",
                      "The message was not committed in time and may still appear."
                          + " Posting it again can duplicate it."));
    } catch (ApiException problem) {
      throw problem.code() == ApiException.Code.BUSY
          ? ApiException.rateLimited(RETRY_AFTER)
          : SlackException.translateRule(problem);
    }
  }

  private static void requireAuthor(Membership member, Message message, String error) {
    if (!message.userId().equals(member.userId())) {
      throw new SlackException(error);
    }
  }

  private static Placement placement(@Nullable Message threadRoot, boolean inRoom) {
    return threadRoot == null
        ? Placement.PLAIN
        : new Placement(null, threadRoot.seq(), inRoom, false);
  }

  private MessageImages images() {
    return new MessageImages(core.stores(), core.ids());
  }

  private SlackContentParser parser() {
    return new SlackContentParser(core.stores());
  }

  private List<FileId> moveFiles(Membership member, List<FileId> files) {
    return new StagedFileStore(core.database())
        .moveToRoom(files, member.userId(), member.room().roomId());
  }

  private Message read(RoomId room, long seq) {
    return core.stores().messages().readRange(room, seq, seq, 1).stream()
        .findFirst()
        .orElseThrow(() -> ApiException.notFound("message"));
  }
}
