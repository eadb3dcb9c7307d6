package io.kodama.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.api.base.ApiClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Passes files and texts through unchanged. The generated code treats them as JSON, so it would
 * upload a file's path instead of its content, and fail to parse an HTML page.
 */
final class BodyMapper extends ObjectMapper {

  private static final long serialVersionUID = 1L;

  BodyMapper() {
    super(ApiClient.createDefaultObjectMapper());
  }

  @Override
  public byte[] writeValueAsBytes(Object body) throws JsonProcessingException {
    if (!(body instanceof File file)) {
      return super.writeValueAsBytes(body);
    }
    try {
      return Files.readAllBytes(file.toPath());
    } catch (IOException e) {
      throw new JsonMappingException(null, "Cannot read the file " + file, e);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // T is String
  public <T> T readValue(String body, TypeReference<T> type) throws JsonProcessingException {
    return type.getType() == String.class ? (T) body : super.readValue(body, type);
  }
}
