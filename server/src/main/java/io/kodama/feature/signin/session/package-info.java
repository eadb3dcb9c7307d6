/** Sessions, refresh tokens and the registry of each user's credentials. */
@NullMarked
package io.kodama.feature.signin.session;

import org.jspecify.annotations.NullMarked;
