package io.kodama.app.demo;

import io.kodama.model.MessageExtras;
import io.kodama.model.MessageRequest.Kind;
import io.kodama.model.Poll;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One message of the demo script.
 *
 * @param minutesAgo the age of the message when it is seeded
 * @param threadReply whether it replies to the closest preceding line that is not a reply
 */
record Line(
    String username,
    int minutesAgo,
    String text,
    boolean threadReply,
    boolean pinned,
    @Nullable File file,
    List<Reaction> reactions,
    MessageExtras extras,
    @Nullable Request request) {

  /**
   * @param content called only if the file is uploaded
   */
  record File(String name, Supplier<byte[]> content) {}

  record Request(Kind kind, int dueInDays, List<String> usernames) {}

  record Reaction(String emoji, String username) {}

  Line(String username, int minutesAgo, String text) {
    this(username, minutesAgo, text, false, false, null, List.of(), MessageExtras.NONE, null);
  }

  Line inThread() {
    return new Line(username, minutesAgo, text, true, pinned, file, reactions, extras, request);
  }

  Line withPin() {
    return new Line(
        username, minutesAgo, text, threadReply, true, file, reactions, extras, request);
  }

  Line withFile(String name, Supplier<byte[]> content) {
    return new Line(
        username,
        minutesAgo,
        text,
        threadReply,
        pinned,
        new File(name, content),
        reactions,
        extras,
        request);
  }

  Line withPoll(String... options) {
    MessageExtras poll = extras.withPoll(Poll.of(List.of(options), false, false));
    return new Line(
        username, minutesAgo, text, threadReply, pinned, file, reactions, poll, request);
  }

  Line asNote() {
    MessageExtras note = extras.withNote(MessageExtras.Note.NEW);
    return new Line(
        username, minutesAgo, text, threadReply, pinned, file, reactions, note, request);
  }

  Line withRequest(Kind kind, int dueInDays, String... assignees) {
    Request wanted = new Request(kind, dueInDays, List.of(assignees));
    return new Line(
        username, minutesAgo, text, threadReply, pinned, file, reactions, extras, wanted);
  }

  Line withReaction(String emoji, String... usernames) {
    Stream<Reaction> added = Arrays.stream(usernames).map(name -> new Reaction(emoji, name));
    List<Reaction> all = Stream.concat(reactions.stream(), added).toList();
    return new Line(username, minutesAgo, text, threadReply, pinned, file, all, extras, request);
  }
}
