/** The table of permissions that administrators give to users and groups. */
@NullMarked
package io.kodama.core.permissions;

import org.jspecify.annotations.NullMarked;
