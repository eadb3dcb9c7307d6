package io.kodama.platform.slack;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.model.FileId;
import io.kodama.model.RoomId;
import io.kodama.model.UserId;
import java.util.Optional;
import java.util.function.Function;

/**
 * Resolves what blocks refer to, other than mentions. Each function returns empty for an unknown
 * reference.
 *
 * @param imagePath maps an object with {@code image_url} or {@code slack_file} to a path on this
 *     server
 * @param fileId maps the same object to the upload that it shows
 * @param userId maps a Slack ID to Kodama's
 * @param roomId maps a Slack ID to Kodama's
 */
public record BlockReferences(
    Function<JsonNode, Optional<String>> imagePath,
    Function<JsonNode, Optional<FileId>> fileId,
    Function<String, Optional<UserId>> userId,
    Function<String, Optional<RoomId>> roomId) {

  public static final BlockReferences NONE =
      new BlockReferences(
          _ -> Optional.empty(),
          _ -> Optional.empty(),
          _ -> Optional.empty(),
          _ -> Optional.empty());

  public BlockReferences withImages(Function<JsonNode, Optional<String>> paths) {
    return new BlockReferences(paths, fileId, userId, roomId);
  }
}
