package io.kodama.verify.drill;

/**
 * A condition that must hold after the restore.
 *
 * @param cases the number of cases checked; zero proves nothing
 * @param violations the number of cases that violated it
 */
record RestoreCheck(String description, int cases, int violations) {

  boolean passed() {
    return violations == 0 && cases > 0;
  }

  String row() {
    return "| %s | %,d | %s |"
        .formatted(description, cases, violations == 0 ? "0" : "**%,d**".formatted(violations));
  }
}
