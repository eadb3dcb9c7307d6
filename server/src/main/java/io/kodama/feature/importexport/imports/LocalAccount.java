package io.kodama.feature.importexport.imports;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.kodama.model.UserId;
import org.jspecify.annotations.Nullable;

/**
 * An account on this server, as the import report describes it.
 *
 * @param needsPassword whether the account is an active user's and has no sign-in method
 * @param invitable whether an email invitation lets the user choose that password
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LocalAccount(
    UserId userId,
    String username,
    String displayName,
    @Nullable String email,
    boolean guest,
    boolean deactivated,
    boolean needsPassword,
    boolean invitable,
    @JsonIgnore boolean admin,
    @JsonIgnore boolean bot,
    @JsonIgnore boolean deleted) {}
