/** Password hashing, password rules and password resets. */
@NullMarked
package io.kodama.feature.signin.password;

import org.jspecify.annotations.NullMarked;
