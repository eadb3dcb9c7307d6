package io.kodama.feature.importexport.imports.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kodama.feature.importexport.imports.ImportArchive;
import io.kodama.feature.importexport.imports.ImportReport;
import io.kodama.feature.importexport.imports.ImportSource.Sink;
import io.kodama.feature.importexport.imports.JsonRecords;
import io.kodama.feature.importexport.imports.SkipReason;
import io.kodama.feature.importexport.imports.SourceFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reads custom emoji. Slack omits them from exports, but an administrator can add the response of
 * <a href="https://docs.slack.dev/reference/methods/emoji.list">emoji.list</a>, and some tools also
 * add the images.
 */
final class SlackEmoji {

  private static final String FILE = "emoji.json";
  private static final String IMAGE_DIRECTORY = "emojis/";
  private static final String ALIAS = "alias:";

  private SlackEmoji() {}

  /**
   * @param used receives the path of each file of the export that is used
   */
  static void read(ImportArchive archive, Sink sink, Consumer<String> used) throws IOException {
    if (!archive.has(FILE)) {
      return;
    }
    used.accept(FILE);
    JsonNode response =
        JsonRecords.readDocument(archive.open(FILE), FILE).orElse(MissingNode.getInstance());
    JsonNode all = response.has("ok") ? response.path("emoji") : response;
    if (!all.isObject()) {
      sink.skipped(ImportReport.Kind.EMOJI, SkipReason.BROKEN, FILE);
    }
    Map<String, String> images = images(archive);
    for (var entry : all.properties()) {
      String url = url(entry.getValue());
      String target = url.startsWith(ALIAS) ? url.substring(ALIAS.length()) : entry.getKey();
      String address = all.has(target) ? url(all.path(target)) : url;
      String image = images.get(target);
      if (image != null) {
        used.accept(image);
      }
      sink.emoji(new SourceFile(entry.getKey(), image, address.isEmpty() ? null : address));
    }
  }

  /** Returns the paths of the images by emoji name. */
  private static Map<String, String> images(ImportArchive archive) {
    Map<String, String> images = new HashMap<>();
    for (String file : archive.names()) {
      int dot = file.lastIndexOf('.');
      if (file.startsWith(IMAGE_DIRECTORY) && dot > 0) {
        images.putIfAbsent(file.substring(IMAGE_DIRECTORY.length(), dot), file);
      }
    }
    return images;
  }

  /** Some tools write an object instead of a plain URL. */
  private static String url(JsonNode emoji) {
    return emoji.isObject() ? emoji.path("url").asText("") : emoji.asText("");
  }
}
