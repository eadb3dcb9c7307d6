package io.kodama.core.auth;

import io.kodama.core.store.Actor;
import io.kodama.core.user.SettingsStore;
import io.kodama.feature.signin.Admission;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamConfig.Circle;
import io.kodama.platform.config.TeamConfig.Registration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * What holds for everybody on this server: what its files and environment say, else what
 * administrators chose, else the default. Thread-safe; blocks.
 */
public final class TeamRules {

  private final SettingsStore store;
  private final TeamChoices fixed;
  private final InstantSource clock;
  private final List<Runnable> told = new CopyOnWriteArrayList<>();

  /**
   * @param fixed what files and environment say
   */
  public TeamRules(SettingsStore store, TeamChoices fixed, InstantSource clock) {
    this.store = store;
    this.fixed = fixed;
    this.clock = clock;
  }

  public TeamConfig now() {
    return TeamConfig.DEFAULT.with(fixed.or(store.read()));
  }

  /**
   * By what right somebody may come now. Nobody is kept from a server that has no administrator.
   *
   * @param invite the code of an invitation, if any; who proves an address has one too
   */
  public Admission admission(@Nullable String invite) {
    return admission(invite, null);
  }

  /**
   * The same for who has an account elsewhere.
   *
   * @param email an address of theirs that somebody else has verified, if any
   */
  public Admission admission(@Nullable String invite, @Nullable String email) {
    TeamConfig now = now();
    if (now.registration() == Registration.CLOSED) {
      return new Admission.First();
    }
    if (invite != null) {
      return new Admission.Invited(Secrets.hash(invite), now.invites() == Circle.ADMINS);
    }
    boolean open = now.emailDomains().isEmpty() || (email != null && now.admits(email));
    return now.registration() == Registration.OPEN && open
        ? new Admission.Open()
        : new Admission.First();
  }

  /** What administrators cannot change, because files or environment say it. */
  public TeamChoices fixed() {
    return fixed;
  }

  /** Chooses what is not empty. What is fixed holds all the same, until it is not any more. */
  public void change(TeamChoices choices, Actor by) {
    store.change(choices, by, clock.instant());
    told.forEach(Runnable::run);
  }

  /**
   * Tells of each change that is made here, before who makes it has an answer and on their thread.
   * Of what other processes change nothing is heard.
   */
  public void whenChanged(Runnable listener) {
    told.add(listener);
  }
}
