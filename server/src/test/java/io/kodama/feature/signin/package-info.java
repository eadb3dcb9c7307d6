@NullMarked
package io.kodama.feature.signin;

import org.jspecify.annotations.NullMarked;
