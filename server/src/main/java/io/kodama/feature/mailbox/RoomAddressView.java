package io.kodama.feature.mailbox;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.model.RoomId;
import io.kodama.platform.mail.imap.ImapConfig;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A {@link RoomAddress} in the API. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record RoomAddressView(
    String addressId,
    RoomId roomId,
    @Nullable String roomName,
    String name,
    @Nullable String address,
    @Nullable String alias,
    Instant createdAt) {

  /**
   * @param mailbox empty to omit the secret address
   */
  static RoomAddressView forRoom(RoomAddress address, Optional<ImapConfig> mailbox) {
    return of(
        address,
        null,
        mailbox
            .map(config -> AddressTokens.toAddress(config.address(), address.token()))
            .orElse(null));
  }

  static RoomAddressView forAdministrator(RoomAddress address) {
    return of(address, address.roomName(), null);
  }

  private static RoomAddressView of(
      RoomAddress address, @Nullable String roomName, @Nullable String secret) {
    return new RoomAddressView(
        Long.toString(address.webhook().id()),
        address.room(),
        roomName,
        address.webhook().name(),
        secret,
        address.alias(),
        address.webhook().createdAt());
  }
}
