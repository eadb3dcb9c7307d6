package io.kodama.feature.importexport.imports.own;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.core.protocol.ApplicationData;
import io.kodama.core.rest.ApiJson;
import io.kodama.feature.importexport.imports.MentionPlaceholders;
import io.kodama.feature.importexport.imports.SourceExtras;
import io.kodama.feature.importexport.imports.SourceExtras.SourceCall;
import io.kodama.feature.importexport.imports.SourceExtras.SourceConfirmations;
import io.kodama.feature.importexport.imports.SourceExtras.SourceForward;
import io.kodama.feature.importexport.imports.SourceExtras.SourceOption;
import io.kodama.feature.importexport.imports.SourceExtras.SourcePoll;
import io.kodama.feature.importexport.imports.SourceExtras.SourceVote;
import io.kodama.feature.importexport.imports.SourceFile;
import io.kodama.model.Attachment;
import io.kodama.model.CodePoints;
import io.kodama.model.MessageExtras.Link;
import io.kodama.model.MessageText;
import io.kodama.model.Poll;
import io.kodama.platform.runtime.Json;
import io.kodama.platform.slack.ImportedBlocks;
import io.kodama.platform.slack.Layout;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the extras of an exported message. */
final class KodamaExtrasParser {

  private static final int MAX_LINKS = 3;

  private static final int MAX_LINK_TEXT_LENGTH = 300;
  private static final Pattern WEB_URL =
      Pattern.compile("(?i)https?://[^\\s\\p{Cc}\\p{Cs}]{1,4000}");
  private static final long MAX_TIME_MILLIS = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

  private KodamaExtrasParser() {}

  /**
   * @throws IllegalArgumentException if a value is invalid
   */
  static SourceExtras read(JsonNode message, Function<JsonNode, SourceFile> files) {
    require(message.path("links").size() <= MAX_LINKS, "too many links");
    return new SourceExtras(
        message.hasNonNull("poll") ? poll(message.path("poll")) : null,
        message.hasNonNull("confirmations") ? confirmations(message.path("confirmations")) : null,
        message.hasNonNull("forwarded") ? forward(message.path("forwarded"), files) : null,
        message.path("links").valueStream().map(KodamaExtrasParser::link).toList(),
        message.path("links_removed").asBoolean(),
        message.hasNonNull("call") ? call(message.path("call")) : null,
        message.path("interrupted").asBoolean(),
        message.hasNonNull("slack_source")
            ? slackSource(message.path("slack_source").asText())
            : null,
        message.hasNonNull("blocks") ? blocks(message.path("blocks").asText()) : null,
        message.hasNonNull("data") ? data(message.path("data").asText()) : null,
        message.hasNonNull("request") ? KodamaRequestParser.read(message.path("request")) : null,
        message.hasNonNull("note") ? note(message) : null);
  }

  private static SourceExtras.SourceNote note(JsonNode message) {
    require(
        MessageText.isText(message.path("message_type").textValue())
            && Stream.of(
                    "poll",
                    "confirmations",
                    "forwarded",
                    "call",
                    "request",
                    "slack_source",
                    "blocks")
                .noneMatch(message::hasNonNull),
        "a note must be plain text");
    JsonNode note = message.path("note");
    return new SourceExtras.SourceNote(
        optionalId(note.path("editor")), note.path("coedited").asBoolean());
  }

  private static @Nullable String data(String text) {
    try {
      JsonNode data = Json.JSON.readTree(text);
      require(ApplicationData.isValid(data), "invalid data");
      return ApplicationData.toStored(data);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("invalid data", e);
    }
  }

  /** Returns null for invalid blocks, such as those of a later release. The text replaces them. */
  private static @Nullable String blocks(String text) {
    try {
      return Layout.fits(text)
          ? ImportedBlocks.sanitize(Json.JSON.readTree(text)).filter(ApiJson::isText).orElse(null)
          : null;
    } catch (JsonProcessingException e) {
      return null;
    }
  }

  /** Slack responses and hold archives embed the source unparsed, so it must be one JSON object. */
  private static String slackSource(String text) {
    require(Layout.fits(text), "Slack source too long");
    try {
      JsonNode source = Json.JSON.readTree(text);
      require(source.isObject() && ApiJson.isText(source.toString()), "invalid Slack source");
      return source.toString();
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("invalid Slack source", e);
    }
  }

  private static SourcePoll poll(JsonNode poll) {
    boolean multiple = poll.path("multiple").asBoolean();
    boolean anonymous = poll.path("anonymous").asBoolean();
    List<SourceOption> options =
        poll.path("options")
            .valueStream()
            .map(option -> new SourceOption(option.path("text").asText(""), count(option)))
            .toList();
    List<String> texts = options.stream().map(SourceOption::text).toList();
    require(Poll.of(texts, multiple, anonymous).isValid(), "invalid poll options");
    List<SourceVote> votes = new ArrayList<>();
    for (JsonNode vote : poll.path("votes")) {
      Set<Integer> chosen =
          vote.path("options")
              .valueStream()
              .map(index -> index.asInt(-1))
              .collect(Collectors.toSet());
      require(multiple || chosen.size() == 1, "a vote must have one option");
      require(chosen.stream().allMatch(i -> i >= 0 && i < options.size()), "unknown poll option");
      votes.add(new SourceVote(KodamaExportFields.id(vote.path("user")), chosen));
    }
    return new SourcePoll(options, multiple, anonymous, poll.path("closed").asBoolean(), votes);
  }

  private static SourceConfirmations confirmations(JsonNode value) {
    return new SourceConfirmations(
        count(value),
        value.path("users").valueStream().map(KodamaExportFields::id).distinct().toList());
  }

  private static SourceCall call(JsonNode call) {
    return new SourceCall(
        KodamaExportFields.number(call.path("duration_s"), 0, Integer.MAX_VALUE).orElse(0L),
        call.path("users").valueStream().map(KodamaExportFields::id).toList(),
        call.path("missed").asBoolean());
  }

  private static long count(JsonNode parent) {
    return KodamaExportFields.number(parent.path("count"), 0, Integer.MAX_VALUE).orElse(0L);
  }

  private static SourceForward forward(JsonNode value, Function<JsonNode, SourceFile> files) {
    String text = value.path("text").asText("");
    long time = value.path("time").asLong();
    require(MessageText.checkLong(text) == MessageText.Check.OK, "invalid forwarded text");
    require(time > 0 && time < MAX_TIME_MILLIS, "invalid time");
    require(value.path("files").size() <= Attachment.MAX_PER_MESSAGE, "too many files");
    return new SourceForward(
        time,
        text,
        value.path("files").valueStream().map(files).toList(),
        optionalId(value.path("author")),
        optionalId(value.path("room")),
        KodamaExportFields.text(value.path("seq")));
  }

  private static @Nullable String optionalId(JsonNode value) {
    return KodamaExportFields.text(value) == null
        ? null
        : MentionPlaceholders.storable(KodamaExportFields.id(value));
  }

  private static Link link(JsonNode link) {
    String url = link.path("url").asText("");
    require(WEB_URL.matcher(url).matches(), "a link must be an HTTP or HTTPS URL");
    return new Link(
        url,
        linkText(link.path("title")),
        linkText(link.path("description")),
        linkText(link.path("site")),
        null);
  }

  private static @Nullable String linkText(JsonNode value) {
    String text = KodamaExportFields.text(value);
    return text == null
        ? null
        : CodePoints.truncate(MentionPlaceholders.storable(text), MAX_LINK_TEXT_LENGTH);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
