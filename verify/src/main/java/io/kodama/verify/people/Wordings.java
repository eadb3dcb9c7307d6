package io.kodama.verify.people;

import io.kodama.verify.history.State;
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
public final class Wordings {

  private final String mark = "w" + UUID.randomUUID().toString().substring(0, 8) + "-";
  private final Pattern number = Pattern.compile(mark + "(\\d+)-");
  private final AtomicLong next = new AtomicLong();

  /** Returns the marker that every text of the run contains. */
  public String mark() {
    return mark;
  }

  long next() {
    return next.getAndIncrement();
  }

  String text(long wording) {
    return "春 " + mark + wording + "-" + " echo".repeat((int) (wording % 5));
  }

  /** Returns the first marker number in a text. */
  long in(String text) {
    return all(text).stream().findFirst().orElse(State.NONE);
  }

  /** Returns all marker numbers in a text. */
  public List<Long> all(String text) {
    List<Long> all = new ArrayList<>();
    Matcher matcher = number.matcher(text);
    while (matcher.find()) {
      all.add(Long.parseLong(matcher.group(1)));
    }
    return all;
  }
}
