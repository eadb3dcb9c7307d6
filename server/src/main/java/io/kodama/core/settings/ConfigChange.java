package io.kodama.core.settings;

import io.kodama.core.rest.ApiException;
import io.kodama.core.rest.ApiRequest;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The body of a request that changes or tests runtime settings. */
public record ConfigChange(@Nullable Map<String, @Nullable String> values) {

  /** Returns the texts by key. Null removes a stored value. */
  public static Map<String, @Nullable String> read(ApiRequest request) {
    Map<String, @Nullable String> values = request.body(ConfigChange.class).values();
    if (values == null) {
      throw ApiException.invalid("values is required");
    }
    return values;
  }

  /** Omits the values, which can be secrets. */
  @Override
  public String toString() {
    return "ConfigChange";
  }
}
