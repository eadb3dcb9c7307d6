package io.kodama.feature.users;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kodama.platform.db.KeysetPagination;
import io.kodama.platform.db.UnknownCursorException;
import java.util.Base64;

/** A position in a sorted list of users. If the sort key is empty, the cursor is the ID. */
record UserPosition(long userId, String key) {

  static UserPosition parse(String cursor) {
    String[] parts = cursor.split("\\.", 2);
    long userId = KeysetPagination.upperBound(parts[0]);
    try {
      String key =
          parts.length == 1 ? "" : new String(Base64.getUrlDecoder().decode(parts[1]), UTF_8);
      return new UserPosition(userId, key.replace("\0", ""));
    } catch (IllegalArgumentException e) {
      throw new UnknownCursorException();
    }
  }

  String cursor() {
    String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
    return userId + (key.isEmpty() ? "" : "." + encoded);
  }
}
