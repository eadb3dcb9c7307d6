package io.kodama.verify.drill;

/**
 * A condition that must hold after the restore.
 *
 * @param cases the number of cases checked; zero proves nothing
 * @param broken the number of cases that violated it
 */
record Check(String what, int cases, int broken) {

  boolean held() {
    return broken == 0 && cases > 0;
  }

  String row() {
    return "| %s | %,d | %s |"
        .formatted(what, cases, broken == 0 ? "0" : "**%,d**".formatted(broken));
  }
}
