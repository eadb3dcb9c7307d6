package io.kodama.client.http;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import io.kodama.client.frame.Post;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A message that matches a search.
 *
 * @param matches the matching ranges of its content, in order; empty if only a file name matches
 */
@JsonDeserialize(using = FoundPost.Deserializer.class)
public record FoundPost(Post message, List<Match> matches) {

  public FoundPost {
    matches = List.copyOf(matches);
  }

  /**
   * @param from the start offset in the content, in Unicode code points
   * @param to the exclusive end offset
   */
  public record Match(int from, int to) {}

  static List<Match> matchesOf(JsonNode found) {
    List<Match> matches = new ArrayList<>();
    for (JsonNode match : found.path("matches")) {
      matches.add(new Match(match.path(0).asInt(), match.path(1).asInt()));
    }
    return matches;
  }

  /** In the wire format, the matches are a field of the message object. */
  static final class Deserializer extends StdDeserializer<FoundPost> {

    private static final long serialVersionUID = 1L;

    Deserializer() {
      super(FoundPost.class);
    }

    @Override
    public FoundPost deserialize(JsonParser in, DeserializationContext context) throws IOException {
      JsonNode found = context.readTree(in);
      return new FoundPost(context.readTreeAsValue(found, Post.class), matchesOf(found));
    }
  }
}
