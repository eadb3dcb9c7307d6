package io.kodama.core.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.core.room.MemberStateStore.MemberState;
import io.kodama.model.UserId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The fields of a room that describe the caller's unread mentions, threads and notifications. */
record MemberStateView(
    int unreadMentions,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MentionView> mentions,
    long unreadThreads,
    RoomNotificationsView notificationSettings) {

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record MentionView(long seq, @Nullable UserId userId, @Nullable Long threadSeq) {}

  static @Nullable MemberStateView of(@Nullable MemberState state) {
    return state == null
        ? null
        : new MemberStateView(
            state.mentions().size(),
            state.mentions().stream()
                .map(
                    mention ->
                        new MentionView(mention.seq(), mention.userId(), mention.threadSeq()))
                .toList(),
            state.unreadThreads(),
            RoomNotificationsView.of(state.notifications()));
  }
}
