package io.kodama.api;

import io.kodama.auth.Assistants;
import io.kodama.auth.Bots;
import io.kodama.auth.Invitations;
import io.kodama.auth.People;
import io.kodama.auth.ResetCodes;
import io.kodama.auth.TeamRules;
import io.kodama.auth.Webhooks;
import io.kodama.programs.Programs;
import io.kodama.store.postgres.AuditStore;
import io.kodama.store.postgres.LetterStore;
import io.kodama.store.postgres.ListenerStore;
import java.util.Optional;

/**
 * What people and programs are looked after with.
 *
 * @param letters empty where no e-mail is sent
 */
public record PeoplePorts(
    TeamRules rules,
    Invitations invitations,
    People people,
    ResetCodes resets,
    Webhooks webhooks,
    Bots bots,
    Programs programs,
    Assistants assistants,
    ListenerStore listeners,
    AuditStore audit,
    Optional<LetterStore> letters) {}
