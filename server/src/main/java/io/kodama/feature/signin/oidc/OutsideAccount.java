package io.kodama.feature.signin.oidc;

import io.kodama.model.RoomId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who somebody is at a company's provider, as that says.
 *
 * @param provider its word in the settings
 * @param issuer with the subject, who it is for ever
 * @param label what the person is called there
 * @param username a suggestion for a new account here; may be none or somebody's
 * @param displayName likewise; may be empty
 * @param email only when the provider has verified it
 * @param groups what the person's groups there lead to; null when the provider does not say in
 *     which they are
 */
public record OutsideAccount(
    String provider,
    String issuer,
    String subject,
    String label,
    String username,
    String displayName,
    @Nullable String email,
    @Nullable Groups groups) {

  /**
   * @param rooms that they lead into
   * @param admin whether one makes administrators
   */
  public record Groups(List<RoomId> rooms, boolean admin) {}
}
