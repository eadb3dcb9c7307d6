package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.AuthorBlocks;
import io.kodama.feature.notifications.store.PendingNotificationStore;
import io.kodama.feature.notifications.store.PendingNotificationStore.Member;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.Collection;

/**
 * The users that messages specifically address: those mentioned, and those who follow the thread.
 * Users who blocked the author are notified only of the backend's notices.
 */
record MessageAddressees(
    ResolvedMentions mentions, ThreadFollowers threadFollowers, AuthorBlocks blocks) {

  /** Omits the followers of threads. */
  static MessageAddressees load(Collection<Message> messages, PendingNotificationStore store) {
    return new MessageAddressees(
        ResolvedMentions.in(messages, store),
        ThreadFollowers.NONE,
        AuthorBlocks.load(messages, store.database()));
  }

  MessageAddressees with(ThreadFollowers followers) {
    return new MessageAddressees(mentions, followers, blocks);
  }

  boolean isMentioned(Message message, Member member) {
    return mentions.in(message, member) || member.keywordSeqs().contains(message.seq());
  }

  boolean isAddressed(Message message, UserId user, Member member) {
    return isMentioned(message, member) || threadFollowers.isUnreadFor(user, message);
  }
}
