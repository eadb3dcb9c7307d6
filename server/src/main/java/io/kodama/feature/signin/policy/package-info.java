/** The sign-in policy: its settings, its decision, and its enforcement on existing credentials. */
@NullMarked
package io.kodama.feature.signin.policy;

import org.jspecify.annotations.NullMarked;
