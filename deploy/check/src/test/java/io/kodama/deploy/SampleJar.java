package io.kodama.deploy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A small program that replaces the server in tests of class archives. */
final class SampleJar {

  static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

  private SampleJar() {}

  @SuppressWarnings("SystemOut")
  static void main() {
    System.out.println("started");
  }

  static void write(Path jar) throws IOException {
    String name = SampleJar.class.getName();
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar));
        InputStream code =
            Objects.requireNonNull(SampleJar.class.getResourceAsStream("SampleJar.class"))) {
      out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
      out.write(("Main-Class: " + name + "\n").getBytes(StandardCharsets.UTF_8));
      out.putNextEntry(new ZipEntry(name.replace('.', '/') + ".class"));
      code.transferTo(out);
    }
  }

  /** Returns an archive's content partly overwritten, truncated and empty. */
  static List<byte[]> damagedCopies(Path archive) throws IOException {
    byte[] intact = Files.readAllBytes(archive);
    byte[] overwritten = intact.clone();
    Arrays.fill(overwritten, intact.length / 4, intact.length * 3 / 4, (byte) 0x55);
    return List.of(overwritten, Arrays.copyOf(intact, intact.length / 2), new byte[0]);
  }
}
