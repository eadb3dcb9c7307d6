package io.kodama.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * The load balancer. On both of its ports, it routes WebSockets to the gateways and everything else
 * to the API servers.
 */
public final class NginxServer extends Part {

  private static final Duration RELOAD = Duration.ofSeconds(60);
  private final int apiPort;
  private final int uiPort;
  private final List<Integer> gateways;
  private final List<Integer> apis;

  public NginxServer(
      String name,
      Path folder,
      int apiPort,
      int uiPort,
      List<Integer> gateways,
      List<Integer> apis) {
    super(name, "nginx", folder);
    this.apiPort = apiPort;
    this.uiPort = uiPort;
    this.gateways = List.copyOf(gateways);
    this.apis = List.copyOf(apis);
  }

  @Override
  List<String> command() throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Programs.find("nginx").toString(),
                "-p",
                folder() + "/",
                "-e",
                "stderr",
                "-c",
                configure().toString()));
    if (Programs.isRoot()) {
      command.addAll(List.of("-g", "user root;"));
    }
    return command;
  }

  private Path configure() throws IOException {
    Path place = Files.createDirectories(folder().resolve("place"));
    Files.writeString(
        place.resolve("listen.conf"), "listen %d;%nlisten %d;%n".formatted(apiPort, uiPort));
    Files.writeString(
        place.resolve("upstreams.conf"),
        upstream("gateways", "least_conn;", gateways, "max_fails=0")
            + upstream("apis", "keepalive 64;", apis, "max_fails=1 fail_timeout=1s"));
    return Programs.resource("nginx/nginx.conf", folder());
  }

  private static String upstream(String name, String how, List<Integer> ports, String failures) {
    String servers =
        ports.stream()
            .map(port -> "  server 127.0.0.1:%d %s;%n".formatted(port, failures))
            .collect(Collectors.joining());
    // The shared memory zone makes the workers count connections together.
    return "upstream %1$s {%n  zone %1$s 256k;%n  %2$s%n%3$s}%n".formatted(name, how, servers);
  }

  /** Fast shutdown: draining connections is the gateways' job. */
  @Override
  String stopSignal() {
    return "TERM";
  }

  /**
   * Reloads the configuration and waits for new workers to start. Old workers exit when their
   * connections close.
   */
  public void reload() {
    ProcessHandle parent = pid().flatMap(ProcessHandle::of).orElse(null);
    if (parent == null) {
      return;
    }
    Set<Long> before = workers(parent);
    try {
      configure();
    } catch (IOException e) {
      throw new LocalFailure("the configuration of Nginx cannot be written: " + e.getMessage(), e);
    }
    Programs.signal("HUP", List.of(parent.pid()));
    long deadline = System.nanoTime() + RELOAD.toNanos();
    while (before.containsAll(workers(parent))) {
      if (System.nanoTime() > deadline) {
        throw new LocalFailure("Nginx keeps its old configuration; see " + log());
      }
      LockSupport.parkNanos(10_000_000);
    }
  }

  private static Set<Long> workers(ProcessHandle parent) {
    return parent.children().map(ProcessHandle::pid).collect(Collectors.toSet());
  }

  @Override
  public boolean ready() {
    return accepts(apiPort) && accepts(uiPort);
  }

  @Override
  public Optional<String> url() {
    return Optional.of("http://localhost:" + apiPort);
  }

  public String uiUrl() {
    return "http://localhost:" + uiPort;
  }
}
