/** Two-factor authentication with TOTP and recovery codes. */
@NullMarked
package io.kodama.feature.signin.twofactor;

import org.jspecify.annotations.NullMarked;
