package io.kodama.platform.runtime;

import com.fasterxml.jackson.databind.ObjectMapper;

/** Shares one Jackson mapper among the classes that need no special configuration. */
public final class Json {

  /** Has Jackson's default configuration. Thread-safe; do not reconfigure it. */
  public static final ObjectMapper JSON = new ObjectMapper();

  private Json() {}
}
