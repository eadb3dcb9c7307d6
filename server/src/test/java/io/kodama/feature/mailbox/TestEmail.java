package io.kodama.feature.mailbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds an email. */
final class TestEmail {

  private final Map<String, String> fields = new LinkedHashMap<>();
  private final Map<String, byte[]> files = new LinkedHashMap<>();
  private String body = "Hello";

  /** The Message-ID is {@link #id} of the subject. */
  TestEmail(String to, String subject) {
    with("From", "Ann Lee <ann@customer.test>")
        .with("To", to)
        .with("Subject", subject)
        .with("Message-ID", id(subject));
  }

  static String id(String subject) {
    return "<" + subject.replaceAll("\\W", "") + "@customer.test>";
  }

  TestEmail with(String field, String value) {
    fields.put(field, value);
    return this;
  }

  TestEmail without(String field) {
    fields.remove(field);
    return this;
  }

  TestEmail body(String text) {
    body = text;
    return this;
  }

  TestEmail attach(String name, String content) {
    files.put(name, content.getBytes(UTF_8));
    return this;
  }

  byte[] bytes() {
    return toString().getBytes(UTF_8);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    fields.forEach((name, value) -> text.append(name + ": " + value + "\n"));
    if (!files.isEmpty()) {
      text.append("Content-Type: multipart/mixed; boundary=part\n\n--part\n");
    }
    text.append("Content-Type: text/plain; charset=utf-8\n\n" + body + "\n");
    files.forEach(
        (name, content) ->
            text.append("--part\nContent-Disposition: attachment; filename=\"" + name + "\"\n")
                .append(
                    "Content-Type: application/octet-stream\nContent-Transfer-Encoding: base64\n\n")
                .append(
                    Base64.getMimeEncoder(76, new byte[] {'\n'}).encodeToString(content) + "\n"));
    return text.append(files.isEmpty() ? "" : "--part--\n").toString().replace("\n", "\r\n");
  }
}
