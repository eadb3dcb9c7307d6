package io.kodama.app;

import io.kodama.LocalhostCertificate;
import io.kodama.local.ClusterComponent;
import io.kodama.local.NginxServer;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Tests nginx as the reverse proxy of a cluster, with {@code deploy/nginx/nginx.conf} and TLS. */
@Tag("system")
@Requires(Program.NGINX)
class ClusterProxyIT extends ProxyContractTest {

  @Override
  Proxy start(Path folder, int port, LocalhostCertificate certificate) throws Exception {
    int tlsPort = ClusterComponent.freePort();
    Path configDir = Files.createDirectory(folder.resolve("place"));
    certificate.write(configDir.resolve("tls.crt"), configDir.resolve("tls.key"));
    String tls = Files.readString(Path.of("../deploy/nginx/tls.conf"));
    Files.writeString(
        configDir.resolve("tls.conf"), tls.replace("listen 443 ssl", "listen " + tlsPort + " ssl"));
    List<Integer> servers = List.of(port);
    NginxServer nginx =
        new NginxServer(
            "nginx",
            folder,
            ClusterComponent.freePort(),
            ClusterComponent.freePort(),
            servers,
            servers);
    nginx.start();
    return new Proxy(
        nginx, URI.create(nginx.url().orElseThrow()), URI.create("https://localhost:" + tlsPort));
  }
}
