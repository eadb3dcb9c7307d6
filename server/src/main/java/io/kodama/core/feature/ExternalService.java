package io.kodama.core.feature;

import io.kodama.platform.config.ConfigException;
import io.kodama.platform.rabbit.UnusableBrokerException;
import io.kodama.platform.runtime.StartupException;
import java.net.URI;
import java.util.function.Supplier;

/** Connects to Redis or RabbitMQ during start-up. */
public final class ExternalService {

  private ExternalService() {}

  /**
   * Connects to an external service.
   *
   * @param address its address, which may contain a password
   */
  public static <T> T connect(String service, String address, String setting, Supplier<T> connect)
      throws StartupException {
    try {
      return connect.get();
    } catch (UnusableBrokerException | ConfigException e) {
      throw new StartupException(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException e) {
      throw StartupException.unreachable(service, withoutPassword(address), setting, e);
    }
  }

  private static String withoutPassword(String url) {
    try {
      URI uri = URI.create(url);
      return uri.getHost() == null ? "the configured address" : uri.getHost() + ":" + uri.getPort();
    } catch (IllegalArgumentException e) {
      return "the configured address";
    }
  }
}
