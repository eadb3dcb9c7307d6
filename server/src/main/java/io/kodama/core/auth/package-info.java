/** Access tokens, API keys, signing keys and revocation. */
@NullMarked
package io.kodama.core.auth;

import org.jspecify.annotations.NullMarked;
