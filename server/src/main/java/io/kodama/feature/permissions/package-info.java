/** Validates changes of the permission table, and keeps its holders current. */
@NullMarked
package io.kodama.feature.permissions;

import org.jspecify.annotations.NullMarked;
