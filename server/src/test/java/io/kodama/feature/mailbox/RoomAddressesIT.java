package io.kodama.feature.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.kodama.app.api.ApiFixture;
import io.kodama.app.api.ApiUser;
import io.kodama.local.ClusterComponent;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests who sees and changes the email addresses of rooms. */
class RoomAddressesIT {

  private static final ApiFixture API = new ApiFixture();

  /** No server listens on this port. */
  @BeforeEach
  void configure() {
    API.runtimeSettings()
        .updateAsOperator(
            Map.of(
                "mailbox.host",
                "127.0.0.1",
                "mailbox.port",
                String.valueOf(ClusterComponent.freePort()),
                "mailbox.address",
                "Chat@example.test"));
  }

  @AfterEach
  void reset() {
    API.resetConfig();
  }

  @Test
  void shouldShowSecretOnlyToThoseWhoMayCreateWebhooks() {
    MailRoom room = MailRoom.create(API.createUser());
    String token = AddressTokens.find(room.address()).orElseThrow();
    String list = room.path() + "/email-addresses";

    assertThat(room.address()).isEqualTo("chat+" + token + "@example.test");
    assertThat(room.owner().get(list).fieldValues("addresses", "address"))
        .containsExactly(room.address());
    assertThat(API.admin().get("/admin/mailbox/addresses").body())
        .contains(room.addressId())
        .doesNotContain(token);
    assertThat(API.admin().get("/admin/audit").body())
        .contains("email_address_added")
        .doesNotContain(token);

    ApiUser guest = API.createGuest();
    room.owner().put(room.path() + "/members/" + guest.id(), Map.of("role", "admin"));
    assertThat(guest.get(list).body()).contains(room.addressId()).doesNotContain(token);
  }

  @Test
  void shouldGiveAliasToOneAddressUntilItsWebhookIsDeleted() {
    MailRoom first = MailRoom.create(API.createUser());
    MailRoom second = MailRoom.create(API.createUser());

    assertThat(API.admin().put(first.aliasPath(), Map.of("alias", "sales")).status())
        .isEqualTo(422);
    assertThat(API.admin().put(first.aliasPath(), Map.of("alias", "Sales@example.test")).status())
        .isEqualTo(204);
    assertThat(API.admin().put(second.aliasPath(), Map.of("alias", "sales@EXAMPLE.test")).code())
        .isEqualTo("taken");
    assertThat(
            second.owner().delete(second.path() + "/email-addresses/" + first.addressId()).status())
        .isEqualTo(404);

    first.owner().delete(first.path() + "/webhooks/" + first.addressId());
    assertThat(API.admin().put(second.aliasPath(), Map.of("alias", "sales@example.test")).status())
        .isEqualTo(204);
    assertThat(
            second
                .owner()
                .get(second.path() + "/email-addresses")
                .fieldValues("addresses", "alias"))
        .containsExactly("sales@example.test");
  }
}
