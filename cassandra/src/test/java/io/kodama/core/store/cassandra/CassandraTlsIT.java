package io.kodama.core.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import io.kodama.LocalhostCertificate;
import io.kodama.core.store.RemoteMessageStoreProvider;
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
@Tag("cluster")
@Requires(Program.JAVA17)
class CassandraTlsIT {

  private static final RoomId ROOM = new RoomId(1);

  @TempDir private Path folder;

  @Test
  void shouldEncryptConnections() throws Exception {
    Path authority = folder.resolve("authority.pem");
    Files.writeString(authority, TestCassandra.certificate().certificatePem());
    Message message = CassandraRemoteMessageStoreIT.message(ROOM, 1);

    try (RemoteMessageStoreProvider.ConnectedStore store = connect(authority.toString())) {
      store.put(1, List.of(message));
      assertThat(store.readRange(ROOM, 1, 9)).containsExactly(message);
      try (CqlSession session = CassandraRemoteMessageStoreIT.session()) {
        assertThat(session.execute("SELECT ssl_enabled FROM system_views.clients"))
            .extracting(client -> client.getBoolean("ssl_enabled"))
            .contains(true);
      }
    }
  }

  @Test
  void shouldRejectNodeWithUntrustedCertificate() throws Exception {
    String own = TestCassandra.certificate().certificatePem();
    String other = LocalhostCertificate.create(folder.resolve("other.p12")).certificatePem();

    assertThatThrownBy(() -> connect(other)).isInstanceOf(StoreUnavailableException.class);
    connect(own).close();
  }

  /** A certificate for another host must be rejected even if its issuer is trusted. */
  @Test
  void shouldEnableHostnameVerification() {
    assertThat(CassandraTls.engineFactory(TestCassandra.encrypted("tls", "")))
        .map(tls -> tls.newSslEngine(new DefaultEndPoint(new InetSocketAddress("localhost", 9042))))
        .map(engine -> engine.getSSLParameters().getEndpointIdentificationAlgorithm())
        .contains("HTTPS");
  }

  @Test
  void shouldReportInvalidCertificateAuthority() {
    assertThatThrownBy(() -> connect(folder.resolve("nothing").toString()))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("file not found");
    assertThatThrownBy(() -> connect("-----BEGIN NOTHING-----"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("no certificate");
  }

  private static RemoteMessageStoreProvider.ConnectedStore connect(String authority) {
    return new CassandraService().connect(TestCassandra.encrypted("tls", authority));
  }
}
