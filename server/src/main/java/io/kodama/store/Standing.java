package io.kodama.store;

import io.kodama.message.UserId;
import io.kodama.store.TokenStore.Right;
import java.time.Instant;
import java.util.Set;

/**
 * What a user may do on the whole server, whatever their tokens say.
 *
 * @param deactivated nothing
 * @param rights those of a bot; all for a person
 * @param since when it became so, by the database's clock; of two, the later holds
 */
public record Standing(
    UserId userId, boolean deactivated, boolean admin, Set<Right> rights, Instant since) {}
