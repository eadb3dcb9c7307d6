package io.kodama.platform.runtime;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory that parsing byte arrays and strings leaves behind. A Jackson factory caches
 * thousands of field names of up to 50,000 characters each, so a series of small requests could
 * fill the heap. Disabling the cache would also disable UTF-8 validation and byte offsets. This
 * factory therefore parses with a copy of itself, which it discards regularly. Thread-safe.
 */
final class BoundedJsonFactory extends JsonFactory {

  private static final long serialVersionUID = 1L;
  private static final int MAX_INPUT_PER_COPY = 512 * 1024;

  private final AtomicLong inputLength = new AtomicLong();
  private volatile @Nullable JsonFactory current;

  BoundedJsonFactory(JsonFactoryBuilder options) {
    super(options.disable(JsonFactory.Feature.INTERN_FIELD_NAMES));
  }

  @Override
  public JsonParser createParser(byte[] data) throws IOException {
    return copyFor(data.length).createParser(data);
  }

  @Override
  public JsonParser createParser(byte[] data, int offset, int length) throws IOException {
    return copyFor(length).createParser(data, offset, length);
  }

  @Override
  public JsonParser createParser(String content) throws IOException {
    return copyFor(content.length()).createParser(content);
  }

  @Override
  public String getFormatName() {
    return FORMAT_NAME_JSON;
  }

  private JsonFactory copyFor(int length) {
    JsonFactory copy = current;
    if (copy == null) {
      copy = new JsonFactoryBuilder(this).build().setCodec(getCodec());
      current = copy;
    }
    if (inputLength.addAndGet(length) > MAX_INPUT_PER_COPY) {
      inputLength.set(0);
      current = null;
    }
    return copy;
  }
}
