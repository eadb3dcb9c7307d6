package io.kodama.feature.search.index;

import io.kodama.model.Message;
import io.kodama.model.MessageExtras;
import java.util.ArrayList;
import java.util.List;

/** The searchable texts of a message besides its content. Matches in them are not highlighted. */
public final class SecondaryTexts {

  private SecondaryTexts() {}

  /** Returns the file names, the poll options and the forwarded text. */
  public static List<String> of(Message message) {
    List<String> texts = new ArrayList<>();
    message.allFiles().forEach(file -> texts.add(file.name()));
    MessageExtras extras = message.extras();
    if (extras.poll() != null) {
      extras.poll().options().forEach(option -> texts.add(option.text()));
    }
    if (extras.forwarded() != null && !extras.forwarded().content().equals(message.content())) {
      texts.add(extras.forwarded().content());
    }
    return texts;
  }
}
