/** Users, profiles, tokens and server settings in PostgreSQL. */
@NullMarked
package io.kodama.core.user;

import org.jspecify.annotations.NullMarked;
