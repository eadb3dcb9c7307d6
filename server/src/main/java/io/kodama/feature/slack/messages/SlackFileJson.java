package io.kodama.feature.slack.messages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kodama.feature.attachments.StagedFileStore;
import io.kodama.feature.slack.api.SlackIds;
import io.kodama.feature.slack.api.SlackJson;
import io.kodama.model.Attachment;
import java.util.Locale;

/** Writes Slack's file object. */
public final class SlackFileJson {
  /** The path below which files are uploaded and downloaded. */
  public static final String BASE = "/slack/files";

  private SlackFileJson() {}

  public static ObjectNode of(Attachment file, StagedFileStore.FileOrigin origin, String baseUrl) {
    String id = SlackIds.file(file.fileId());
    String url = baseUrl + BASE + "/" + id;
    ObjectNode json =
        SlackJson.object()
            .put("id", id)
            .put("created", origin.createdAt().getEpochSecond())
            .put("timestamp", origin.createdAt().getEpochSecond())
            .put("name", file.name())
            .put("title", origin.title())
            .put("mimetype", file.contentType())
            .put("filetype", fileType(file.name()))
            .put("user", SlackIds.user(origin.uploader()))
            .put("user_team", SlackIds.TEAM)
            .put("username", "")
            .put("pretty_type", fileType(file.name()).toUpperCase(Locale.ROOT))
            .put("media_display_type", "unknown")
            .put("editable", false)
            .put("external_type", "")
            .put("is_public", false)
            .put("permalink_public", "")
            .put("display_as_bot", false)
            .put("is_starred", false)
            .put("has_rich_preview", false)
            .put("size", file.size())
            .put("mode", "hosted")
            .put("is_external", false)
            .put("public_url_shared", false)
            .put("file_access", "visible")
            .put("url_private", url)
            .put("url_private_download", url)
            .put(
                "permalink",
                origin.seq() == null ? url : baseUrl + "/r/" + origin.room() + "/" + origin.seq());
    if (file.shape() != null) {
      json.put("original_w", file.shape().width()).put("original_h", file.shape().height());
    }
    return json;
  }

  private static String fileType(String name) {
    int dot = name.lastIndexOf('.');
    String extension = dot < 0 ? "" : name.substring(dot + 1).toLowerCase(Locale.ROOT);
    return switch (extension) {
      case "" -> "binary";
      case "txt", "log" -> "text";
      case "jpeg" -> "jpg";
      case "md" -> "markdown";
      default -> extension;
    };
  }
}
