package io.kodama.platform.http;

import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.http1.VertxHttpRequestDecoder;

/**
 * Rejects a request with too many headers, which Vert.x answers with 431. Netty limits only their
 * bytes, and 16 KiB of short headers take 400 KB of heap.
 */
final class HeaderLimitingDecoder extends VertxHttpRequestDecoder {

  static final int MAX_HEADERS = 128;

  private int headers;

  HeaderLimitingDecoder(HttpServerOptions options) {
    super(options.getHttp1Config());
  }

  @Override
  protected HttpMessage createMessage(String[] initialLine) {
    headers = 0;
    return super.createMessage(initialLine);
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    if (++headers > MAX_HEADERS) {
      throw new TooLongHttpHeaderException("more than " + MAX_HEADERS + " headers");
    }
    return super.splitHeaderName(line, start, length);
  }
}
