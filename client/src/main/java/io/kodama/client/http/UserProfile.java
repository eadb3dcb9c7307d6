package io.kodama.client.http;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A user with the job title, department and phone number. A field that is not set is null.
 *
 * @param phone null in a {@link DirectoryPage}, and if the caller is a guest
 * @param utcOffsetS the current offset of the user's local time from UTC, in seconds
 * @param managedFields the fields that LDAP or SCIM supplies; only for the user and administrators
 */
public record UserProfile(
    String userId,
    String username,
    String displayName,
    @Nullable String jobTitle,
    @Nullable String department,
    @Nullable String phone,
    @Nullable Integer utcOffsetS,
    @Nullable List<String> managedFields) {}
