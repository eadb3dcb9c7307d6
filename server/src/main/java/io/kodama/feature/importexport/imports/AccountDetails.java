package io.kodama.feature.importexport.imports;

import io.kodama.core.user.AccountAccess;
import io.kodama.model.UserId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a new account that {@link UserStore#createAll} does not set.
 *
 * @param isManagedBot whether administrators can list the bot and issue its token; false for the
 *     account of a webhook
 */
public record AccountDetails(
    UserId userId,
    @Nullable String email,
    boolean deactivated,
    AccountAccess access,
    boolean isBot,
    boolean isManagedBot,
    Instant createdAt) {}
