package io.kodama.feature.models;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Calls {@code /audio/transcriptions}. The audio is streamed. */
record SpeechClient(ModelHttpClient http, ModelEndpoint endpoint) implements SpeechModel {
  private static final Pattern EXTENSION = Pattern.compile("\\.[A-Za-z0-9]{1,5}\\z");
  private static final Pattern MEDIA_TYPE = Pattern.compile("^[\\w.+-]+/[\\w.+-]+");

  @Override
  public String transcribe(
      String fileName, String contentType, long size, Supplier<InputStream> content) {
    String boundary = UUID.randomUUID().toString();
    byte[] head =
        """
        --%1$s\r
        Content-Disposition: form-data; name="model"\r
        \r
        %2$s\r
        --%1$s\r
        Content-Disposition: form-data; name="response_format"\r
        \r
        json\r
        --%1$s\r
        Content-Disposition: form-data; name="file"; filename="audio%3$s"\r
        Content-Type: %4$s\r
        \r
        """
            .formatted(
                boundary,
                endpoint.name(),
                find(EXTENSION, fileName).orElse(""),
                find(MEDIA_TYPE, contentType).orElse("application/octet-stream"))
            .getBytes(UTF_8);
    byte[] tail = ("\r\n--" + boundary + "--\r\n").getBytes(UTF_8);
    Queue<InputStream> opened = new ConcurrentLinkedQueue<>();
    HttpRequest.BodyPublisher body =
        BodyPublishers.concat(
            BodyPublishers.ofByteArray(head),
            BodyPublishers.ofInputStream(
                () -> {
                  InputStream audio = content.get();
                  opened.add(audio);
                  return audio;
                }),
            BodyPublishers.ofByteArray(tail));
    try {
      JsonNode response =
          http.send(
              endpoint
                  .request("/audio/transcriptions")
                  .header("Content-Type", "multipart/form-data; boundary=" + boundary)
                  .POST(BodyPublishers.fromPublisher(body, head.length + size + tail.length)));
      if (!response.path("text").isTextual()) {
        // whisper.cpp reports an unreadable file with status 200.
        throw new ModelException(
            ModelException.Reason.BAD_ANSWER,
            "The response contains no transcript.",
            0,
            response.toString());
      }
      // whisper.cpp marks silence, and ends each segment with a line break, even within a sentence.
      return response
          .path("text")
          .asText()
          .replace("[BLANK_AUDIO]", "")
          .replaceAll("\\s+", " ")
          .strip();
    } finally {
      // The HTTP client closes only a stream that it has read to the end.
      opened.forEach(SpeechClient::close);
    }
  }

  private static Optional<String> find(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(MatchResult::group);
  }

  private static void close(InputStream audio) {
    try {
      audio.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
