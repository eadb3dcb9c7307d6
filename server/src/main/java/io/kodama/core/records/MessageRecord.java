package io.kodama.core.records;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.kodama.core.store.MessageFields;
import io.kodama.model.Attachment;
import io.kodama.model.Button;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageRequest;
import io.kodama.model.Poll;
import io.kodama.model.Reaction;
import io.kodama.model.ThreadSummary;
import io.kodama.model.UserId;
import io.kodama.platform.slack.SlackTexts;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that is stored about a message at one time, except the voters of an anonymous poll.
 * Its JSON form is that of the message in the API, plus the fields that clients do not receive.
 *
 * @param responses of all users, whereas the message lists only the last three; those of one kind
 *     are ordered oldest first
 */
public record MessageRecord(
    @JsonUnwrapped Message message,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Response> responses) {

  /** Changes only if a field is removed or changes its meaning. */
  @JsonProperty("record_version")
  int version() {
    return 1;
  }

  @JsonProperty("slack_source")
  @JsonRawValue
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @Nullable String slackSource() {
    return message.extras().source();
  }

  @JsonProperty("links_removed")
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  boolean linksRemoved() {
    return message.extras().linksRemoved();
  }

  /** Returns the users of each reaction. */
  public Map<String, List<UserId>> reactors() {
    Map<String, List<UserId>> reactors = new LinkedHashMap<>();
    for (Reaction one : message.revision().reactions()) {
      reactors.put(
          one.reaction(), usersWith(response -> one.reaction().equals(response.reaction())));
    }
    return reactors;
  }

  public List<Response> votes() {
    return responses.stream().filter(response -> response.type() == Response.Type.VOTE).toList();
  }

  public List<UserId> voters(int option) {
    return usersWith(response -> response.options().contains(option));
  }

  public List<UserId> confirmedBy() {
    return usersWith(response -> response.type() == Response.Type.CONFIRMATION);
  }

  private List<UserId> usersWith(Predicate<Response> filter) {
    return responses.stream().filter(filter).map(Response::userId).toList();
  }

  /** Returns every user that the record names. */
  public Set<UserId> users() {
    MessageExtras extras = message.extras();
    Set<UserId> users = new HashSet<>(usersWith(_ -> true));
    users.add(message.userId());
    message.mentions().stream().flatMap(one -> Stream.ofNullable(one.userId())).forEach(users::add);
    message.revision().reactions().forEach(reaction -> users.addAll(reaction.userIds()));
    Optional.ofNullable(message.revision().replies())
        .map(ThreadSummary::userIds)
        .ifPresent(users::addAll);
    Optional.ofNullable(extras.forwarded())
        .map(MessageExtras.Forwarded::userId)
        .ifPresent(users::add);
    Optional.ofNullable(extras.call()).map(MessageExtras.Call::userIds).ifPresent(users::addAll);
    MessageRequest request = extras.request();
    if (request != null) {
      users.add(request.requesterOf(message));
      request.assignees().forEach(assignee -> users.add(assignee.userId()));
    }
    Optional.ofNullable(extras.note()).map(MessageExtras.Note::editor).ifPresent(users::add);
    options().forEach(option -> users.addAll(option.userIds()));
    return users;
  }

  /** Returns, unabridged, all texts that a reader of the message sees. */
  public List<String> visibleTexts() {
    MessageExtras extras = message.extras();
    return Stream.of(
            Stream.of(message.content()),
            Stream.ofNullable(extras.forwarded()).map(MessageExtras.Forwarded::content),
            message.allFiles().stream().map(Attachment::name),
            options().stream().map(Poll.Option::text),
            message.buttons().stream().map(Button::label),
            Stream.ofNullable(extras.blocks())
                .flatMap(SlackTexts::visibleIn)
                .filter(text -> !message.content().contains(text)),
            extras.links().stream()
                .flatMap(
                    link -> Stream.of(link.url(), link.site(), link.title(), link.description())),
            message.revision().reactions().stream().map(Reaction::reaction))
        .flatMap(texts -> texts)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /**
   * Keeps what the API shows a member: all reactions, each option's last voters and the
   * confirmations of current members, but no Slack source.
   */
  public MessageRecord visibleToMember(Set<UserId> members) {
    return new MessageRecord(
        MessageFields.CLIENT.select(message),
        responses.stream().flatMap(response -> visiblePart(response, members).stream()).toList());
  }

  private Optional<Response> visiblePart(Response response, Set<UserId> members) {
    UserId user = response.userId();
    return switch (response.type()) {
      case REACTION -> Optional.of(response);
      case CONFIRMATION -> members.contains(user) ? Optional.of(response) : Optional.empty();
      case VOTE -> {
        List<Integer> listed =
            response.options().stream()
                .filter(i -> options().get(i).userIds().contains(user))
                .toList();
        yield listed.isEmpty()
            ? Optional.empty()
            : Optional.of(new Response(user, Response.Type.VOTE, null, listed));
      }
    };
  }

  private List<Poll.Option> options() {
    Poll poll = message.extras().poll();
    return poll == null ? List.of() : poll.options();
  }
}
