import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.paho.client.mqttv3.MqttClient;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.MqttMessage;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/**
 * Bridges MQTT to a room. Each measurement is a live event that is retained per sensor. An alarm is
 * a message, because it must not be lost.
 */
public final class Bridge {

  private static final double TOO_HOT = 90;

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> env = System.getenv();

  /** Whether each sensor is too hot. A sensor raises only one alarm until it has cooled down. */
  private final Map<String, Boolean> hot = new ConcurrentHashMap<>();

  public static void main(String[] args) throws Exception {
    Bridge bridge = new Bridge();
    MqttClient mqtt = connect(bridge.env.get("MQTT"));
    // Topics are sensors/NAME/temperature.
    mqtt.subscribe(
        "sensors/+/temperature",
        (topic, message) ->
            bridge.measured(topic.split("/")[1], Double.parseDouble(message.toString())));
    playSensors(mqtt);
  }

  private static MqttClient connect(String url) throws InterruptedException {
    while (true) {
      try {
        MqttClient client = new MqttClient(url, "bridge", new MemoryPersistence());
        client.connect();
        return client;
      } catch (MqttException _) {
        Thread.sleep(200); // the broker is still starting
      }
    }
  }

  private void measured(String sensor, double degrees) throws IOException, InterruptedException {
    String room = env.get("ROOM");
    call(
        "/admin/events",
        String.format(
            Locale.ROOT,
            "{\"events\":[{\"room_id\":\"%s\",\"name\":\"%s\",\"data\":%.1f,\"keep\":\"last\"}]}",
            room,
            sensor,
            degrees));
    boolean isHot = degrees > TOO_HOT;
    boolean wasHot = Boolean.TRUE.equals(hot.put(sensor, isHot));
    if (isHot && !wasHot) {
      call(
          "/rooms/" + room + "/messages",
          String.format(
              Locale.ROOT,
              "{\"client_id\":\"%s\",\"content\":\"🔥 %s is at %.1f °C\"}",
              UUID.randomUUID(),
              sensor,
              degrees));
    }
  }

  private void call(String path, String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(env.get("KODAMA_URL") + "/api/v1" + path))
            .header("Authorization", "Bearer " + env.get("KODAMA_KEY"))
            .header("Kodama-User", env.get("OWNER"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
    if (answer.statusCode() >= 300) {
      System.err.println(path + ": " + answer.body());
    }
  }

  /** Simulates three boilers that heat up and cool down, publishing twice per second. */
  private static void playSensors(MqttClient mqtt) throws MqttException, InterruptedException {
    for (int tick = 0; ; tick++) {
      for (int boiler = 1; boiler <= 3; boiler++) {
        double degrees = 70 + 25 * Math.sin(tick / 12.0 + 2 * boiler);
        byte[] text = String.valueOf(degrees).getBytes();
        mqtt.publish("sensors/boiler-" + boiler + "/temperature", new MqttMessage(text));
      }
      Thread.sleep(500);
    }
  }
}
