package io.kodama.local;

import java.util.List;
import java.util.Map;

/**
 * What lies between the servers of a cluster and the services they use. A cluster asks it once for
 * each server, when it is made.
 */
public interface Wiring {

  /** Nothing: every server uses the services directly. */
  Wiring DIRECT = (server, services) -> List.of();

  /**
   * The loopback ports of the services.
   *
   * @param cassandra empty where there is none
   */
  record Services(int redis, int postgres, List<Integer> rabbit, List<Integer> cassandra) {}

  /**
   * Arguments of a server that lead it elsewhere.
   *
   * @param server its name, such as {@code gateway-1}
   */
  List<String> arguments(String server, Services services);

  /** Variables that a server starts with besides the caller's. */
  default Map<String, String> environment(String server) {
    return Map.of();
  }
}
