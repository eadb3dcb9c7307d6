package io.kodama.core.store;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.kodama.model.Reaction;
import io.kodama.model.UserId;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a message's reactions in one column, because history pages need them with every message:
 * {@code [["👍", 12, 7, 5, 9], …]}. Each reaction is followed by its count and the listed user IDs.
 */
public final class ReactionsJson {

  private static final JsonFactory JSON = new JsonFactory();

  private ReactionsJson() {}

  /** Returns null if there are no reactions. */
  public static @Nullable String write(List<Reaction> reactions) {
    if (reactions.isEmpty()) {
      return null;
    }
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartArray();
      for (Reaction reaction : reactions) {
        json.writeStartArray();
        json.writeString(reaction.reaction());
        json.writeNumber(reaction.count());
        for (UserId user : reaction.userIds()) {
          json.writeNumber(user.value());
        }
        json.writeEndArray();
      }
      json.writeEndArray();
    } catch (IOException e) {
      throw new UncheckedIOException("failed to serialize reactions", e);
    }
    return text.toString();
  }

  public static List<Reaction> read(@Nullable String text) {
    if (text == null) {
      return List.of();
    }
    try (JsonParser json = JSON.createParser(text)) {
      json.nextToken();
      List<Reaction> reactions = new ArrayList<>();
      while (json.nextToken() == JsonToken.START_ARRAY) {
        String reaction = json.nextTextValue();
        long count = json.nextLongValue(0);
        List<UserId> users = new ArrayList<>(Reaction.MAX_LISTED_USERS);
        while (json.nextToken() == JsonToken.VALUE_NUMBER_INT) {
          users.add(new UserId(json.getLongValue()));
        }
        reactions.add(new Reaction(reaction, count, List.copyOf(users)));
      }
      return List.copyOf(reactions);
    } catch (IOException e) {
      throw new IllegalStateException("stored reactions are malformed", e);
    }
  }
}
