package io.kodama.app;

import io.kodama.core.audit.AuditStore;
import io.kodama.core.auth.TeamRules;
import io.kodama.feature.email.LetterStore;
import io.kodama.feature.integrations.bots.Bots;
import io.kodama.feature.integrations.bots.Programs;
import io.kodama.feature.integrations.incoming.Webhooks;
import io.kodama.feature.integrations.outgoing.ListenerStore;
import io.kodama.feature.invitations.Invitations;
import io.kodama.feature.mcp.Assistants;
import io.kodama.feature.signin.password.ResetCodes;
import io.kodama.feature.users.People;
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
