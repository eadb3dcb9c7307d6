@NullMarked
package io.kodama.feature.signin.passkey;

import org.jspecify.annotations.NullMarked;
