/**
 * Step: tells other programs what is said in the rooms that they listen to. It follows the store,
 * so that nothing is forgotten.
 */
@NullMarked
package io.kodama.feature.integrations.outgoing;

import org.jspecify.annotations.NullMarked;
