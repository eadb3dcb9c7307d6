package io.kodama.feature.translations;

import io.kodama.model.Mentions;
import io.kodama.model.Normalization;
import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.model.summary.InlineElement;
import io.kodama.model.summary.SyntaxScanner;
import java.lang.Character.UnicodeScript;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the parts of a Markdown text that a translation must neither change nor add, by the rules
 * with which the web app renders them. Offsets are in UTF-16 code units.
 */
final class Literals {

  private static final String DOMAIN_START = "(?<![A-Za-z0-9-])[A-Za-z0-9-]++\\.";

  /** A domain or a file name. A capital after the dot more often starts a sentence. */
  private static final Pattern DOMAIN = Pattern.compile(DOMAIN_START + "(?=([a-z]{2,}+))");

  private static final Pattern ANY_DOMAIN = Pattern.compile(DOMAIN_START + "(?=([A-Za-z]{2,}+))");

  /** Any link target with a scheme. Browsers also accept malformed ones, such as "http:host". */
  private static final Pattern LINK_TARGET =
      Pattern.compile("]\\(\\s*+(<?[A-Za-z][A-Za-z0-9+.-]*+:[^\\s()]*+)");

  private static final Pattern IMAGE_START = Pattern.compile("!\\[[^\\[\\]]*+]\\(");

  private static final Pattern EMOJI =
      Pattern.compile(
          "(?=\\p{IsExtended_Pictographic}|\\p{IsEmoji_Presentation}|.\\uFE0F?\\u20E3)\\X");

  private Literals() {}

  /** A part of a text. {@code to} is exclusive. */
  record Range(int from, int to) {
    String in(String text) {
      return text.substring(from, to);
    }
  }

  /** Returns the offsets of code, addresses, link targets, domains and emoji. */
  static BitSet offsetsIn(String text) {
    BitSet offsets = new BitSet();
    TextSpans.in(text).forEach(span -> offsets.set(span.from(), span.to()));
    labelledLinks(text).forEach(link -> offsets.set(link.end() + "](".length(), link.to() - 1));
    LINK_TARGET.matcher(text).results().forEach(found -> offsets.set(found.start(1), found.end(1)));
    DOMAIN.matcher(text).results().forEach(found -> offsets.set(found.start(), found.end(1)));
    EMOJI.matcher(text).results().forEach(found -> offsets.set(found.start(), found.end()));
    // No message contains NUL.
    String blanked = Shortcodes.replace(text, name -> "\0".repeat(name.length() + "::".length()));
    for (int at = blanked.indexOf(0); at >= 0; at = blanked.indexOf(0, at + 1)) {
      offsets.set(at);
    }
    return offsets;
  }

  /**
   * Returns everything that may be a mention. A name is taken to end where its script changes,
   * because the next word may follow without a space.
   */
  static List<Range> possibleMentions(String text) {
    List<Range> ranges = new ArrayList<>();
    int from = 0;
    int codePoints = 0;
    for (Mentions.Candidate candidate : Mentions.findCandidates(text)) {
      from = text.offsetByCodePoints(from, candidate.from() - codePoints);
      codePoints = candidate.from();
      Mentions.Name name =
          candidate.names().stream()
              .filter(one -> isPlausibleName(one.text()))
              .findFirst()
              .orElse(candidate.names().getLast());
      ranges.add(new Range(from, text.offsetByCodePoints(from, name.to() - codePoints)));
    }
    return ranges;
  }

  /**
   * Returns whether a translation has exactly the code, addresses, links and emoji shortcodes of
   * its source, and no additional domain or image.
   */
  static boolean arePreserved(String source, String translation) {
    return rendered(source).equals(rendered(translation))
        && domains(source).containsAll(domains(translation))
        && IMAGE_START.matcher(translation).results().count()
            <= IMAGE_START.matcher(source).results().count();
  }

  private static List<String> rendered(String text) {
    List<String> items = new ArrayList<>();
    TextSpans.in(text)
        .forEach(span -> items.add(span.kind() + " " + text.substring(span.from(), span.to())));
    labelledLinks(text).forEach(link -> items.add("link " + link.urlIn(text)));
    LINK_TARGET.matcher(text).results().map(MatchResult::group).forEach(items::add);
    var _ =
        Shortcodes.replace(
            text,
            name -> {
              items.add("emoji " + name);
              return "";
            });
    items.sort(null);
    return items;
  }

  private static Set<String> domains(String text) {
    String visible = Normalization.of(text, Normalizer.Form.NFKC).replaceAll("\\p{Cf}", "");
    return ANY_DOMAIN
        .matcher(visible)
        .results()
        .map(found -> (found.group() + found.group(1)).toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  /** Any other link is an address of {@link TextSpans}. */
  private static List<InlineElement> labelledLinks(String text) {
    return !text.contains("](")
        ? List.of()
        : SyntaxScanner.of(text).elements().stream()
            .filter(link -> link.kind() == InlineElement.Kind.LINK && link.end() < link.to())
            .toList();
  }

  private static boolean isPlausibleName(String name) {
    return !name.endsWith(".")
        && !name.endsWith("-")
        && name.codePoints()
                .filter(Character::isLetter)
                .mapToObj(UnicodeScript::of)
                .filter(script -> script != UnicodeScript.COMMON)
                .distinct()
                .count()
            <= 1;
  }
}
