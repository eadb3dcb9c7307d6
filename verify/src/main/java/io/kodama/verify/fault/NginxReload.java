package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Reloads the nginx configuration. */
record NginxReload() implements Fault {

  @Override
  public String target() {
    return "nginx";
  }

  @Override
  public Set<String> touches() {
    return Set.of("nginx");
  }

  @Override
  public Duration lasts() {
    return Duration.ZERO;
  }

  @Override
  public void begin(Site site) {
    site.cluster().nginx().reload();
  }
}
