package io.kodama.core.store;

import io.kodama.core.store.MessageChangeRules.StoredResponse;
import io.kodama.core.store.MessageChangeRules.Verdict;
import io.kodama.core.store.MessageChangeStore.Change;
import io.kodama.core.store.MessageChangeStore.ChangeRequest;
import io.kodama.core.store.MessageChangeStore.RejectionReason;
import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.Poll;
import io.kodama.model.UserId;

/** The part of {@link MessageChangeRules} for polls, confirmations and link previews. */
final class MessageExtrasRules {
  private MessageExtrasRules() {}

  /**
   * Rejects any change after which a response would endorse a text that its user has not seen. It
   * compares the two states, so it also covers new kinds of change.
   */
  static Verdict protectResponses(Message before, Change change, Verdict.Changed verdict) {
    if (change instanceof Change.Response response
        && response.choices() != 0
        && response.seenContent() != null
        && !before.content().equals(response.seenContent())) {
      return new Verdict.Rejected(RejectionReason.TEXT_CHANGED);
    }
    Message after = verdict.message();
    return after.extras().hasResponses() && hasNewText(before, after)
        ? new Verdict.Rejected(RejectionReason.HAS_RESPONSES)
        : verdict;
  }

  /** Removing buttons adds no text. */
  private static boolean hasNewText(Message before, Message after) {
    String source = after.extras().source();
    return !after.content().equals(before.content())
        || !before.buttons().containsAll(after.buttons())
        || (source != null && !source.equals(before.extras().source()));
  }

  static Verdict vote(Message message, UserId user, Change.Vote vote, StoredResponse stored) {
    Poll poll = message.extras().poll();
    if (message.isDeleted()) {
      return vote.options().isEmpty()
          ? new Verdict.Unchanged()
          : new Verdict.Rejected(RejectionReason.DELETED);
    }
    if (poll == null) {
      return new Verdict.Rejected(RejectionReason.NO_POLL);
    }
    if (poll.closed()) {
      return new Verdict.Rejected(RejectionReason.POLL_CLOSED);
    }
    if ((vote.options().size() > 1 && !poll.multiple())
        || vote.options().stream().anyMatch(index -> index < 0 || index >= poll.options().size())) {
      return new Verdict.Rejected(RejectionReason.BAD_VOTE);
    }
    int before = stored.choices();
    boolean isHidden =
        poll.anonymous() && before != 0 && !stored.origin().isVisibleTo(vote.credential());
    if (isHidden && !stored.origin().isReplaceableBy(vote.credential())) {
      // An error for a withdrawal would let a caller watch, unnoticed, for the moment of the vote.
      return vote.options().isEmpty()
          ? new Verdict.Unchanged()
          : new Verdict.Rejected(RejectionReason.ALREADY_VOTED);
    }
    // Repeating a hidden vote is a change, because it makes the vote visible to this credential.
    return vote.choices() == before && !isHidden
        ? new Verdict.Unchanged()
        : new Verdict.Changed(
            message.with(message.extras().withPoll(poll.withVote(user, before, vote.choices()))));
  }

  static Verdict confirm(Message message, UserId user, Change.Confirm confirm, int before) {
    Confirmations confirmations = message.extras().confirmations();
    if (message.isDeleted()) {
      return confirm.on() ? new Verdict.Rejected(RejectionReason.DELETED) : new Verdict.Unchanged();
    }
    if (confirmations == null || message.userId().equals(user)) {
      return new Verdict.Rejected(RejectionReason.CANNOT_CONFIRM);
    }
    long count = confirmations.count() + confirm.choices() - before;
    return change(message, message.extras().withConfirmations(new Confirmations(count, null)));
  }

  static Verdict eraseVoter(Message message, UserId user) {
    Poll poll = message.extras().poll();
    return poll == null
        ? new Verdict.Unchanged()
        : change(message, message.extras().withPoll(poll.withVote(user, 0, 0)));
  }

  static Verdict closePoll(Message message, ChangeRequest request) {
    Poll poll = message.extras().poll();
    if (poll == null) {
      return new Verdict.Rejected(
          message.isDeleted() ? RejectionReason.DELETED : RejectionReason.NO_POLL);
    }
    return message.userId().equals(request.userId()) || request.isModerator()
        ? change(message, message.extras().withPoll(poll.asClosed()))
        : new Verdict.Rejected(RejectionReason.CANNOT_CLOSE);
  }

  static Verdict setLinks(Message message, Change.SetLinks update) {
    return message.isDeleted()
            || message.extras().linksRemoved()
            || !message.content().equals(update.forContent())
        ? new Verdict.Unchanged()
        : change(message, message.extras().withLinks(update.links()));
  }

  static Verdict removeLinks(Message message, UserId user) {
    if (!message.userId().equals(user)) {
      return new Verdict.Rejected(RejectionReason.NOT_ALLOWED);
    }
    return message.isDeleted()
        ? new Verdict.Unchanged()
        : change(message, message.extras().withLinksRemoved());
  }

  static Verdict change(Message message, MessageExtras extras) {
    return extras.equals(message.extras())
        ? new Verdict.Unchanged()
        : new Verdict.Changed(message.with(extras));
  }
}
