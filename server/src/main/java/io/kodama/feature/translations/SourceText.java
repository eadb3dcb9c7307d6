package io.kodama.feature.translations;

import io.kodama.feature.translations.Literals.Range;
import io.kodama.model.Message;
import io.kodama.model.MessageText;
import io.kodama.model.Poll;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One text of a message. Each is translated separately, so that a forwarded text cannot affect its
 * comment, and a poll's options keep their order.
 *
 * @param mentions the ranges of the message's user mentions, followed by its group mentions
 */
record SourceText(String text, List<Range> mentions) {
  static final int OWN = 0;
  static final int FORWARDED = 1;
  static final int FIRST_OPTION = 2;

  /**
   * Returns a message's texts at the indexes above. A missing text is empty, as is the content of a
   * call, a file or an application's own type.
   */
  static List<SourceText> of(Message message) {
    String own = MessageText.isText(message.messageType()) ? message.ownText() : "";
    List<SourceText> texts = new ArrayList<>();
    texts.add(new SourceText(own, own.isEmpty() ? List.of() : mentionsOf(message)));
    texts.add(new SourceText(message.extras().forwardedText(), List.of()));
    Poll poll = message.extras().poll();
    if (poll != null) {
      poll.options().forEach(option -> texts.add(new SourceText(option.text(), List.of())));
    }
    return texts;
  }

  private static List<Range> mentionsOf(Message message) {
    String text = message.content();
    return Stream.concat(
            message.mentions().stream().map(one -> range(text, one.from(), one.to())),
            message.extras().groupMentions().stream().map(one -> range(text, one.from(), one.to())))
        .toList();
  }

  private static Range range(String text, int fromCodePoint, int toCodePoint) {
    int from = text.offsetByCodePoints(0, fromCodePoint);
    return new Range(from, text.offsetByCodePoints(from, toCodePoint - fromCodePoint));
  }
}
