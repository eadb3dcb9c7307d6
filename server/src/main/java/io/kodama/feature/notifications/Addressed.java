package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Member;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.Collection;

/**
 * The users that messages specifically address: those mentioned, and those who follow the thread.
 */
record Addressed(Named named, Followed followed) {

  static Addressed in(Collection<Message> messages, NoticeStore store) {
    return new Addressed(Named.in(messages, store), Followed.in(messages, store));
  }

  boolean names(Message message, Member member) {
    return named.in(message, member);
  }

  boolean has(Message message, UserId user, Member member) {
    return names(message, member) || followed.by(user, message);
  }
}
