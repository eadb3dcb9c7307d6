package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kodama.platform.runtime.FileOwner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests dropping privileges. These tests run only as root. */
@Tag("system")
class PrivilegeDropIT {

  @TempDir private Path folder;

  /**
   * The typical container: running as root, in a directory owned by root, without user namespaces.
   */
  @Test
  void shouldRunAsRootWithoutNamespaces() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")));
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));

    try (EmbeddedPostgres postgres =
            EmbeddedPostgres.start(folder, PrivilegeDrop.PREFIXES.getLast());
        Connection connection =
            DriverManager.getConnection(postgres.jdbcUrl(), postgres.user(), postgres.password())) {
      assertThat(connection.isValid(5)).isTrue();
    }
  }

  /**
   * After an accidental start with sudo, the server's regular user must still be able to read
   * everything.
   */
  @Test
  void shouldLeaveNoRootOwnedFilesInOtherUsersDirectory() throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")));
    FileOwner owner = new FileOwner(65534, 65534);
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    owner.chown(folder);

    EmbeddedPostgres.start(folder).close();

    try (Stream<Path> walk = Files.walk(folder)) {
      for (Path path : walk.toList()) {
        assertThat(FileOwner.of(path)).as(path.toString()).isEqualTo(owner);
      }
    }
  }
}
