package io.kodama.verify.workload;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

/** Creates managed rooms, which the Java client cannot. Blocking. */
public record ManagedRooms(URI server, String apiKey) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the ID of the new room. */
  String create(String name, List<String> memberIds) {
    Map<String, Object> room =
        Map.of("room_type", "group", "managed", true, "name", name, "member_ids", memberIds);
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response =
          http.send(
              HttpRequest.newBuilder(server.resolve("/api/v1/admin/rooms"))
                  .header("Authorization", "Bearer " + apiKey)
                  .POST(
                      HttpRequest.BodyPublishers.ofString(
                          JSON.writeValueAsString(Map.of("rooms", List.of(room)))))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 201) {
        throw new IOException("Cannot create a managed room: " + response.body());
      }
      return JSON.readTree(response.body()).at("/rooms/0/room_id").asText();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while creating a managed room", e);
    }
  }
}
