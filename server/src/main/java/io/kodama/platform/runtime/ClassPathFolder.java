package io.kodama.platform.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * Reads a class path directory, from a jar or the file system. The class loader cannot list
 * directories.
 */
public final class ClassPathFolder {

  private ClassPathFolder() {}

  /**
   * Returns all files below a directory, by relative path.
   *
   * @param markerFile a file in the directory, used to locate it
   * @throws IllegalStateException if that file is missing, which indicates a broken build
   */
  public static Map<String, byte[]> read(String folder, String markerFile) {
    URL url = ClassPathFolder.class.getResource("/" + folder + "/" + markerFile);
    if (url == null) {
      throw new IllegalStateException(
          "/" + folder + "/" + markerFile + " is missing from the class path");
    }
    try {
      return url.openConnection() instanceof JarURLConnection jar
          ? readJar(jar.getJarFileURL().toURI(), folder + "/")
          : readFolder(folderOf(url, markerFile));
    } catch (IOException e) {
      throw new UncheckedIOException("/" + folder + " cannot be read", e);
    } catch (URISyntaxException e) {
      throw new IllegalStateException(url + " is not a valid file URL", e);
    }
  }

  private static Path folderOf(URL url, String markerFile) throws URISyntaxException {
    Path file = Path.of(url.toURI());
    int up = Path.of(markerFile).getNameCount();
    return file.getRoot().resolve(file.subpath(0, file.getNameCount() - up));
  }

  private static Map<String, byte[]> readJar(URI location, String prefix) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    try (JarFile jar = new JarFile(Path.of(location).toFile())) {
      for (JarEntry entry : Collections.list(jar.entries())) {
        if (!entry.isDirectory() && entry.getName().startsWith(prefix)) {
          try (InputStream in = jar.getInputStream(entry)) {
            files.put(entry.getName().substring(prefix.length()), in.readAllBytes());
          }
        }
      }
    }
    return files;
  }

  private static Map<String, byte[]> readFolder(Path folder) throws IOException {
    List<Path> paths = new ArrayList<>();
    try (Stream<Path> walk = Files.walk(folder)) {
      walk.filter(Files::isRegularFile).forEach(paths::add);
    }
    Map<String, byte[]> files = new HashMap<>();
    for (Path path : paths) {
      files.put(folder.relativize(path).toString().replace('\\', '/'), Files.readAllBytes(path));
    }
    return files;
  }
}
