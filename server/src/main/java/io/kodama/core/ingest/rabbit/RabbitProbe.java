package io.kodama.core.ingest.rabbit;

import io.kodama.platform.rabbit.RabbitConnector;
import io.kodama.platform.rabbit.UnusableBrokerException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Tests the connection to one RabbitMQ node. Declares no queue. */
public final class RabbitProbe {

  private RabbitProbe() {}

  /** Returns the error, if any. Blocks. */
  public static Optional<String> test(String url) {
    try {
      new RabbitConnector(List.of(url), "kodama").connect("doctor").close();
      return Optional.empty();
    } catch (IOException | UnusableBrokerException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
