package io.kodama.verify.check;

import java.util.List;

/**
 * The result of checking one guarantee.
 *
 * @param guarantee the name of the guarantee
 * @param checked the number of cases checked; zero proves nothing
 * @param violations the number of cases that violated it
 * @param examples some of the violations, shortest first
 * @param note additional information, possibly empty
 */
public record Verdict(
    String guarantee, long checked, long violations, List<Violation> examples, String note) {

  public boolean passed() {
    return violations == 0;
  }
}
