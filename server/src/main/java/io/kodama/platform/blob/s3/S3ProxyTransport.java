package io.kodama.platform.blob.s3;

import io.kodama.platform.outbound.HttpClients;
import io.kodama.platform.outbound.ResponseStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Sends the SDK's requests through {@code outbound.proxy}. The SDK's {@code URLConnection}
 * transport sets proxy credentials as a request header, which never reaches a CONNECT request.
 *
 * @param timeout for each read of a response body. The SDK aborts a call that has no response in
 *     time.
 */
record S3ProxyTransport(HttpClient http, Duration timeout) implements SdkHttpClient {

  /** The JDK writes these headers itself. */
  private static final Set<String> RESERVED_HEADERS =
      Set.of("connection", "content-length", "expect", "host", "transfer-encoding");

  /** The SDK closes only a transport that it has built. */
  record Factory(Duration timeout) implements SdkHttpClient.Builder<Factory> {
    @Override
    public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
      return new S3ProxyTransport(HttpClients.create(timeout), timeout);
    }
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    ResponseStream body = new ResponseStream(timeout);
    return new ExecutableHttpRequest() {
      @Override
      public HttpExecuteResponse call() throws IOException {
        try {
          HttpResponse<InputStream> response = http.send(convert(request), _ -> body);
          return HttpExecuteResponse.builder()
              .response(
                  SdkHttpResponse.builder()
                      .statusCode(response.statusCode())
                      .headers(response.headers().map())
                      .build())
              .responseBody(AbortableInputStream.create(body, this))
              .build();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          throw new IOException("interrupted", e);
        }
      }

      // The SDK's timeout also interrupts the caller, which cancels the request.
      @Override
      public void abort() {
        body.close();
      }
    };
  }

  private static HttpRequest convert(HttpExecuteRequest request) {
    SdkHttpRequest head = request.httpRequest();
    HttpRequest.Builder converted =
        HttpRequest.newBuilder(head.getUri()).method(head.method().name(), body(request));
    head.forEachHeader(
        (name, values) -> {
          if (!RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
            converted.header(name, String.join(",", values));
          }
        });
    return converted.build();
  }

  private static HttpRequest.BodyPublisher body(HttpExecuteRequest request) {
    long length =
        request
            .httpRequest()
            .firstMatchingHeader("Content-Length")
            .map(Long::parseLong)
            .orElse(-1L);
    return request
        .contentStreamProvider()
        .filter(_ -> length != 0)
        .map(content -> BodyPublishers.ofInputStream(content::newStream))
        .map(stream -> length < 0 ? stream : BodyPublishers.fromPublisher(stream, length))
        .orElseGet(BodyPublishers::noBody);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
