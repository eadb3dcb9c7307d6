package io.kodama.core.rules;

import io.kodama.core.permissions.TeamPermission;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.EventPublishers;
import io.kodama.model.MessageExtras;
import io.kodama.model.Poll;
import io.kodama.model.Role;
import io.kodama.model.RoomType;
import io.kodama.model.UserId;
import io.kodama.platform.slack.SlackTexts;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Something that a user, a bot or a webhook does in a room. {@link RoomPolicy} decides whether it
 * may.
 */
public sealed interface RoomAction {

  /** Returns the texts that the action shows to other users. A test fails if one is left out. */
  default Stream<String> texts() {
    return Stream.empty();
  }

  /** Returns the other users whom the action puts into a room. */
  default List<UserId> addedUsers() {
    return List.of();
  }

  /** Returns the entry of the permission table that the actor needs, or null. */
  default @Nullable TeamPermission permission() {
    return null;
  }

  /**
   * Sends, schedules or forwards a message, or starts a stream.
   *
   * @param inRoom false for a reply that is shown only in its thread
   */
  record Post(String content, boolean inRoom, List<Button> buttons, MessageExtras extras)
      implements RoomAction {
    /** Creates a plain message. */
    public Post(String content) {
      this(content, true, List.of(), MessageExtras.NONE);
    }

    @Override
    public Stream<String> texts() {
      return buttons.isEmpty() && extras.isEmpty()
          ? Stream.of(content)
          : Stream.concat(textsOf(content, buttons, extras.source()), textsOf(extras));
    }
  }

  /** Replaces the content of a message: an edit, a bot's update, or the end of a stream. */
  record Edit(@Nullable String content, List<Button> buttons, @Nullable String source)
      implements RoomAction {
    @Override
    public Stream<String> texts() {
      return textsOf(content, buttons, source);
    }
  }

  /**
   * Shows a bot's text that is not stored: an ephemeral message, a status, or a piece of a stream.
   */
  record ShowEphemeral(@Nullable String content, List<Button> buttons, @Nullable String source)
      implements RoomAction {
    public ShowEphemeral(@Nullable String content) {
      this(content, List.of(), null);
    }

    @Override
    public Stream<String> texts() {
      return textsOf(content, buttons, source);
    }
  }

  record PreviewLink(MessageExtras.Link link) implements RoomAction {
    @Override
    public Stream<String> texts() {
      return textsOf(link);
    }
  }

  /** Posts through an incoming webhook under another name than the webhook's. */
  record OverrideSender(String name) implements RoomAction {
    @Override
    public Stream<String> texts() {
      return Stream.of(name);
    }
  }

  /** Uploads a file, or gives it a title. */
  record Upload(String name) implements RoomAction {
    @Override
    public Stream<String> texts() {
      return Stream.of(name);
    }
  }

  record React(String reaction) implements RoomAction {
    @Override
    public Stream<String> texts() {
      return Stream.of(reaction);
    }
  }

  /**
   * Votes, confirms, presses a button, or runs a slash command, whose text only the bot receives.
   */
  record Respond() implements RoomAction {}

  /** Deletes a message, a reaction, a vote, a confirmation or link previews, or closes a poll. */
  record Retract() implements RoomAction {}

  /** Deletes another member's message, or closes their poll. */
  record Moderate() implements RoomAction {}

  /**
   * Pins a message.
   *
   * @param promotes whether the pin amounts to a post, because the message is the member's own or
   *     is shown only in a thread
   */
  record Pin(boolean promotes) implements RoomAction {}

  record Unpin() implements RoomAction {}

  record Typing() implements RoomAction {}

  /** Publishes a live event. Its data is for applications, and is not a visible text. */
  record PublishEvent(EventPublishers publishers) implements RoomAction {}

  /** Subscribes to the live events of a channel without joining it. */
  record Watch() implements RoomAction {}

  /** Starts a call or an external meeting, which rings and leaves a message. */
  record StartCall() implements RoomAction {}

  record JoinCall() implements RoomAction {}

  record OpenDirect(UserId peer) implements RoomAction {
    @Override
    public List<UserId> addedUsers() {
      return List.of(peer);
    }
  }

  /** Changes the user's own name, profile, status or avatar, which the user's rooms show. */
  record EditProfile() implements RoomAction {}

  /** Creates a group or a channel. */
  record CreateRoom(RoomType type, @Nullable String name, List<UserId> addedUsers)
      implements RoomAction {
    @Override
    public @Nullable TeamPermission permission() {
      return type == RoomType.CHANNEL ? TeamPermission.CREATE_CHANNELS : null;
    }

    @Override
    public Stream<String> texts() {
      return Stream.ofNullable(name);
    }
  }

  /** Joins a channel. Users may join an archived one, because only members can read it. */
  record Join(boolean asBot) implements RoomAction {}

  record Leave() implements RoomAction {}

  record AddMember(UserId user) implements RoomAction {
    @Override
    public List<UserId> addedUsers() {
      return List.of(user);
    }
  }

  /** Creates an invitation to the room. */
  record Invite() implements RoomAction {}

  /** Removes or bans a user who has this role. */
  record RemoveMember(Role role) implements RoomAction {}

  /** Makes a membership independent of user groups, or dependent on them again. */
  record SetDirectSource(boolean on) implements RoomAction {}

  /** Appoints or demotes a room admin, or transfers ownership. */
  record ChangeRole() implements RoomAction {}

  record SetTopic(String topic) implements RoomAction {
    @Override
    public Stream<String> texts() {
      return Stream.of(topic);
    }
  }

  /** Sets the room's name or purpose. */
  record Describe(String text) implements RoomAction {
    @Override
    public Stream<String> texts() {
      return Stream.of(text);
    }
  }

  /** Sets slow mode, or who may post, manage the room or publish live events. */
  record Configure() implements RoomAction {}

  /** Adds an incoming webhook, or adds or confirms an outgoing one, which has no name. */
  record AddWebhook(@Nullable String name) implements RoomAction {
    @Override
    public TeamPermission permission() {
      return TeamPermission.ADD_WEBHOOKS;
    }

    @Override
    public Stream<String> texts() {
      return Stream.ofNullable(name);
    }
  }

  /** Lists or deletes incoming webhooks. A group message can have those of its former owner. */
  record RemoveWebhook() implements RoomAction {}

  /** Any other task of a room admin, such as lifting a ban or deleting an outgoing webhook. */
  record Administer() implements RoomAction {}

  /** Downloads all messages and files of the room. */
  record Export() implements RoomAction {
    @Override
    public TeamPermission permission() {
      return TeamPermission.EXPORT_ROOMS;
    }
  }

  record SetRetention() implements RoomAction {}

  record Archive() implements RoomAction {}

  /** Unarchives the room. A group message is archived by an import, or by its former owner. */
  record Unarchive() implements RoomAction {}

  record MakePrivate() implements RoomAction {}

  record DeleteRoom() implements RoomAction {}

  private static Stream<String> textsOf(
      @Nullable String content, List<Button> buttons, @Nullable String source) {
    return Stream.of(
            Stream.ofNullable(content),
            buttons.stream().map(Button::label),
            Stream.ofNullable(source).flatMap(SlackTexts::visibleIn))
        .flatMap(texts -> texts);
  }

  private static Stream<String> textsOf(MessageExtras extras) {
    return Stream.of(
            Stream.ofNullable(extras.poll())
                .flatMap(poll -> poll.options().stream())
                .map(Poll.Option::text),
            Stream.ofNullable(extras.forwarded()).flatMap(RoomAction::textsOf),
            extras.links().stream().flatMap(RoomAction::textsOf))
        .flatMap(texts -> texts);
  }

  private static Stream<String> textsOf(MessageExtras.Forwarded copy) {
    return Stream.concat(Stream.of(copy.content()), copy.files().stream().map(Attachment::name));
  }

  private static Stream<String> textsOf(MessageExtras.Link link) {
    return Stream.of(link.title(), link.description(), link.site()).filter(Objects::nonNull);
  }
}
