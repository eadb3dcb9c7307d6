package io.kodama.verify.fault;

import java.time.Duration;
import java.util.Set;

/** Reloads the nginx configuration. */
record NginxReloadFault() implements Fault {

  @Override
  public String target() {
    return "nginx";
  }

  @Override
  public Set<String> affectedNodes() {
    return Set.of("nginx");
  }

  @Override
  public Duration duration() {
    return Duration.ZERO;
  }

  @Override
  public void inject(FaultEnvironment site) {
    site.cluster().nginx().reload();
  }
}
