package io.kodama.feature.emoji;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.app.api.TestResponse;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import javax.imageio.ImageIO;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests custom emoji. */
class CustomEmojiIT {

  private final ApiFixture api = ApiFixture.shared();
  private final ApiUser ann = api.createUser();
  private final ApiUser bob = api.createUser();

  private static byte[] createImage(int side) {
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    try {
      ImageIO.write(new BufferedImage(side, side, BufferedImage.TYPE_INT_ARGB), "png", png);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return png.toByteArray();
  }

  private static String path(String name) {
    return "/emoji/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private @Nullable JsonNode findListed(String name) {
    for (JsonNode emoji : bob.get("/emoji").json().get("emoji")) {
      if (emoji.get("name").textValue().equals(name)) {
        return emoji;
      }
    }
    return null;
  }

  @Test
  void shouldServeEmojiToAllUsersUntilDeleted() throws Exception {
    TestResponse added = ann.put(path("了解です"), createImage(300));
    assertThat(added.status()).as(added.body()).isEqualTo(200);

    JsonNode emoji = Objects.requireNonNull(findListed("了解です"));
    assertThat(emoji).isEqualTo(added.json());
    assertThat(emoji.get("user_id").textValue()).isEqualTo(ann.id());

    HttpResponse<byte[]> shown = download(emoji.get("url").textValue());
    assertThat(shown.statusCode()).isEqualTo(200);
    assertThat(shown.headers().firstValue("Content-Type")).contains("image/png");
    assertThat(shown.headers().firstValue("Cache-Control"))
        .hasValueSatisfying(value -> assertThat(value).contains("immutable"));
    assertThat(shown.headers().firstValue("Content-Security-Policy"))
        .hasValueSatisfying(value -> assertThat(value).contains("default-src 'none'", "sandbox"));

    assertThat(ann.delete(path("了解です")).status()).isEqualTo(204);
    assertThat(ann.delete(path("了解です")).status()).as("again").isEqualTo(204);
    assertThat(findListed("了解です")).isNull();
    assertThat(download(emoji.get("url").textValue()).statusCode()).isEqualTo(404);
  }

  private HttpResponse<byte[]> download(String url) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
          HttpRequest.newBuilder(URI.create(api.client.base() + url)).build(),
          BodyHandlers.ofByteArray());
    }
  }

  @Test
  void shouldLetOnlyCreatorAndAdministratorsChangeEmoji() {
    ann.put(path("shipit"), createImage(10));
    assertThat(bob.put(path("shipit"), createImage(20)).status()).isEqualTo(403);
    assertThat(bob.delete(path("shipit")).status()).isEqualTo(403);

    api.admin().patch("/admin/settings", Map.of("emoji", "admins"));

    assertThat(ann.put(path("other"), createImage(10)).status()).isEqualTo(403);
    assertThat(ann.delete(path("shipit")).status()).isEqualTo(403);
    assertThat(api.admin().put(path("shipit"), createImage(30)).status()).isEqualTo(200);
    assertThat(api.admin().delete(path("shipit")).status()).isEqualTo(204);
  }

  @Test
  void shouldRejectInvalidNameOrImage() {
    assertThat(ann.put(path("two words"), createImage(10)).status()).isEqualTo(422);
    assertThat(ann.put(path("page"), "<svg xmlns='http://www.w3.org/2000/svg'/>").status())
        .isEqualTo(422);
    assertThat(ann.put(path("large"), new byte[256 * 1024 + 1]).status()).isEqualTo(413);
    assertThat(findListed("page")).isNull();
  }
}
