package io.kodama.platform.db.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.platform.runtime.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class PostgresBinariesIT {

  @Test
  void shouldInstallTheSameFilesWithAndWithoutACache(
      @TempDir Path direct, @TempDir Path first, @TempDir Path second, @TempDir Path parent)
      throws IOException {
    Path cache = parent.resolve("not yet created");
    Path programs = direct.relativize(PostgresBinaries.unpack(direct, null)).getName(0);

    Path bin = PostgresBinaries.unpack(first, cache);

    assertThat(describe(first)).isEqualTo(describe(direct));
    assertThat(PostgresBinaries.majorVersion(bin)).isNotEmpty();

    Path cached = FileTree.list(cache, "*").getFirst().resolve("bin/postgres");
    Files.setLastModifiedTime(cached, FileTime.fromMillis(0));
    Path program = PostgresBinaries.unpack(second, cache).resolve("postgres");
    assertThat(Files.getLastModifiedTime(program).toMillis()).as("copied from the cache").isZero();

    Files.setLastModifiedTime(program, FileTime.fromMillis(1000));
    PostgresBinaries.unpack(second, cache);
    assertThat(Files.getLastModifiedTime(program).toMillis()).as("kept").isEqualTo(1000);

    Files.write(program, new byte[100]);
    assertThat(PostgresBinaries.majorVersion(PostgresBinaries.unpack(second, cache)))
        .as("reinstalled")
        .isNotEmpty();

    for (Path corrupted : List.of(program, cached)) {
      Files.write(corrupted, new byte[1], StandardOpenOption.WRITE);
    }
    PostgresBinaries.unpack(second, cache);
    assertThat(Files.mismatch(program, direct.resolve(programs).resolve("bin/postgres")))
        .isEqualTo(-1);
  }

  private static List<String> describe(Path folder) throws IOException {
    List<String> files = new ArrayList<>();
    try (Stream<Path> walk = Files.walk(folder)) {
      for (Path path : walk.sorted().toList()) {
        PosixFileAttributes file =
            Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        files.add(
            "%s %s %d link=%b"
                .formatted(
                    folder.relativize(path),
                    file.permissions().stream().sorted().toList(),
                    file.isDirectory() ? 0 : file.size(),
                    file.isSymbolicLink()));
      }
    }
    return files;
  }
}
