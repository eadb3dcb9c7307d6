/**
 * Registration and sign-in: passwords, sessions, two-factor authentication, passkeys and single
 * sign-on.
 */
@NullMarked
package io.kodama.feature.signin;

import org.jspecify.annotations.NullMarked;
