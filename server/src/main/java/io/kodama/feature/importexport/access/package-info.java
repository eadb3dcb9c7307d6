/** User groups, their rooms, blocks and bans in exports and imports. */
@NullMarked
package io.kodama.feature.importexport.access;

import org.jspecify.annotations.NullMarked;
