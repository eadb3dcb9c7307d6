package io.kodama.app.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpHeaders;
import java.util.List;

/** An HTTP response from the server under test. */
public record TestResponse(int status, HttpHeaders headers, String body) {

  private static final ObjectMapper JSON = new ObjectMapper();

  public JsonNode json() {
    try {
      return JSON.readTree(body);
    } catch (JsonProcessingException e) {
      throw new AssertionError("not JSON: " + body, e);
    }
  }

  /** Returns a field of the response body as text. */
  public String text(String field) {
    return json().required(field).asText();
  }

  public String code() {
    return text("code");
  }

  /** Returns the given field of each element of a list in the response body. */
  public List<String> fieldValues(String list, String field) {
    return json().required(list).findValuesAsText(field);
  }
}
