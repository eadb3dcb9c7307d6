package io.kodama.feature.slack.chat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.core.audit.Exemption;
import io.kodama.core.rest.ApiException;
import io.kodama.core.store.MessageChangeStore;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.Right;
import io.kodama.feature.emoji.CustomEmojiStore;
import io.kodama.feature.slack.api.SlackException;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.feature.slack.api.SlackMethod;
import io.kodama.feature.slack.api.SlackMethods;
import io.kodama.feature.slack.api.SlackRequest;
import io.kodama.feature.slack.chat.ChatContext.Target;
import io.kodama.model.EmojiName;
import io.kodama.model.Message;
import io.kodama.model.Reaction;
import io.kodama.model.ReactionText;
import io.kodama.model.UserId;
import io.kodama.platform.db.Slice;
import io.kodama.platform.slack.EmojiNames;
import java.util.List;

/** Adds, removes and lists reactions. */
public record ReactionMethods(ChatContext context) implements SlackMethods {
  private static final int MAX_LISTED_USERS = 1_000;

  @Override
  public List<SlackMethod> methods() {
    return List.of(
        SlackMethod.of("reactions.add", Right.WRITE, request -> react(request, true))
            .notAudited(Exemption.CONVERSATION),
        SlackMethod.of("reactions.remove", Right.WRITE, request -> react(request, false))
            .notAudited(Exemption.CONVERSATION),
        SlackMethod.of("reactions.get", Right.READ, this::get));
  }

  private ObjectNode react(SlackRequest request, boolean add) {
    String name = request.requiredText("name").replaceAll("^:|:$", "");
    Target target = context.requireTarget(request, "timestamp");
    List<Reaction> present =
        store()
            .withOwnReactions(request.viewer(), List.of(target.message()))
            .getFirst()
            .revision()
            .reactions();
    String reaction = resolve(name, present);
    boolean hasReacted =
        present.stream()
            .anyMatch(one -> one.reaction().equals(reaction) && Boolean.TRUE.equals(one.mine()));
    if (hasReacted == add) {
      throw new SlackException(add ? "already_reacted" : "no_reaction");
    }
    try {
      context.messages().change(target.member(), target.message(), new Change.React(reaction, add));
    } catch (ApiException problem) {
      throw problem.code() == ApiException.Code.INVALID
          ? new SlackException("too_many_emoji", problem.detail())
          : problem;
    }
    return SlackJson.ok();
  }

  /** Accepts a standard emoji, a custom emoji, or a word with which a member has reacted. */
  private String resolve(String name, List<Reaction> present) {
    CustomEmojiStore custom = new CustomEmojiStore(context.core().database());
    return EmojiNames.findEmoji(name)
        .or(
            () ->
                present.stream()
                    .map(Reaction::reaction)
                    .filter(one -> EmojiNames.toSlackName(one).equals(name))
                    .findFirst())
        .or(() -> EmojiName.of(name).flatMap(custom::find).map(emoji -> ":" + emoji.name() + ":"))
        .flatMap(ReactionText::of)
        .orElseThrow(() -> new SlackException("invalid_name"));
  }

  private ObjectNode get(SlackRequest request) {
    Target target = context.requireTarget(request, "timestamp");
    Message message = target.message();
    List<Reaction> complete =
        message.revision().reactions().stream()
            .map(reaction -> withAllUsers(message, reaction))
            .toList();
    return SlackJson.ok()
        .put("type", "message")
        .put("channel", target.channel())
        .set("message", context.json(request).toJson(message.withReactions(complete)));
  }

  private Reaction withAllUsers(Message message, Reaction reaction) {
    Slice<UserId> users =
        store()
            .listReactors(
                message.roomId(), message.seq(), reaction.reaction(), null, MAX_LISTED_USERS);
    return new Reaction(reaction.reaction(), reaction.count(), users.items());
  }

  private MessageChangeStore store() {
    return context.core().stores().changes();
  }
}
