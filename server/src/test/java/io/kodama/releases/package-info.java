/**
 * Backward compatibility tests. They check the current version against the lists, data and programs
 * of every release in {@code src/test/resources/releases}.
 */
@NullMarked
package io.kodama.releases;

import org.jspecify.annotations.NullMarked;
