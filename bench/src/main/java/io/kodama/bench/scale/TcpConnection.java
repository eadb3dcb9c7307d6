package io.kodama.bench.scale;

import io.kodama.bench.scenario.ScenarioException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A connection to a service, as {@code ss} reports it.
 *
 * @param bytes sent and received so far
 */
record TcpConnection(long pid, int localPort, int servicePort, long bytes) {
  private static final Pattern ENDPOINTS =
      Pattern.compile(":(\\d+)\\s+\\S+:(\\d+)\\s+users:.*?pid=(\\d+)");
  private static final Pattern BYTES = Pattern.compile("bytes_(?:acked|received):(\\d+)");

  /** Lists the connections to these ports. */
  static List<TcpConnection> to(int... ports) {
    String filter =
        IntStream.of(ports)
            .mapToObj(port -> "dport = :" + port)
            .collect(Collectors.joining(" or "));
    try {
      Process ss = new ProcessBuilder("ss", "-tinpHO", filter).redirectErrorStream(true).start();
      String output = new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (ss.onExit().join().exitValue() != 0) {
        throw new IOException(output);
      }
      return output.lines().flatMap(TcpConnection::parse).toList();
    } catch (IOException e) {
      throw new ScenarioException(
          "Cannot run ss (" + e.getMessage() + "). This benchmark needs Linux and iproute2.");
    }
  }

  private static Stream<TcpConnection> parse(String line) {
    long bytes =
        BYTES.matcher(line).results().mapToLong(match -> Long.parseLong(match.group(1))).sum();
    return ENDPOINTS
        .matcher(line)
        .results()
        .map(
            match ->
                new TcpConnection(
                    Long.parseLong(match.group(3)),
                    Integer.parseInt(match.group(1)),
                    Integer.parseInt(match.group(2)),
                    bytes));
  }
}
