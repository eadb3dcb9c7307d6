package io.kodama.core.permissions;

import io.kodama.model.UserId;

/** A user or bot whose permissions are checked, with the server roles that apply to the request. */
public record Grantee(UserId userId, boolean admin, boolean userManager) {}
