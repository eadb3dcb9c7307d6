package io.kodama.feature.importexport.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kodama.Fuzz;
import io.kodama.InputMutator;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundedZipTest {

  private static final String TEXT = "hello ".repeat(100);

  /** Offsets in an entry of the central directory. */
  private static final int METHOD = 10;

  private static final int CRC = 16;
  private static final int SIZE = 24;

  @TempDir private Path folder;

  private Path patched(int field, int value) throws IOException {
    Path zip = TestZips.write(folder, "a.json", TEXT);
    byte[] bytes = Files.readAllBytes(zip);
    int entry = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2");
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(entry + field, value);
    return Files.write(zip, bytes);
  }

  private static String read(Path zip) throws IOException {
    try (ImportArchive archive = ImportArchive.open(zip, _ -> false);
        InputStream bytes = archive.open("a.json")) {
      return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void shouldRejectBombsAndDamagedEntries() {
    assertThatThrownBy(() -> read(patched(SIZE, 1 << 30))).hasMessageContaining("1,100 times");
    assertThatThrownBy(() -> read(patched(SIZE, 10))).isInstanceOf(ZipException.class);
    assertThatThrownBy(() -> read(patched(CRC, 1))).hasMessageContaining("checksum");
    assertThatThrownBy(() -> read(patched(METHOD, 95))).hasMessageContaining("repack");
  }

  @Test
  void shouldAcceptTheBestRatioOfDeflate() throws IOException {
    assertThat(read(TestZips.write(folder, "a.json", " ".repeat(20 << 20))).length())
        .isEqualTo(20 << 20);
  }

  @Test
  void shouldRejectMoreEntriesThanFitInMemory() throws IOException {
    Path zip =
        TestZips.write(
            folder, IntStream.range(0, 8_000).mapToObj(i -> "" + i).toArray(String[]::new));

    assertThatThrownBy(() -> BoundedZip.open(zip, new MemoryBudget("zip entries", 1 << 20)))
        .isInstanceOf(ImportLimitException.class)
        .hasMessageContaining("zip entries need more than 1 MiB");
    BoundedZip.open(zip, new MemoryBudget("zip entries", 3 << 20)).close();
  }

  @Test
  void shouldReadAMutatedZipCorrectlyOrNotAtAll() throws IOException {
    byte[] valid = Files.readAllBytes(TestZips.write(folder, "a.json", TEXT));
    Fuzz.forEachSeed(
        random ->
            tryToRead(InputMutator.mutateBytes(random, valid))
                .ifPresent(text -> assertThat(text).isEqualTo(TEXT)));
  }

  private Optional<String> tryToRead(byte[] zip) {
    try {
      return Optional.of(read(Files.write(folder.resolve("mutated.zip"), zip)));
    } catch (IOException | UncheckedIOException | ImportLimitException e) {
      return Optional.empty();
    }
  }
}
