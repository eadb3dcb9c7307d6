package io.kodama.verify.workload;

import io.kodama.verify.history.MessageState;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the texts of edited messages. Each text contains a numbered marker, so that leftovers
 * of it can be found anywhere. Thread-safe.
 */
public final class MarkedTexts {

  private final String marker = "w" + UUID.randomUUID().toString().substring(0, 8) + "-";
  private final Pattern number = Pattern.compile(marker + "(\\d+)-");
  private final AtomicLong next = new AtomicLong();

  /** Returns the marker that every text of the run contains. */
  public String marker() {
    return marker;
  }

  long next() {
    return next.getAndIncrement();
  }

  String text(long textNumber) {
    return "春 " + marker + textNumber + "-" + " echo".repeat((int) (textNumber % 5));
  }

  /** Returns the first marker number in a text. */
  long findFirst(String text) {
    return findAll(text).stream().findFirst().orElse(MessageState.NONE);
  }

  /** Returns all marker numbers in a text. */
  public List<Long> findAll(String text) {
    List<Long> all = new ArrayList<>();
    Matcher matcher = number.matcher(text);
    while (matcher.find()) {
      all.add(Long.parseLong(matcher.group(1)));
    }
    return all;
  }
}
