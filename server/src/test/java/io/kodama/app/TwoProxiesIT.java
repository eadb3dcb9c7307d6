package io.kodama.app;

import io.kodama.LocalhostCertificate;
import io.kodama.local.ClusterComponent;
import io.kodama.local.NginxServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests a cluster's nginx behind a TLS-terminating proxy, as in {@code deploy/compose}. */
@Tag("system")
@Requires(Program.NGINX)
class TwoProxiesIT extends SiteProxyIT {

  @Override
  Proxy start(Path folder, int port, LocalhostCertificate certificate) throws Exception {
    Path inner = Files.createDirectory(folder.resolve("inner"));
    Path outer = Files.createDirectory(folder.resolve("outer"));
    String proxies = Files.readString(Path.of("../deploy/compose/nginx/proxies.conf"));
    Files.writeString(
        Files.createDirectory(inner.resolve("place")).resolve("proxies.conf"),
        changed(proxies, "172.16.0.0/12", "127.0.0.1"));
    int innerPort = ClusterComponent.freePort();
    List<Integer> servers = List.of(port);
    NginxServer nginx =
        new NginxServer("nginx", inner, innerPort, ClusterComponent.freePort(), servers, servers);
    nginx.start();
    Proxy outerProxy = super.start(outer, innerPort, certificate);
    return new Proxy(
        () -> {
          outerProxy.process().close();
          nginx.close();
        },
        outerProxy.http(),
        outerProxy.https());
  }
}
