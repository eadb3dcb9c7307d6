package io.kodama.feature.importexport.imports;

import io.kodama.model.Attachment;
import io.kodama.model.MessageExtras;
import io.kodama.model.MessageExtras.Confirmations;
import io.kodama.model.MessageExtras.Forwarded;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.Poll;
import io.kodama.model.UserId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The extras of a message in a Kodama export. Users, rooms and messages have their source ids.
 * Counts include the responses whose users are not listed.
 */
public record SourceExtras(
    @Nullable SourcePoll poll,
    @Nullable SourceConfirmations confirmations,
    @Nullable SourceForward forward,
    List<Link> links,
    boolean linksRemoved,
    @Nullable SourceCall call,
    boolean interrupted,
    @Nullable String slackSource,
    @Nullable String blocks,
    @Nullable String data,
    @Nullable SourceRequest request,
    @Nullable SourceNote note) {

  public static final SourceExtras NONE =
      new SourceExtras(
          null, null, null, List.of(), false, null, false, null, null, null, null, null);

  static final SourceExtras NOTE =
      new SourceExtras(
          null,
          null,
          null,
          List.of(),
          false,
          null,
          false,
          null,
          null,
          null,
          null,
          new SourceNote(null, false));

  /**
   * @param editor the last editor, if any
   */
  public record SourceNote(@Nullable String editor, boolean coedited) {}

  /**
   * @param votes oldest first
   */
  public record SourcePoll(
      List<SourceOption> options,
      boolean multiple,
      boolean anonymous,
      boolean closed,
      List<SourceVote> votes) {}

  public record SourceOption(String text, long count) {}

  public record SourceVote(String user, Set<Integer> options) {}

  public record SourceConfirmations(long count, List<String> users) {}

  public record SourceCall(long durationSeconds, List<String> users, boolean missed) {}

  /** The last three components are null unless the original message is in a channel. */
  public record SourceForward(
      long atMillis,
      String text,
      List<SourceFile> files,
      @Nullable String author,
      @Nullable String room,
      @Nullable String message) {}

  List<SourceFile> forwardedFiles() {
    return forward == null ? List.of() : forward.files();
  }

  /**
   * Returns the state in which the message is first stored. {@link MessageChangeImporter} then adds
   * the responses of known users and closes the poll, and {@link ForwardLinker} links the original
   * message.
   */
  MessageExtras initialState(SourceAccounts accounts, List<Attachment> storedFiles) {
    MessageExtras extras =
        linksRemoved ? MessageExtras.NONE.withLinksRemoved() : MessageExtras.NONE.withLinks(links);
    if (poll != null) {
      extras = extras.withPoll(withoutKnownVoters(poll, accounts));
    }
    if (confirmations != null) {
      long known =
          confirmations.users().stream().filter(user -> accounts.sourceUser(user) != null).count();
      extras =
          extras.withConfirmations(
              new Confirmations(Math.max(0, confirmations.count() - known), null));
    }
    if (forward != null) {
      String author = forward.author();
      UserId user = author == null ? null : accounts.userId(author);
      Instant time = Instant.ofEpochMilli(forward.atMillis());
      extras =
          extras.withForwarded(new Forwarded(time, forward.text(), storedFiles, user, null, null));
    }
    if (call != null) {
      List<UserId> users =
          call.users().stream().map(accounts::userId).filter(Objects::nonNull).toList();
      extras =
          extras.withCall(new MessageExtras.Call(call.durationSeconds(), users, call.missed()));
    }
    if (note != null) {
      UserId editor = note.editor() == null ? null : accounts.userId(note.editor());
      extras = extras.withNote(new MessageExtras.Note(editor, note.coedited()));
    }
    return extras
        .withRequest(request == null ? null : request.toRequest(accounts))
        .withStream(interrupted ? new MessageExtras.StreamState.Ended(0, true) : null)
        .withSource(slackSource)
        .withBlocks(blocks)
        .withData(data);
  }

  private static Poll withoutKnownVoters(SourcePoll source, SourceAccounts accounts) {
    List<Poll.Option> options = new ArrayList<>();
    for (SourceOption option : source.options()) {
      int index = options.size();
      long known =
          source.votes().stream()
              .filter(vote -> vote.options().contains(index))
              .filter(vote -> accounts.sourceUser(vote.user()) != null)
              .count();
      options.add(
          new Poll.Option(option.text(), Math.max(0, option.count() - known), List.of(), null));
    }
    return new Poll(options, source.multiple(), source.anonymous(), false);
  }
}
