package io.kodama.slack;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Slack's own marks in a text: one asterisk for bold, one tilde for struck, addresses and names
 * between angle brackets, and the three signs that are escaped. What stands in code stays as it is.
 */
final class Mrkdwn {

  /** Code, and what stands between angle brackets. */
  private static final Pattern PIECE =
      Pattern.compile(
          "```(?<block>.*?)```|`(?<code>[^`\n]+)`|<(?<token>[^<>\n]*)>", Pattern.DOTALL);

  private static final Pattern TOKEN = Pattern.compile("<[^<>\n]*+>");
  private static final Pattern LINK_IN_CODE = Pattern.compile("<([^<>|\n]++)(?:\\|[^<>\n]*+)?>");
  private static final Pattern OUTER_LINE_BREAK = Pattern.compile("^\n|\n$");
  private static final String GROUP = "subteam^";

  private static final String BEFORE = "(?<![\\p{L}\\p{N}%1$s])";
  private static final String MARKED = "%1$s(?=[^\\s%1$s])([^%1$s\n]*[^\\s%1$s])%1$s";
  private static final String AFTER = "(?![\\p{L}\\p{N}%1$s])";
  private static final Pattern BOLD = Pattern.compile((BEFORE + MARKED + AFTER).formatted("\\*"));
  private static final Pattern STRUCK = Pattern.compile((BEFORE + MARKED + AFTER).formatted("~"));
  private static final Pattern EMOJI =
      Pattern.compile(":([\\p{L}\\p{N}_+'-]{1,100}(?:::skin-tone-[2-6](?:-[2-6])?)?):");

  /** Stands for a piece that is done; no text has it. */
  private static final char HOLE = '\uFDD2';

  private static final Pattern HOLES = Pattern.compile("\uFDD2");

  private static final Set<String> EVERYBODY = Set.of("here", "channel", "everyone");

  private Mrkdwn() {}

  static String toMarkdown(String text, Names names) {
    List<String> pieces = new ArrayList<>();
    String open =
        PIECE
            .matcher(text.replace(HOLE, ' '))
            .replaceAll(
                found -> {
                  pieces.add(piece(found.group(), found.group(1), found.group(3), names));
                  return String.valueOf(HOLE);
                });
    String marked = STRUCK.matcher(BOLD.matcher(open).replaceAll("**$1**")).replaceAll("~~$1~~");
    String shown = emoji(plain(marked), names::emoji);
    var next = pieces.iterator();
    return HOLES.matcher(shown).replaceAll(hole -> Matcher.quoteReplacement(next.next()));
  }

  /** Resolves mentions, links, emoji and escapes, and leaves the formatting marks as they are. */
  static String toPlainText(String text, Names names) {
    return replace(
        TOKEN,
        text,
        token -> token(token.substring(1, token.length() - 1), names, Mrkdwn::plainLink),
        rest -> emoji(plain(rest), names::emoji));
  }

  /** Replaces emoji names such as {@code :rocket:}. */
  static String emoji(String text, UnaryOperator<String> byName) {
    return EMOJI
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(byName.apply(found.group(1))));
  }

  static String emojiOutsideCode(String markdown, Names names) {
    return replace(PIECE, markdown, code -> code, rest -> emoji(rest, names::emoji));
  }

  /** Converts each match with one function and the text between the matches with another. */
  private static String replace(
      Pattern pattern, String text, UnaryOperator<String> matches, UnaryOperator<String> rest) {
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Matcher match = pattern.matcher(text); match.find(); from = match.end()) {
      result.append(rest.apply(text.substring(from, match.start())));
      result.append(matches.apply(match.group()));
    }
    return result.append(rest.apply(text.substring(from))).toString();
  }

  private static String piece(
      String whole, @Nullable String block, @Nullable String token, Names names) {
    if (token != null) {
      return token(token, names, Mrkdwn::link);
    }
    // In code an address has its brackets too.
    String code = plain(LINK_IN_CODE.matcher(whole).replaceAll("$1"));
    if (block == null) {
      return code;
    }
    String inner = code.substring(3, code.length() - 3);
    return "```\n" + OUTER_LINE_BREAK.matcher(inner).replaceAll("") + "\n```";
  }

  private static String token(
      String token, Names names, BiFunction<String, @Nullable String, String> link) {
    int bar = token.indexOf('|');
    String target = plain(bar < 0 ? token : token.substring(0, bar));
    String label = bar < 0 || bar == token.length() - 1 ? null : plain(token.substring(bar + 1));
    if (target.isEmpty()) {
      return label == null ? "<>" : label;
    }
    String rest = target.substring(1);
    return switch (target.charAt(0)) {
      case '@' -> names.user(rest, label);
      case '#' -> names.channel(rest, label);
      case '!' -> special(rest, label, names);
      default -> link.apply(target, label);
    };
  }

  private static String special(String name, @Nullable String label, Names names) {
    if (name.startsWith(GROUP)) {
      return names.group(name.substring(GROUP.length()), label);
    }
    return EVERYBODY.contains(name) ? names.everybody(name) : label == null ? name : label;
  }

  /** Returns a link, or only the label if the address is empty. A blank label counts as none. */
  static String linkOrLabel(String address, String label) {
    return address.isEmpty() ? label : link(address, label.isBlank() ? null : label);
  }

  private static String plainLink(String address, @Nullable String label) {
    String plain = withoutScheme(address);
    return label == null || address.endsWith(label) ? plain : label + " (" + plain + ")";
  }

  private static String withoutScheme(String address) {
    return address.startsWith("mailto:") || address.startsWith("tel:")
        ? address.substring(address.indexOf(':') + 1)
        : address;
  }

  /** An address, with a text for it where there is one. */
  static String link(String address, @Nullable String label) {
    String plain = withoutScheme(address);
    if (label == null || label.equals(address) || label.equals(plain)) {
      return plain;
    }
    String text = label.replace("[", "\\[").replace("]", "\\]").replace('\n', ' ');
    return "["
        + text
        + "]("
        + address.replace("(", "%28").replace(")", "%29").replace(" ", "%20")
        + ")";
  }

  private static String plain(String text) {
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }
}
