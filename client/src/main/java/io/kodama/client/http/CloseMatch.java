package io.kodama.client.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import io.kodama.client.frame.Post;
import io.kodama.client.http.FoundPost.Match;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message that matches a search approximately, or by the text of a file.
 *
 * @param matches the matching ranges of its content, in order; empty if it has none
 * @param fileMatches the attached files whose text matches
 */
@JsonDeserialize(using = CloseMatch.Deserializer.class)
public record CloseMatch(Post message, List<Match> matches, List<FileMatch> fileMatches) {

  public CloseMatch {
    matches = List.copyOf(matches);
    fileMatches = List.copyOf(fileMatches);
  }

  /**
   * A match in the text of an attached file.
   *
   * @param excerpt plain text around the match, at most about 240 characters
   * @param matches the matching ranges of the excerpt, in order
   * @param page the PDF page or the slide, counted from 1; null for other formats
   */
  public record FileMatch(
      String fileId, String excerpt, List<Match> matches, @Nullable Integer page) {

    public FileMatch {
      matches = List.copyOf(matches);
    }
  }

  /** In the wire format, the matches are fields of the message object. */
  static final class Deserializer extends StdDeserializer<CloseMatch> {

    private static final long serialVersionUID = 1L;

    Deserializer() {
      super(CloseMatch.class);
    }

    @Override
    public CloseMatch deserialize(JsonParser in, DeserializationContext context)
        throws IOException {
      JsonNode found = context.readTree(in);
      List<FileMatch> files = new ArrayList<>();
      for (JsonNode file : found.path("file_matches")) {
        files.add(
            new FileMatch(
                file.path("file_id").asText(),
                file.path("excerpt").asText(),
                FoundPost.matchesOf(file),
                file.hasNonNull("page") ? file.path("page").asInt() : null));
      }
      return new CloseMatch(
          context.readTreeAsValue(found, Post.class), FoundPost.matchesOf(found), files);
    }
  }
}
