package io.kodama.model.spelling;

import io.kodama.model.Normalization;
import java.text.Normalizer;
import java.util.regex.Pattern;

/** Converts between the two German spellings of an umlaut, as in Müller and Mueller. */
public final class Umlauts {

  private static final Pattern DIAERESIS = Pattern.compile("(?i)(?<=[aou])\u0308");

  /** Excludes the "ue" of Quelle, Mauer and Feuer, and the end of a word. */
  private static final Pattern SPELLED_OUT = Pattern.compile("(?<=[ao]|(?<![qae])u)e(?=[a-z])");

  private Umlauts() {}

  public static boolean occurIn(String text) {
    return DIAERESIS.matcher(Normalization.of(text, Normalizer.Form.NFD)).find();
  }

  /** Replaces ä, ö and ü with ae, oe and ue. The result is decomposed. */
  public static String expand(String text) {
    return DIAERESIS.matcher(Normalization.of(text, Normalizer.Form.NFD)).replaceAll("e");
  }

  /** Replaces ae, oe and ue in a folded text with the folded umlauts a, o and u. */
  public static String contract(String folded) {
    return SPELLED_OUT.matcher(folded).replaceAll("");
  }
}
