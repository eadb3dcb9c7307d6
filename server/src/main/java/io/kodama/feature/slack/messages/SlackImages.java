package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.feature.linkpreviews.BlockImages;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.model.FileId;
import io.kodama.model.UserId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Resolves the images in one message or view of a bot. Not thread-safe. */
record SlackImages(BlockImages images, UserId bot) {
  private static final Pattern FILE_URL = Pattern.compile(SlackFileJson.BASE + "/(\\w+)$");

  /**
   * Returns the path on Kodama, or empty if the image has no usable source.
   *
   * @param image an object with {@code image_url} or {@code slack_file}
   */
  Optional<String> pathOf(JsonNode image) {
    return fileOf(image)
        .map(file -> images.ofFile(bot, file))
        .or(() -> images.ofUrl(image.path("image_url").asText("")));
  }

  static Optional<FileId> fileOf(JsonNode image) {
    JsonNode file = image.path("slack_file");
    String url = image.path("image_url").asText("");
    Matcher fileUrl = FILE_URL.matcher(file.path("url").asText(url));
    return SlackIds.parseFile(fileUrl.find() ? fileUrl.group(1) : file.path("id").asText(""));
  }
}
