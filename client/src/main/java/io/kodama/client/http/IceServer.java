package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A STUN or TURN server. Only a TURN server has credentials, and they expire. */
public record IceServer(List<String> urls, @Nullable String username, @Nullable String credential) {

  /** Omits the credentials to keep them out of logs. */
  @Override
  public String toString() {
    return "IceServer[urls=" + urls + "]";
  }
}
