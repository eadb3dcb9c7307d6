package io.kodama.feature.invitations;

import io.kodama.core.permissions.Grantee;
import io.kodama.core.permissions.TeamPermission;
import io.kodama.core.permissions.TeamPermissions;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.RegistrationPolicy;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Who may invite now. It is checked when an invitation is created, and again when it is used to
 * register.
 *
 * @param permissions returns the permissions of an inviter
 * @param appointedAdmins matches the usernames in {@code auth.admins}
 * @param selfRegistration matches the email addresses that may register without an inviter
 */
public record InvitationPolicy(
    Function<Grantee, Set<TeamPermission>> permissions,
    Predicate<String> appointedAdmins,
    Predicate<String> selfRegistration) {

  public static InvitationPolicy of(TeamPermissions table, TeamConfig team) {
    return new InvitationPolicy(
        user -> table.of(user, team),
        table::isAppointedAdmin,
        email ->
            team.registration() == RegistrationPolicy.OPEN
                && (team.emailDomains().isEmpty() || team.allowsEmail(email)));
  }

  static TeamPermission permissionFor(boolean guest) {
    return guest ? TeamPermission.INVITE_GUESTS : TeamPermission.INVITE_MEMBERS;
  }

  boolean allows(Grantee inviter, boolean guest) {
    return permissions.apply(inviter).contains(permissionFor(guest));
  }

  /** Keeps a listed name free for the administrator whom it means. */
  boolean reserves(Grantee inviter, String username) {
    return !inviter.admin() && appointedAdmins.test(username);
  }
}
