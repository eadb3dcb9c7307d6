/**
 * Users' private state in exports and imports: sidebars, saved and scheduled messages, email
 * preferences.
 */
@NullMarked
package io.kodama.feature.importexport.personal;

import org.jspecify.annotations.NullMarked;
