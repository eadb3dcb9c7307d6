package io.kodama.app.demo;

import io.kodama.app.demo.DemoScript.Conversation;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.store.ProfileField;
import io.kodama.core.user.UserStore.User;
import io.kodama.feature.attachments.AttachmentServices;
import io.kodama.feature.integrations.bots.BotService;
import io.kodama.feature.scheduled.MessageScheduler;
import io.kodama.feature.signin.DemoSignIn;
import io.kodama.feature.signin.SignInFeature;
import io.kodama.model.Room;
import io.kodama.model.UserId;
import io.kodama.platform.runtime.StartupException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * Seeds an installation with the demo's users, rooms and messages through the normal services. It
 * is idempotent: existing accounts and rooms are reused, and stored messages are left as they are.
 * Blocking.
 *
 * <p>As on any empty server, the first demo user becomes the administrator if no user has
 * registered before. That never happens on a server in use, because the password is public.
 */
public record DemoSeeder(
    CoreServices core,
    SignInFeature signIn,
    BotService bots,
    AttachmentServices files,
    MessageScheduler scheduler) {

  /** The password of all demo users. */
  public static final String PASSWORD = "kodama-demo";

  /**
   * Adds the parts of the script that are missing. Archived rooms are skipped.
   *
   * @return the demo users without the bot, in script order
   * @throws StartupException if another user has one of their usernames, or the server rejects
   *     their messages
   */
  public List<User> seed(DemoScript script) throws StartupException {
    List<User> users =
        new UserSeeder(core.stores().users(), signIn.accounts(), signIn.registrations())
            .seed(script.users());
    Map<String, UserId> userIds = new HashMap<>();
    users.forEach(user -> userIds.put(user.username().toLowerCase(Locale.ROOT), user.userId()));
    fillProfiles(script, userIds);
    RoomSeeder rooms = new RoomSeeder(core, bots, scheduler, script.bot(), userIds);
    for (Conversation conversation : script.conversations()) {
      Room room = rooms.findOrCreate(conversation);
      if (!room.archived()) {
        new MessageSeeder(core, new FileSeeder(files), room.roomId(), rooms.currentMembers(room))
            .seed(conversation.lines());
      }
    }
    return users;
  }

  private void fillProfiles(DemoScript script, Map<String, UserId> userIds) {
    Map<UserId, Map<ProfileField, String>> details = new HashMap<>();
    for (DemoScript.DemoUser user : script.users()) {
      details.put(
          Objects.requireNonNull(userIds.get(user.username())),
          Map.of(
              ProfileField.JOB_TITLE, user.jobTitle(), ProfileField.DEPARTMENT, user.department()));
    }
    core.stores().profiles().fillDetails(details);
  }

  /** Lists the seeded users on the sign-in page. Call it only on a server in demo mode. */
  public void offerSignIn(List<User> users) {
    signIn.offerDemoAccounts(DemoSignIn.of(PASSWORD, users));
  }
}
