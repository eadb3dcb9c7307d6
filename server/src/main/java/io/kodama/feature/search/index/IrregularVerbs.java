package io.kodama.feature.search.index;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The English verbs whose forms differ in more than their ending. A question about the past has the
 * base form, as in "What did she buy?", and its answer has "bought".
 */
final class IrregularVerbs {

  private static final Map<String, List<String>> FORMS =
      parse(
          """
          begin began begun, break broke broken, bring brought, build built, buy bought,
          catch caught, choose chose chosen, come came, draw drew drawn, drink drank drunk,
          drive drove driven, eat ate eaten, fall fell fallen, feel felt, fight fought, find found,
          fly flew flown, forget forgot forgotten, get got gotten, give gave given, go went gone,
          grow grew grown, hold held, keep kept, know knew known, lead led, leave left, lose lost,
          make made, mean meant, meet met, pay paid, ride rode ridden, run ran, see saw seen,
          sell sold, send sent, sing sang sung, sit sat, sleep slept, speak spoke spoken,
          spend spent, stand stood, steal stole stolen, swim swam swum, take took taken,
          teach taught, tell told, think thought, throw threw thrown, understand understood,
          wake woke woken, wear wore worn, win won, write wrote written
          """);

  private IrregularVerbs() {}

  /** Returns all forms of a folded word, or none if it is not such a verb. */
  static List<String> formsOf(String word) {
    return FORMS.getOrDefault(word, List.of());
  }

  private static Map<String, List<String>> parse(String table) {
    Map<String, List<String>> byForm = new HashMap<>();
    for (String verb : table.split(",", -1)) {
      List<String> forms = List.of(verb.strip().split(" ", -1));
      forms.forEach(form -> byForm.put(form, forms));
    }
    return Map.copyOf(byForm);
  }
}
