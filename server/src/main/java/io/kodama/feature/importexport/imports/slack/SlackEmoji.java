package io.kodama.feature.importexport.imports.slack;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kodama.feature.importexport.imports.Archive;
import io.kodama.feature.importexport.imports.JsonRecords;
import io.kodama.feature.importexport.imports.Report;
import io.kodama.feature.importexport.imports.Source.LeftOut;
import io.kodama.feature.importexport.imports.Source.Sink;
import io.kodama.feature.importexport.imports.SourceMessage.SourceFile;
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
  private static final String PICTURES = "emojis/";
  private static final String ALIAS = "alias:";

  private SlackEmoji() {}

  /**
   * @param used receives the path of each file of the export that is used
   */
  static void read(Archive archive, Sink sink, Consumer<String> used) throws IOException {
    if (!archive.has(FILE)) {
      return;
    }
    used.accept(FILE);
    JsonNode answer =
        JsonRecords.document(archive.open(FILE), FILE).orElse(MissingNode.getInstance());
    JsonNode all = answer.has("ok") ? answer.path("emoji") : answer;
    if (!all.isObject()) {
      sink.leftOut(Report.Kind.EMOJI, LeftOut.BROKEN, FILE);
    }
    Map<String, String> images = images(archive);
    for (var entry : all.properties()) {
      String url = url(entry.getValue());
      String meant = url.startsWith(ALIAS) ? url.substring(ALIAS.length()) : entry.getKey();
      String address = all.has(meant) ? url(all.path(meant)) : url;
      String image = images.get(meant);
      if (image != null) {
        used.accept(image);
      }
      sink.emoji(new SourceFile(entry.getKey(), image, address.isEmpty() ? null : address));
    }
  }

  /** Returns the paths of the images by emoji name. */
  private static Map<String, String> images(Archive archive) {
    Map<String, String> images = new HashMap<>();
    for (String file : archive.names()) {
      int dot = file.lastIndexOf('.');
      if (file.startsWith(PICTURES) && dot > 0) {
        images.putIfAbsent(file.substring(PICTURES.length(), dot), file);
      }
    }
    return images;
  }

  /** Some tools write an object instead of a plain URL. */
  private static String url(JsonNode emoji) {
    return emoji.isObject() ? emoji.path("url").asText("") : emoji.asText("");
  }
}
