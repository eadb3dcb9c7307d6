package io.kodama.bench.history;

import io.kodama.bench.wire.KeepAliveHttpClient;
import java.io.IOException;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/** Fetches a room's history pages sequentially over a keep-alive connection. Not thread-safe. */
public final class HistoryPageReader implements AutoCloseable {

  private final KeepAliveHttpClient http;

  public HistoryPageReader(URI api, String token) throws IOException {
    this.http = new KeepAliveHttpClient(api, token);
  }

  /**
   * Returns the response body of a history page.
   *
   * @param beforeSeq null for the newest page
   * @throws IOException on an I/O error or if the server rejects the request
   */
  public byte[] fetchPage(String roomId, @Nullable Long beforeSeq, int limit) throws IOException {
    String before = beforeSeq == null ? "" : "&before_seq=" + beforeSeq;
    return http.get("/api/v1/rooms/%s/messages?limit=%d%s".formatted(roomId, limit, before));
  }

  @Override
  public void close() throws IOException {
    http.close();
  }
}
