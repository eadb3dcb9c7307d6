package io.kodama.feature.importexport.imports;

import io.kodama.core.store.Actor;
import io.kodama.platform.config.TeamChoices;
import io.kodama.platform.config.TeamConfig;
import java.util.Collection;
import java.util.Optional;

/**
 * Imports the settings of another Kodama server. A setting is applied only if it is not chosen on
 * this server and this server has no messages of its own, which an imported retention period would
 * delete. The report lists what is applied and what is not.
 */
final class TeamSettings {

  private final Importer.Ports ports;
  private final TeamChoices planned;

  /**
   * @param importedRooms the rooms that earlier runs of this import created
   */
  TeamSettings(
      Importer.Ports ports, TeamChoices exported, Collection<Long> importedRooms, Report report) {
    this.ports = ports;
    TeamChoices before = ports.rules().fixed().or(ports.settings().read());
    boolean mayApply =
        !exported.equals(TeamChoices.NONE) && !ports.imports().hasMessagesOutside(importedRooms);
    planned = mayApply ? unchosen(exported, before) : TeamChoices.NONE;
    if (!planned.equals(TeamChoices.NONE)) {
      report.note("Team settings from the export: " + planned.changesTo(TeamChoices.NONE));
    }
    String kept = exported.changesTo(before.or(planned));
    if (!kept.isEmpty()) {
      report.note(
          "Team settings not applied, because this server %s: %s"
              .formatted(mayApply ? "has chosen its own" : "already has messages", kept));
    }
  }

  private static TeamChoices unchosen(TeamChoices exported, TeamChoices here) {
    return new TeamChoices(
        unless(here.name(), exported.name()),
        unless(here.registration(), exported.registration()),
        unless(here.invites(), exported.invites()),
        unless(here.emoji(), exported.emoji()),
        unless(here.editWindow(), exported.editWindow()),
        unless(here.maxFileSize(), exported.maxFileSize()),
        unless(here.retentionDays(), exported.retentionDays()),
        unless(here.roomRetention(), exported.roomRetention()),
        unless(here.emailDomains(), exported.emailDomains()),
        unless(here.fileQuota(), exported.fileQuota()),
        unless(here.fileQuotaPerPerson(), exported.fileQuotaPerPerson()));
  }

  private static <T> Optional<T> unless(Optional<T> chosen, Optional<T> exported) {
    return chosen.isPresent() ? Optional.empty() : exported;
  }

  /** Returns the size limit for imported files: the larger of the current and the imported one. */
  long maxFileSize() {
    TeamConfig now = ports.rules().now();
    return Math.max(now.maxFileSize(), now.with(planned).maxFileSize());
  }

  /** Called last, so that imported quotas do not reject files that the other server held. */
  void apply() {
    if (!ports.isTrial() && !planned.equals(TeamChoices.NONE)) {
      ports.rules().change(unchosen(planned, ports.settings().read()), Actor.OPERATOR);
    }
  }
}
