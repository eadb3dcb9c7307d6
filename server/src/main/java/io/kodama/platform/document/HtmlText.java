package io.kodama.platform.document;

import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jsoup.parser.StreamParser;

/** Extracts the text of an HTML page. Replaces each closed element by its text to save memory. */
final class HtmlText {

  private static final String BLOCK = "\u2029";

  private HtmlText() {}

  static void extract(String html, PassageWriter out) {
    try (StreamParser parser = new StreamParser(Parser.htmlParser()).parse(html, "")) {
      parser.stream().filter(Element::hasParent).forEach(HtmlText::collapse);
      out.append(parser.document().wholeText().replaceAll("[\r\n]", PassageWriter.WRAP));
    }
  }

  private static void collapse(Element tag) {
    String text =
        switch (tag.normalName()) {
          case "html", "head", "body", "form" -> null; // the parser may still add to these
          case "script", "style", "template", "rp" -> "";
          case "rt" -> PassageWriter.annotation(tag.wholeText());
          case "sup" -> PassageWriter.SUPERSCRIPT + tag.wholeText();
          case "br", "title", "option", "button", "textarea", "summary", "legend", "text" ->
              BLOCK + tag.wholeText() + BLOCK;
          default -> tag.isBlock() ? BLOCK + tag.wholeText().strip() + BLOCK : tag.wholeText();
        };
    if (text != null) {
      tag.replaceWith(new TextNode(text));
    }
  }
}
