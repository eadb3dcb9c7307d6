package io.kodama.feature.models;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One model at an OpenAI-compatible server.
 *
 * @param url the base of the API's paths, without a trailing slash
 * @param name empty if none is chosen
 * @param key empty if the server needs none
 */
public record ModelEndpoint(URI url, String name, String key) {
  private static final Pattern OPERATION =
      Pattern.compile("/(chat/completions|audio/transcriptions|models)$");
  private static final Pattern VERSION = Pattern.compile("/v\\d");

  /**
   * Returns the base URL for a server's address, its base URL, or the URL of an operation.
   *
   * @throws IllegalArgumentException if the text is none of these
   */
  static URI parseUrl(String text) {
    URI url = URI.create(text.strip());
    if (!text.strip().matches("https?://[^@?#]+")
        || url.getHost() == null
        || url.getPort() == 0
        || url.getPort() > 65_535) {
      throw new IllegalArgumentException();
    }
    String path = url.getRawPath().replaceAll("/+$", "");
    Matcher operation = OPERATION.matcher(path);
    if (operation.find()) {
      path = path.substring(0, operation.start());
    } else if (!VERSION.matcher(path).find()) {
      path += "/v1";
    }
    return URI.create(url.getScheme() + "://" + url.getRawAuthority() + path);
  }

  /** Starts an authenticated request to a path below the base URL. */
  HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
    return key.isEmpty() ? request : request.header("Authorization", "Bearer " + key);
  }

  /** Returns the base of the server's own API, beside the OpenAI-compatible one. */
  ModelEndpoint root() {
    return new ModelEndpoint(URI.create(url.toString().replaceFirst("/v1$", "")), name, key);
  }

  /** Returns the item of a server's list that describes this model, or a missing node. */
  JsonNode entryIn(JsonNode list, String nameField) {
    for (JsonNode item : list) {
      if (List.of(name, name + ":latest").contains(item.path(nameField).asText())) {
        return item;
      }
    }
    return MissingNode.getInstance();
  }

  /** Omits the key. */
  @Override
  public String toString() {
    return name + " at " + url;
  }
}
