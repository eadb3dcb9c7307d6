package io.kodama.feature.importexport.exports;

import io.kodama.core.store.MessageChangeStore.OwnReaction;
import io.kodama.model.Poll;
import io.kodama.model.UserId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The votes and confirmations whose users an export names, oldest first. Has no anonymous vote. */
record ExportedResponses(List<Vote> votes, List<UserId> confirmedBy) {

  record Vote(UserId user, List<Integer> options) {}

  static ExportedResponses of(List<OwnReaction> responses) {
    return new ExportedResponses(
        responses.stream()
            .filter(one -> one.reaction().equals(OwnReaction.VOTE))
            .map(one -> new Vote(one.userId(), one.options()))
            .toList(),
        responses.stream()
            .filter(one -> one.reaction().equals(OwnReaction.CONFIRMATION))
            .map(OwnReaction::userId)
            .toList());
  }

  /** Keeps what the API shows: each option's last voters, and current members' confirmations. */
  ExportedResponses visibleToMember(@Nullable Poll poll, Set<UserId> members) {
    List<Poll.Option> options = poll == null ? List.of() : poll.options();
    List<Vote> visible = new ArrayList<>();
    for (Vote vote : votes) {
      List<Integer> listed =
          vote.options().stream()
              .filter(i -> options.get(i).userIds().contains(vote.user()))
              .toList();
      if (!listed.isEmpty()) {
        visible.add(new Vote(vote.user(), listed));
      }
    }
    return new ExportedResponses(visible, confirmedBy.stream().filter(members::contains).toList());
  }

  List<UserId> voters(int option) {
    return votes.stream().filter(vote -> vote.options().contains(option)).map(Vote::user).toList();
  }
}
