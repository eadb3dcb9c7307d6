package io.kodama.platform.document;

import java.util.Set;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;

/** Extracts the text of an HTML page. Replaces each closed element by its text to save memory. */
final class HtmlText {

  private static final String BLOCK = "\u2029";
  private static final int MAX_JOINED_NODES = 1_000;
  private static final Set<String> REOPENED = Set.of("html", "head", "body", "form");

  private HtmlText() {}

  static void extract(String html, PassageWriter out) {
    try (StreamParser parser = new StreamParser(Parser.htmlParser()).parse(html, "")) {
      parser.stream()
          .filter(tag -> tag.hasParent() && !REOPENED.contains(tag.normalName()))
          .filter(tag -> tag.childNodeSize() < MAX_JOINED_NODES && tag.firstElementChild() == null)
          .forEach(tag -> tag.replaceWith(new TextNode(textOf(tag))));
      var texts = parser.document().nodeStream(TextNode.class).map(TextNode::getWholeText);
      texts.forEach(text -> out.append(text.replaceAll("[\r\n]", PassageWriter.WRAP)));
    }
  }

  private static String textOf(Element tag) {
    return switch (tag.normalName()) {
      case "script", "style", "template", "rp" -> "";
      case "rt" -> PassageWriter.annotation(tag.wholeText());
      case "sup" -> PassageWriter.SUPERSCRIPT + tag.wholeText();
      case "br", "title", "option", "button", "textarea", "summary", "legend", "text" ->
          BLOCK + tag.wholeText() + BLOCK;
      default -> tag.isBlock() ? BLOCK + tag.wholeText().strip() + BLOCK : tag.wholeText();
    };
  }
}
