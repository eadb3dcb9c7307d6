package io.kodama.feature.moderation;

import io.kodama.core.feature.ApiContext;
import io.kodama.core.feature.CoreServices;
import io.kodama.core.feature.Feature;
import io.kodama.core.feature.UserDataExport;
import io.kodama.core.rules.SendingRuleStore;
import io.kodama.core.user.UserStore;
import io.kodama.model.UserId;
import io.kodama.platform.config.ServerRole;
import io.kodama.platform.db.Sql;
import io.kodama.platform.jobs.Job;
import io.kodama.platform.telemetry.Meter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Blocks, reports and bans. The core enforces the rules for sending: see {@link SendingRules}. */
public record ModerationFeature(CoreServices core) implements Feature {
  private static final Job JOB = Job.of("report-expiry", Duration.ofMinutes(1)).formerly("reports");
  private static final Meter.Gauge OPEN_REPORTS =
      new Meter.Gauge(
          "kodama.reports.open", "Number of open message reports, updated every minute");

  @Override
  public void start() {
    if (!core.hasRole(ServerRole.API)) {
      return;
    }
    ReportStore reports = new ReportStore(core.database());
    AtomicLong open = new AtomicLong();
    core.metrics().register(OPEN_REPORTS, open::doubleValue);
    core.jobs()
        .schedule(
            JOB,
            () -> {
              open.set(reports.countOpen());
              reports.expireCopies(
                  core.teamSettings().current().retentionDays(), core.clock().instant());
            });
  }

  @Override
  public void registerRoutes(ApiContext api) {
    api.add(
        new BlockRoutes(
            new BlockStore(core.database()),
            core.stores().sendingRules(),
            api.access(),
            api.views(),
            api.roomChanges(),
            api.limits(),
            core.clock()));
    api.add(
        new ReportRoutes(
            new ReportStore(core.database()),
            core.stores(),
            api.access(),
            api.messageChanges(),
            api.limits(),
            core.ids(),
            core.clock()));
    api.add(
        new BanRoutes(
            new BanStore(core.database()),
            api.access(),
            api.roomChanges(),
            api.membershipPublisher(),
            core.clock()));
  }

  @Override
  public void exportUserData(UserId user, UserDataExport export) {
    addUnlessEmpty(
        export,
        "blocked_user_ids",
        new BlockStore(core.database()).list(user).stream().map(UserStore.User::userId).toList());
    addUnlessEmpty(export, "reports", new ReportStore(core.database()).export(user));
    addUnlessEmpty(export, "bans", new BanStore(core.database()).export(user));
  }

  private static void addUnlessEmpty(UserDataExport export, String field, List<?> items) {
    if (!items.isEmpty()) {
      export.addField("moderation.json", field, items);
    }
  }

  @Override
  public List<Sql> userErasureStatements() {
    return List.of(
        BanStore.ERASE_USER,
        BlockStore.ERASE_USER,
        ReportStore.ERASE_USER,
        SendingRuleStore.ERASE_USER);
  }

  @Override
  public List<Sql> expiryStatements() {
    return List.of(BanStore.DELETE_EXPIRED, ReportStore.DELETE_CLOSED);
  }
}
