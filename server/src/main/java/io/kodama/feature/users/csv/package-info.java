/**
 * Lists of people as offices save them: {@link io.kodama.roster.Roster} finds who is meant in a
 * CSV, whatever its encoding, its separators and what stands around its heading.
 */
@NullMarked
package io.kodama.feature.users.csv;

import org.jspecify.annotations.NullMarked;
