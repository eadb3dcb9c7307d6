package io.kodama.feature.notifications;

import io.kodama.feature.notifications.store.NoticeStore;
import io.kodama.feature.notifications.store.NoticeStore.Member;
import io.kodama.model.Message;
import io.kodama.model.UserId;
import java.util.Collection;

/** Whom messages are for in particular: who is named in them, and who follows their thread. */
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
