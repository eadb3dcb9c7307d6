package io.kodama.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.client.KodamaClient;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * The Java client programs of a release. They are stored as resources, not project sources, so that
 * a refactoring of the client cannot update them. They break as the code of real users would.
 */
public final class ReleasedClientPrograms {

  private ReleasedClientPrograms() {}

  /**
   * Compiles the programs against the current client into a directory, and runs each with the same
   * arguments.
   */
  public static void run(Release release, Path folder, String... arguments) throws Exception {
    List<Path> sources = sources(release);
    compile(release, sources, folder);
    URL[] classes = {folder.toUri().toURL()};
    try (URLClassLoader loader =
        new URLClassLoader(classes, ReleasedClientPrograms.class.getClassLoader())) {
      for (Path source : sources) {
        String name = source.getFileName().toString().replace(".java", "");
        loader
            .loadClass("programs." + name)
            .getMethod("main", String[].class)
            .invoke(null, (Object) arguments);
      }
    }
  }

  private static List<Path> sources(Release release) throws IOException {
    try (Stream<Path> files = Files.list(release.folder().resolve("programs"))) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }

  private static void compile(Release release, List<Path> sources, Path folder) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter diagnostics = new StringWriter();
    List<String> options = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
    // The compiler would index every jar of the server's class path.
    URL client = KodamaClient.class.getProtectionDomain().getCodeSource().getLocation();
    options.addAll(List.of("-cp", Path.of(URI.create(client.toString())).toString()));
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      boolean compiled =
          compiler
              .getTask(
                  diagnostics,
                  files,
                  null,
                  options,
                  null,
                  files.getJavaFileObjectsFromPaths(sources))
              .call();
      assertThat(compiled).as("programs of %s do not compile:%n%s", release, diagnostics).isTrue();
    }
  }
}
