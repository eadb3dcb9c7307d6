package io.kodama.platform.document;

import static org.apache.tika.metadata.TikaCoreProperties.TITLE;

import java.util.List;
import java.util.regex.Pattern;
import org.apache.tika.metadata.Message;
import org.apache.tika.metadata.Metadata;
import org.xml.sax.Attributes;
import org.xml.sax.helpers.DefaultHandler;

/** Writes the XHTML that Tika produces. Tika puts white space between its blocks and cells. */
final class XhtmlText extends DefaultHandler {

  /** Furigana in DOC and RTF, such as {@code EQ \* jc2 \o\ad(\s\\up 9(やま),山)}. */
  private static final Pattern RUBY_FIELD =
      Pattern.compile("\\s?EQ [^()]{0,200}\\([^()]*+\\(([^()]*+)\\)[,;]([^()]*+)\\)\\s?");

  final Metadata metadata = new Metadata();
  private final PassageWriter out;
  private final StringBuilder line = new StringBuilder();
  private boolean isInBody;

  XhtmlText(PassageWriter out) {
    this.out = out;
  }

  @Override
  public void startElement(String uri, String name, String qualified, Attributes attributes) {
    if (name.equals("p") || name.equals("div") || name.equals("br")) {
      flush("\n");
    }
    if ("slide".equals(attributes.getValue("class"))) {
      out.nextPage();
    } else if (name.equals("body")) {
      isInBody = true;
      // Only an email has a sender, or no type.
      if (metadata.get(Message.MESSAGE_FROM) != null || metadata.get("Content-Type") == null) {
        List.of(TITLE, Message.MESSAGE_FROM, Message.MESSAGE_TO, Message.MESSAGE_CC)
            .forEach(header -> out.appendLine(String.join(", ", metadata.getValues(header))));
      }
    }
  }

  @Override
  public void characters(char[] text, int start, int length) {
    line.append(text, start, isInBody ? length : 0);
    if (line.length() > DocumentText.MAX_CHARS || line.indexOf("\n", line.length() - 1) >= 0) {
      flush("");
    }
  }

  @Override
  public void ignorableWhitespace(char[] text, int start, int length) {
    flush(new String(text, start, length));
  }

  /** Writes the collected text, in which a field may have arrived in pieces, and a separator. */
  void flush(String separator) {
    String text = RUBY_FIELD.matcher(line).replaceAll("$2" + PassageWriter.annotation("$1"));
    line.setLength(0);
    out.append(text + separator);
  }
}
