/** The user directory, profiles, avatars, and user deactivation and deletion. */
@NullMarked
package io.kodama.feature.users;

import org.jspecify.annotations.NullMarked;
