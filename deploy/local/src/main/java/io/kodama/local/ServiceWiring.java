package io.kodama.local;

import java.util.List;
import java.util.Map;

/**
 * Customizes how a cluster's servers connect to its services, for example through proxies. Called
 * once per server when the cluster is created.
 */
public interface ServiceWiring {

  /** Connects every server directly to the services. */
  ServiceWiring DIRECT = (server, services) -> List.of();

  /**
   * The loopback ports of the services.
   *
   * @param cassandra empty if Cassandra is not used
   */
  record ServicePorts(int redis, int postgres, List<Integer> rabbit, List<Integer> cassandra) {}

  /**
   * Returns the server arguments that redirect its connections.
   *
   * @param server the server name, such as {@code gateway-1}
   */
  List<String> arguments(String server, ServicePorts services);

  /** Returns additional environment variables for a server. */
  default Map<String, String> environment(String server) {
    return Map.of();
  }
}
