/** Invitation links. */
@NullMarked
package io.kodama.feature.invitations;

import org.jspecify.annotations.NullMarked;
