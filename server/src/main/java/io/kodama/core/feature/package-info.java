/**
 * The interface that every feature implements, and the services that the core offers to features.
 */
@NullMarked
package io.kodama.core.feature;

import org.jspecify.annotations.NullMarked;
