package io.kodama.feature.importexport.imports;

import io.kodama.core.store.Actor;
import io.kodama.platform.config.TeamConfig;
import io.kodama.platform.config.TeamOverrides;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Imports the settings of another Kodama server. A setting is applied only if it is not chosen on
 * this server and this server has no messages of its own, which an imported retention period would
 * delete. The report lists what is applied and what is not.
 */
final class TeamSettingsImporter {

  private final ImportDependencies ports;
  private final TeamOverrides planned;
  private final List<String> plannedWords;

  /**
   * @param importedRooms the rooms that earlier runs of this import created
   */
  TeamSettingsImporter(
      ImportDependencies ports,
      ImportContents contents,
      Collection<Long> importedRooms,
      ImportReport report) {
    this.ports = ports;
    TeamOverrides exported = contents.chosenSettings();
    List<String> words = contents.chosenBlockedWords();
    TeamOverrides before = ports.teamSettings().fixed().or(ports.settings().read());
    boolean mayApply =
        (!exported.equals(TeamOverrides.NONE) || !words.isEmpty())
            && !ports.imports().hasMessagesOutside(importedRooms);
    planned = mayApply ? onlyUnset(exported, before) : TeamOverrides.NONE;
    if (!planned.equals(TeamOverrides.NONE)) {
      report.note(
          "Team settings from the export: " + planned.describeChangesFrom(TeamOverrides.NONE));
    }
    String kept = exported.describeChangesFrom(before.or(planned));
    if (!kept.isEmpty()) {
      report.note(
          "Team settings not applied, because this server %s: %s"
              .formatted(mayApply ? "already has its own settings" : "already has messages", kept));
    }
    plannedWords = planBlockedWords(words, mayApply, report);
  }

  private List<String> planBlockedWords(List<String> words, boolean mayApply, ImportReport report) {
    List<String> current = ports.sendingRules().findBlockedWords();
    if (words.isEmpty() || words.equals(current)) {
      return List.of();
    }
    if (!mayApply || !current.isEmpty()) {
      report.note("Blocked words not applied, because this server has messages or its own list.");
      return List.of();
    }
    report.note("Blocked words from the export: " + words.size());
    return words;
  }

  private static TeamOverrides onlyUnset(TeamOverrides exported, TeamOverrides current) {
    return new TeamOverrides(
        unlessSet(current.name(), exported.name()),
        unlessSet(current.registration(), exported.registration()),
        unlessSet(current.invites(), exported.invites()),
        unlessSet(current.emoji(), exported.emoji()),
        unlessSet(current.editWindow(), exported.editWindow()),
        unlessSet(current.maxFileSize(), exported.maxFileSize()),
        unlessSet(current.retentionDays(), exported.retentionDays()),
        unlessSet(current.roomRetention(), exported.roomRetention()),
        unlessSet(current.emailDomains(), exported.emailDomains()),
        unlessSet(current.fileQuota(), exported.fileQuota()),
        unlessSet(current.fileQuotaPerPerson(), exported.fileQuotaPerPerson()),
        unlessSet(current.offlineStorage(), exported.offlineStorage()));
  }

  private static <T> Optional<T> unlessSet(Optional<T> chosen, Optional<T> exported) {
    return chosen.isPresent() ? Optional.empty() : exported;
  }

  /** Returns the size limit for imported files: the larger of the current and the imported one. */
  long maxFileSize() {
    TeamConfig now = ports.teamSettings().current();
    return Math.max(now.maxFileSize(), now.with(planned).maxFileSize());
  }

  /** Called last, so that imported quotas do not reject files that the other server held. */
  void apply() {
    if (!ports.isDryRun() && !plannedWords.isEmpty()) {
      ports.sendingRules().setBlockedWords(plannedWords, Actor.OPERATOR, ports.clock().instant());
    }
    if (!ports.isDryRun() && !planned.equals(TeamOverrides.NONE)) {
      ports.teamSettings().update(onlyUnset(planned, ports.settings().read()), Actor.OPERATOR);
    }
  }
}
