package io.kodama.platform.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.TestServers;
import io.kodama.local.KodamaProcess;
import io.kodama.local.ServerProgram;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a real server obtains its certificate from Caddy, in a separate network namespace
 * where port 80 is free.
 */
@EnabledIf("canHaveANetwork")
@Tag("system")
@Requires(Program.CADDY)
class AcmeIT {

  @TempDir private Path folder;

  static boolean canHaveANetwork() {
    return "root".equals(System.getProperty("user.name"));
  }

  private static final String SCRIPT =
      """
      set -e
      cd "$1"
      shift
      ip link set lo up
      printf '127.0.0.1 localhost chat.test\\n' >hosts
      mount --bind hosts /etc/hosts
      export XDG_DATA_HOME=$PWD XDG_CONFIG_HOME=$PWD HOME=$PWD
      printf '{\\n admin off\\n skip_install_trust\\n http_port 9080\\n}\\nlocalhost:9443 {\\n tls internal\\n acme_server\\n}\\n' >Caddyfile
      caddy run --config Caddyfile --adapter caddyfile >caddy.log 2>&1 &
      root=caddy/pki/authorities/local/root.crt
      until curl -sf --cacert $root https://localhost:9443/acme/local/directory >directory; do sleep 0.1; done
      "$(dirname "$1")/keytool" -importcert -noprompt -alias ca -file $root -keystore trusted -storepass changeit 2>/dev/null
      # The second start orders another certificate with the stored account key, as a renewal does.
      for start in first second; do
        [ $start = first ] || { kill $!; wait $! || true; mv data/acme/certificate.pem first.pem; }
        "$1" -Djavax.net.ssl.trustStore=trusted -Djavax.net.ssl.trustStorePassword=changeit "${@:2}" run --data data --port 443 --http.acme-domain=chat.test \\
          --http.acme-directory=https://localhost:9443/acme/local/directory >>server.log 2>&1 &
        until curl -sf --cacert $root https://chat.test/health/ready >ready; do
          kill -0 $! || exit 1
          sleep 0.2
        done
      done
      curl -s -o /dev/null -w '%{http_code} %{redirect_url}' http://chat.test/r/1?x=2 >redirect
      kill $!
      wait $!
      """;

  @Test
  void shouldObtainCertificateAndRedirectToHttps() throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                "unshare",
                "--net",
                "--mount",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "bash",
                "-c",
                SCRIPT,
                "acme",
                folder.toString()));
    command.addAll(KodamaProcess.javaCommand(ServerProgram.underTest(), "run", List.of()));
    TestServers.initDataDirectory(Files.createDirectory(folder.resolve("data")));
    Path log = folder.resolve("log");
    Process all =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();

    boolean ended = all.waitFor(10, TimeUnit.MINUTES);
    all.destroyForcibly();

    assertThat(ended).as(said()).isTrue();
    assertThat(folder.resolve("ready")).as(said()).content().contains("\"status\":\"ready\"");
    assertThat(folder.resolve("data/acme/certificate.pem")).as(said()).exists();
    assertThat(folder.resolve("first.pem")).exists();
    assertThat(folder.resolve("redirect")).hasContent("308 https://chat.test/r/1?x=2");
    assertThat(folder.resolve("data/acme/key.pem")).content().startsWith("-----BEGIN PRIVATE KEY");
  }

  private String said() throws IOException {
    StringBuilder all = new StringBuilder();
    for (String name : List.of("log", "caddy.log", "server.log")) {
      Path file = folder.resolve(name);
      all.append(Files.exists(file) ? Files.readString(file) : "");
    }
    return all.toString();
  }
}
