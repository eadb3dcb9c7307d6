package io.kodama.feature.mailbox.mime;

import java.net.IDN;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;

/** Makes the text of each link its destination, so that an email cannot disguise one. */
final class HtmlLinks {

  /** A backslash or a quote ends the host for some parsers but not for others. */
  private static final Pattern WEB =
      Pattern.compile("(?i)https?://([\\p{L}\\p{N}_.-]{1,253}+)(?::\\d{1,5})?(?:[/?#].*)?");

  private static final Pattern CONTACT =
      Pattern.compile("(?i)(mailto:([\\w.+-]++@[\\w.-]++)|tel:(\\+?[\\d-]++))(?:\\?.*)?");
  private static final Pattern DECORATION = Pattern.compile("^https?://|/$");

  private HtmlLinks() {}

  /** Turns {@code <a href=URL>text</a>} into {@code text (<a href=URL>host</a>)}. */
  static void revealDestination(Element link) {
    String url = UntrustedText.clean(link.attr("href")).strip();
    String text = link.text().strip();
    link.tagName("span");
    if (text.isEmpty()) {
      return;
    }
    Matcher web = WEB.matcher(url);
    Matcher contact = CONTACT.matcher(url);
    if (web.matches()) {
      String host = asciiHost(web.group(1));
      boolean isHonest = host.equalsIgnoreCase(web.group(1)) && bare(text).equals(bare(url));
      reveal(link, url, isHonest ? text : host, text);
    } else if (contact.matches()) {
      String target = contact.group(contact.group(2) == null ? 3 : 2);
      // An email address stays text, as in a plain email.
      reveal(link, contact.group(2) == null ? contact.group(1) : target, target, text);
    }
  }

  private static void reveal(Element link, String url, String destination, String text) {
    if (destination.isEmpty()) {
      return;
    }
    Element visible = new Element("a").attr("href", url).text(destination);
    if (text.equalsIgnoreCase(destination)) {
      link.empty().appendChild(visible);
    } else {
      link.appendText(" (").appendChild(visible).appendText(")");
    }
  }

  /**
   * Returns Punycode for a host with look-alike letters, and an empty string for an invalid one.
   */
  private static String asciiHost(String host) {
    try {
      return IDN.toASCII(host).toLowerCase(Locale.ROOT);
    } catch (IllegalArgumentException invalid) {
      return "";
    }
  }

  private static String bare(String url) {
    return DECORATION.matcher(url).replaceAll("");
  }
}
