package io.kodama.feature.integrations.incoming;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.kodama.core.rest.ApiException;
import io.kodama.platform.http.Forms;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.runtime.StrictText;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the body of an incoming webhook as shell scripts send it: JSON assembled without escaping,
 * either as the whole body or in the form field {@code payload}. The format is detected from the
 * body, because scripts often send a wrong {@code Content-Type}. Thread-safe.
 */
final class WebhookPayloadParser {

  private static final JsonMapper LENIENT =
      Json.mapper()
          .enable(
              JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS,
              JsonReadFeature.ALLOW_SINGLE_QUOTES,
              JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES,
              JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final Pattern JSON_START = Pattern.compile("(?:\u00EF\u00BB\u00BF)?\\s*+\\{");
  private static final Pattern FORM_FIELD = Pattern.compile("(?:^|&)payload=");
  private static final Pattern BARE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final Pattern BACKSLASH =
      Pattern.compile("\\\\(?:([\"\\\\/bfnrt]|u\\p{XDigit}{4})|('))?");

  private WebhookPayloadParser() {}

  /**
   * Returns the JSON value of a body.
   *
   * @throws ApiException with {@code invalid} if the body contains none
   */
  static JsonNode parse(byte[] body) {
    // One character per byte, so that the JSON parser can still reject invalid UTF-8.
    Charset charset = StrictText.charsetOf(body, UTF_8);
    byte[] utf8 = charset.equals(UTF_8) ? body : new String(body, charset).getBytes(UTF_8);
    String bytes = new String(utf8, ISO_8859_1);
    String json = BACKSLASH.matcher(unwrap(bytes.trim())).replaceAll(WebhookPayloadParser::escape);
    try {
      return LENIENT.readValue(json.getBytes(ISO_8859_1), JsonNode.class);
    } catch (IOException e) {
      throw ApiException.invalid(
          "The body is not valid JSON in UTF-8. Send a JSON object, or a form with one in the"
              + " field \"payload\", and escape quotation marks inside of strings.");
    }
  }

  /** Keeps a backslash that starts no JSON escape, as in {@code C:\data} or {@code \d+}. */
  private static String escape(MatchResult backslash) {
    return backslash.group(1) != null ? "$0" : backslash.group(2) != null ? "\\\\u0027" : "$0$0";
  }

  private static String unwrap(String body) {
    if (JSON_START.matcher(body).lookingAt()) {
      return body;
    }
    if (body.startsWith("--")) {
      return multipartField(body);
    }
    Matcher field = FORM_FIELD.matcher(body);
    if (field.find()) {
      return formValue(body.substring(field.end()));
    }
    return body.regionMatches(true, 0, "%7B", 0, 3) ? formValue(body) : body;
  }

  /** The first line of a multipart body is two hyphens and the boundary. */
  private static String multipartField(String body) {
    String boundary = body.lines().findFirst().orElseThrow().substring(2);
    try {
      return Forms.parseMultipart(
              "multipart/form-data; boundary=\"" + boundary + '"',
              (body + "\r\n").getBytes(ISO_8859_1),
              ISO_8859_1)
          .getOrDefault("payload", "");
    } catch (IllegalArgumentException e) {
      throw ApiException.invalid("The body is not a valid multipart form.");
    }
  }

  /** Decodes the value at the start of a form, which {@code curl -d} sends without encoding. */
  private static String formValue(String form) {
    int end = form.indexOf('&', form.lastIndexOf('}') + 1);
    String value = end < 0 ? form : form.substring(0, end);
    if (BARE_PERCENT.matcher(value).find()) {
      return value;
    }
    // An encoder leaves no spaces, so a plus sign next to them is meant literally.
    return URLDecoder.decode(value.contains(" ") ? value.replace("+", "%2B") : value, ISO_8859_1);
  }
}
