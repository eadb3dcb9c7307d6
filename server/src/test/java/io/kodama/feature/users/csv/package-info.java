@NullMarked
package io.kodama.feature.users.csv;

import org.jspecify.annotations.NullMarked;
