package io.kodama.core.gateway.userstate;

import io.kodama.core.gateway.ports.GatewayPorts;
import io.kodama.core.user.ProfileStore;
import io.kodama.model.UserId;
import io.kodama.platform.db.ChangeLogReader;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.jobs.JobRunner;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Notifies subscribed connections when a user's name, avatar or status changes on any server. Each
 * gateway follows the change log and sends the changes in batches.
 */
public final class ProfileChangePoller {

  /** Keeps a bulk change from filling the write queues. */
  private static final int BATCHES_PER_RUN = 3;

  public static final Job JOB =
      Job.delayed("profile-changes", Duration.ofMillis(500)).formerly("appearances");

  private final ProfileStore profiles;
  private final ProfileSender sender;
  private final ChangeLogReader log;
  private final Set<UserId> pending = new LinkedHashSet<>();

  public ProfileChangePoller(GatewayPorts ports, ProfileSender sender) {
    this.profiles = ports.profiles();
    this.log = ports.roomChanges().members().follow(List.of("user_profiles"));
    this.sender = sender;
  }

  public void start(JobRunner jobs, Duration interval) {
    log.skip();
    jobs.poll(JOB.withInterval(interval), log.changes(), this::run);
  }

  /** Returns whether another run is needed. */
  private boolean run() {
    log.read(
        changes -> {
          changes.entries().forEach(entry -> pending.add(entry.user()));
          if (changes.isReset()) {
            pending.addAll(profiles.listChangedAfter(Objects.requireNonNull(log.snapshot())));
          }
        });
    for (int i = 0; i < BATCHES_PER_RUN && !pending.isEmpty(); i++) {
      List<UserId> batch = pending.stream().limit(ProfileSender.MAX_PROFILES_PER_FRAME).toList();
      sender.publish(profiles.findUserProfiles(batch));
      batch.forEach(pending::remove);
    }
    return !pending.isEmpty();
  }
}
