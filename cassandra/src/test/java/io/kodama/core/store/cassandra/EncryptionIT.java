package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import io.kodama.LocalhostCertificate;
import io.kodama.core.store.RemoteMessageService;
import io.kodama.model.Message;
import io.kodama.model.RoomId;
import io.kodama.platform.config.ConfigException;
import io.kodama.platform.db.StoreUnavailableException;
import io.kodama.testing.Program;
import io.kodama.testing.Requires;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@Requires(Program.JAVA17)
class EncryptionIT {

  private static final RoomId ROOM = new RoomId(1);

  @TempDir private Path folder;

  @Test
  void shouldEncryptWhatItSays() throws Exception {
    Path authority = folder.resolve("authority.pem");
    Files.writeString(authority, TestCassandra.certificate().certificate());
    Message message = CassandraRemoteMessageStoreIT.message(ROOM, 1);

    try (RemoteMessageService.Reached store = reach(authority.toString())) {
      store.put(1, List.of(message));
      assertThat(store.run(ROOM, 1, 9)).containsExactly(message);
      try (CqlSession session = CassandraRemoteMessageStoreIT.session()) {
        assertThat(session.execute("SELECT ssl_enabled FROM system_views.clients"))
            .extracting(client -> client.getBoolean("ssl_enabled"))
            .contains(true);
      }
    }
  }

  @Test
  void shouldTrustNoNodeForWhichNobodyVouches() throws Exception {
    String own = TestCassandra.certificate().certificate();
    String other = LocalhostCertificate.make(folder.resolve("other.p12")).certificate();

    assertThatThrownBy(() -> reach(other)).isInstanceOf(StoreUnavailableException.class);
    reach(own).close();
  }

  /** A certificate for another host must be rejected even if its issuer is trusted. */
  @Test
  void shouldCompareTheNameInTheCertificate() {
    assertThat(Tls.of(TestCassandra.encrypted("tls", "")))
        .map(tls -> tls.newSslEngine(new DefaultEndPoint(new InetSocketAddress("localhost", 9042))))
        .map(engine -> engine.getSSLParameters().getEndpointIdentificationAlgorithm())
        .contains("HTTPS");
  }

  @Test
  void shouldSayWhatIsWrongWithAnAuthority() {
    assertThatThrownBy(() -> reach(folder.resolve("nothing").toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("there is no file");
    assertThatThrownBy(() -> reach("-----BEGIN NOTHING-----"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("no certificate");
  }

  private static RemoteMessageService.Reached reach(String authority) {
    return new CassandraService().reach(TestCassandra.encrypted("tls", authority));
  }
}
