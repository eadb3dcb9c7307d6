package io.kodama.platform.document;

import static org.apache.tika.metadata.Message.MESSAGE_CC;
import static org.apache.tika.metadata.Message.MESSAGE_FROM;
import static org.apache.tika.metadata.Message.MESSAGE_TO;
import static org.apache.tika.metadata.TikaCoreProperties.TITLE;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.tika.metadata.Metadata;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** Writes the XHTML that Tika produces. Tika puts white space between its blocks and cells. */
final class XhtmlText extends DefaultHandler {

  /** Furigana in DOC and RTF, such as {@code EQ \* jc2 \o\ad(\s\\up 9(やま),山)}. */
  private static final Pattern RUBY_FIELD =
      Pattern.compile(
          "\\s?EQ [^()]{0,200}\\([^()]{0,20}\\(([^()]{0,99})\\)[,;]([^()]{0,99})\\)\\s?");

  private final PassageWriter out;
  private final Metadata metadata;
  private final StringBuilder line = new StringBuilder();
  private boolean isInBody;
  private String slideClass = "slide-content";
  private int slide;

  XhtmlText(PassageWriter out, Metadata metadata) {
    this.out = out;
    this.metadata = metadata;
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    String kind = String.valueOf(attributes.getValue("class"));
    if (name.equals("p") || name.equals("div") || name.equals("br")) {
      endDocument();
    }
    if (kind.equals("slideShow")) {
      slideClass = "slide"; // PPT
    } else if (kind.equals(slideClass)) {
      out.startPage(++slide);
    } else if (name.equals("body")) {
      isInBody = true;
      if (metadata.get(MESSAGE_FROM) != null || metadata.get("Content-Type") == null) {
        List.of(TITLE, MESSAGE_FROM, MESSAGE_TO, MESSAGE_CC)
            .forEach(header -> out.append(String.join(", ", metadata.getValues(header)) + "\n"));
      }
    }
  }

  @Override
  public void characters(char[] text, int start, int length) {
    line.append(text, start, isInBody ? length : 0);
    if (line.length() > DocumentText.MAX_CHARS
        || (length > 0 && text[start + length - 1] == '\n')) {
      flush();
    }
  }

  @Override
  public void ignorableWhitespace(char[] text, int start, int length) {
    characters(text, start, length);
  }

  @Override
  public void endDocument() {
    flush();
    out.append("\n");
  }

  private void flush() {
    String text = RUBY_FIELD.matcher(line).replaceAll("$2" + PassageWriter.annotation("$1"));
    line.setLength(0);
    out.append(text);
  }
}
