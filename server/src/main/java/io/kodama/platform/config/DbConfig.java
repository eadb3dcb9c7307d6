package io.kodama.platform.config;

import java.time.Duration;

/**
 * The PostgreSQL connection.
 *
 * @param url a {@code jdbc:postgresql:} URL
 * @param poolSize the maximum number of connections of this process
 * @param timeout how long a call may wait for a connection or a response
 */
public record DbConfig(String url, String user, String password, int poolSize, Duration timeout) {

  /** Omits the password. */
  @Override
  public String toString() {
    return "DbConfig[url=" + url + ", user=" + user + ", poolSize=" + poolSize + "]";
  }
}
