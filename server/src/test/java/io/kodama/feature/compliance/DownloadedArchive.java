package io.kodama.feature.compliance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kodama.app.api.ApiUser;
import io.kodama.core.rest.Api;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A downloaded ZIP archive, with its files by name. */
public record DownloadedArchive(Map<String, byte[]> files) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Downloads an archive as a user. */
  public static DownloadedArchive download(ApiUser person, String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(person.client().base() + Api.BASE + path))
            .header("Authorization", "Bearer " + person.token())
            .build();
    Map<String, byte[]> files = new LinkedHashMap<>();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<InputStream> response = client.send(request, BodyHandlers.ofInputStream());
      try (ZipInputStream zip = new ZipInputStream(response.body())) {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
          files.put(entry.getName(), zip.readAllBytes());
        }
      }
    } catch (IOException e) {
      throw new AssertionError(path, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
    return new DownloadedArchive(files);
  }

  /** Returns the contents of all files. */
  public String text() {
    return files.values().stream()
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .collect(Collectors.joining("\n"));
  }

  JsonNode json(String name) {
    try {
      return JSON.readTree(Objects.requireNonNull(files.get(name), name));
    } catch (IOException e) {
      throw new AssertionError(name, e);
    }
  }
}
