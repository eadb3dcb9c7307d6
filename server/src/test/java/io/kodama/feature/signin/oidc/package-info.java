@NullMarked
package io.kodama.feature.signin.oidc;

import org.jspecify.annotations.NullMarked;
