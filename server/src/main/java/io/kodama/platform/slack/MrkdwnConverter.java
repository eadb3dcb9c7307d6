package io.kodama.platform.slack;

import io.kodama.model.Shortcodes;
import io.kodama.model.TextSpans;
import io.kodama.model.TextSpans.Kind;
import io.kodama.model.summary.SyntaxScanner;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts Slack's mrkdwn: one asterisk for bold, one tilde for strikethrough, links and mentions
 * in angle brackets, and three escaped characters. In {@linkplain TextSpans code and URLs} only
 * escapes and links are resolved, because Slack writes those there too.
 */
final class MrkdwnConverter {

  private static final String URL = "(?:[a-z][a-z0-9+.-]{0,31}://|(?:mailto|tel|sms|sip):)";

  /**
   * A mention, a command or a link. Other angle brackets are text that the sender did not escape,
   * as in {@code List<String>}.
   */
  private static final Pattern TOKEN =
      Pattern.compile(
          ("<(?:%s[^<>\n]*+|(?:[@#][^\\s<>|]++|!(?:here|channel|everyone|group)"
                  + "|!(?:subteam|date)\\^[^<>|\n]++|(?:!\\w++|(?:www\\.|/)[^\\s<>|]*+)?(?=\\|))"
                  + "(?:\\|[^<>\n]*+)?)>")
              .formatted(URL),
          Pattern.CASE_INSENSITIVE);

  /** A code block, which in Slack can start and end anywhere in a line, or a token. */
  private static final Pattern PIECE =
      Pattern.compile("```.*?```|" + TOKEN.pattern(), Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

  private static final Pattern LINK_IN_CODE =
      Pattern.compile("<(" + URL + "[^\\s<>|]*+)(?:\\|([^<>\n]*+))?>", Pattern.CASE_INSENSITIVE);

  /** Unlike Slack, Kodama needs a space after the mark of a quote. */
  private static final Pattern QUOTE_WITHOUT_SPACE = Pattern.compile("(?md)^>(?=[^\\s>])");

  private static final Pattern OUTER_LINE_BREAK = Pattern.compile("^\n|\n$");
  private static final Pattern SCHEME = Pattern.compile("(?i)[a-z][a-z0-9+-]*+:");
  private static final Pattern SAFE_SCHEME = Pattern.compile("(?i)https?://|mailto:|tel:");
  private static final String GROUP = "subteam^";

  private static final String BEFORE = "(?<![\\p{L}\\p{N}%1$s])";
  private static final String MARKED = "%1$s(?=[^\\s%1$s])([^%1$s\n]*[^\\s%1$s])%1$s";
  private static final String AFTER = "(?![\\p{L}\\p{N}%1$s])";
  private static final Pattern BOLD = Pattern.compile((BEFORE + MARKED + AFTER).formatted("\\*"));
  private static final Pattern STRIKETHROUGH =
      Pattern.compile((BEFORE + MARKED + AFTER).formatted("~"));

  // Noncharacters that replace parts of a text while the rest is converted.
  private static final char PIECE_MARK = '\uFDD2';
  private static final char PIECE_IN_CODE_MARK = '\uFDD3';
  private static final char SPAN_MARK = '\uFDD4';
  private static final Pattern MARKS = Pattern.compile("[\uFDD2-\uFDD4]");

  private static final Set<String> BROADCAST_MENTIONS = Set.of("here", "channel", "everyone");

  private MrkdwnConverter() {}

  static String toMarkdown(String text, SlackMentionResolver resolver) {
    if (!hasSyntax(text)) {
      return text;
    }
    List<String> pieces = new ArrayList<>();
    String withoutPieces =
        PIECE
            .matcher(MARKS.matcher(text).replaceAll(" "))
            .replaceAll(
                found -> {
                  pieces.add(found.group());
                  return String.valueOf(PIECE_MARK);
                });
    String quoted = QUOTE_WITHOUT_SPACE.matcher(unescape(withoutPieces)).replaceAll("> ");
    String converted = emphasize(Shortcodes.replace(quoted, resolver::emoji));
    StringBuilder result = new StringBuilder();
    var next = pieces.iterator();
    for (int at = 0; at < converted.length(); at++) {
      char c = converted.charAt(at);
      if (c == PIECE_IN_CODE_MARK) {
        result.append(convertCode(next.next()));
      } else if (c != PIECE_MARK) {
        result.append(c);
      } else {
        String piece = next.next();
        if (piece.startsWith("<")) {
          result.append(convertToken(piece, resolver, MrkdwnConverter::link));
        } else {
          appendBlock(result, piece);
          result.append(
              at + 1 == converted.length() || converted.charAt(at + 1) == '\n' ? "" : "\n");
        }
      }
    }
    return result.toString();
  }

  /** Returns false for plain prose, which most messages are. */
  private static boolean hasSyntax(String text) {
    for (int at = 0; at < text.length(); at++) {
      switch (text.charAt(at)) {
        case '<', '>', '&', '`', ':', '*', '~', PIECE_MARK, PIECE_IN_CODE_MARK, SPAN_MARK -> {
          return true;
        }
        default -> {}
      }
    }
    return false;
  }

  /** Doubles the marks for bold and strikethrough, and marks the pieces that are inside of code. */
  private static String emphasize(String text) {
    if (text.indexOf('*') < 0 && text.indexOf('~') < 0 && text.indexOf('`') < 0) {
      return text;
    }
    List<String> spans = new ArrayList<>();
    String prose =
        TextSpans.replace(
            text,
            (kind, span) -> {
              spans.add(kind == Kind.CODE ? span.replace(PIECE_MARK, PIECE_IN_CODE_MARK) : span);
              return String.valueOf(SPAN_MARK);
            },
            rest -> rest);
    String marked = STRIKETHROUGH.matcher(convertBold(prose)).replaceAll("~~$1~~");
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (String span : spans) {
      int at = marked.indexOf(SPAN_MARK, from);
      result.append(marked, from, at).append(span);
      from = at + 1;
    }
    return result.append(marked, from, marked.length()).toString();
  }

  /** Doubles the asterisks, except those that would stay visible, as in {@code *.jpg,*.png}. */
  private static String convertBold(String prose) {
    BitSet delimiters = new BitSet();
    for (Matcher found = BOLD.matcher(prose); found.find(); ) {
      delimiters.set(found.start());
      delimiters.set(found.end() - 1);
    }
    if (delimiters.isEmpty()) {
      return prose;
    }
    // The scanner takes an object replacement character for a link or code.
    var syntax = SyntaxScanner.of(MARKS.matcher(doubleAt(prose, delimiters)).replaceAll("\uFFFC"));
    int added = 0;
    for (int at : delimiters.stream().toArray()) {
      delimiters.set(at, syntax.isSyntax(at + added++));
    }
    return doubleAt(prose, delimiters);
  }

  private static String doubleAt(String text, BitSet offsets) {
    StringBuilder result = new StringBuilder();
    for (int at = 0; at < text.length(); at++) {
      result.repeat(text.charAt(at), offsets.get(at) ? 2 : 1);
    }
    return result.toString();
  }

  /** Appends a code block with its fences on lines of their own. */
  private static void appendBlock(StringBuilder result, String block) {
    String inner = convertCode(block.substring(3, block.length() - 3));
    String fenced = "```\n" + OUTER_LINE_BREAK.matcher(inner).replaceAll("") + "\n```";
    String before = "\n" + result.substring(Math.max(0, result.length() - 3));
    if (before.endsWith("\n> ")) {
      result.append(fenced.replace("\n", "\n> "));
    } else {
      result.append(before.endsWith("\n") ? "" : "\n").append(fenced);
    }
  }

  /** Resolves mentions, links, emoji and escapes, and leaves the formatting marks as they are. */
  static String toPlainText(String text, SlackMentionResolver resolver) {
    StringBuilder result = new StringBuilder();
    int from = 0;
    for (Matcher token = TOKEN.matcher(text); token.find(); from = token.end()) {
      result.append(
          Shortcodes.replace(unescape(text.substring(from, token.start())), resolver::emoji));
      result.append(convertToken(token.group(), resolver, MrkdwnConverter::plainLink));
    }
    return result
        .append(Shortcodes.replace(unescape(text.substring(from)), resolver::emoji))
        .toString();
  }

  private static String convertCode(String escaped) {
    return unescape(LINK_IN_CODE.matcher(escaped).replaceAll(MrkdwnConverter::originalUrlText));
  }

  /** Slack turns a typed {@code example.com} into {@code <http://example.com|example.com>}. */
  private static String originalUrlText(MatchResult link) {
    String label = link.group(2);
    boolean isAutomatic =
        label != null
            && (link.group(1).endsWith("://" + label)
                || withoutScheme(link.group(1)).equals(label));
    return isAutomatic ? "$2" : "$1";
  }

  private static String convertToken(
      String bracketed,
      SlackMentionResolver resolver,
      BiFunction<String, @Nullable String, String> link) {
    String token = bracketed.substring(1, bracketed.length() - 1);
    int bar = token.indexOf('|');
    String target = unescape(bar < 0 ? token : token.substring(0, bar));
    String label = bar < 0 || bar == token.length() - 1 ? null : unescape(token.substring(bar + 1));
    if (target.isEmpty()) {
      return label == null ? bracketed : label;
    }
    String rest = target.substring(1);
    return switch (target.charAt(0)) {
      case '@' -> resolver.user(rest, label);
      case '#' -> resolver.channel(rest, label);
      case '!' -> convertSpecialMention(rest, label, resolver);
      default -> link.apply(target, label);
    };
  }

  private static String convertSpecialMention(
      String name, @Nullable String label, SlackMentionResolver resolver) {
    if (name.startsWith(GROUP)) {
      return resolver.group(name.substring(GROUP.length()), label);
    }
    return BROADCAST_MENTIONS.contains(name)
        ? resolver.broadcast(name)
        : label == null ? name : label;
  }

  /** Returns a link, or only the label if the URL is empty. A blank label counts as none. */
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

  /** Returns whether a URL has a scheme that clients may open. */
  static boolean isSafeUrl(String url) {
    return SAFE_SCHEME.matcher(url).lookingAt();
  }

  /**
   * Returns a Markdown link, or the bare URL if there is no distinct label. A URL with an unsafe
   * scheme stays text.
   */
  static String link(String address, @Nullable String label) {
    String plain = withoutScheme(address);
    if (label == null || label.equals(address) || label.equals(plain)) {
      return plain;
    }
    if (SCHEME.matcher(address.strip()).lookingAt() && !isSafeUrl(address)) {
      return plainLink(address, label);
    }
    String text = label.replace("[", "\\[").replace("]", "\\]").replace('\n', ' ');
    return "["
        + text
        + (text.endsWith("\\") ? " ](" : "](")
        + address.replace("(", "%28").replace(")", "%29").replace(" ", "%20")
        + ")";
  }

  static String unescape(String text) {
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }
}
