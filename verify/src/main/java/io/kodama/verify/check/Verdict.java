package io.kodama.verify.check;

import java.util.List;

/**
 * The result of checking one guarantee.
 *
 * @param promise the name of the guarantee
 * @param checked the number of cases checked; zero proves nothing
 * @param broken the number of cases that violated it
 * @param examples some of the violations, shortest first
 * @param note additional information, possibly empty
 */
public record Verdict(
    String promise, long checked, long broken, List<Violation> examples, String note) {

  public boolean held() {
    return broken == 0;
  }
}
