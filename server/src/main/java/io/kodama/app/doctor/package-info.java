/** {@code kodama doctor}: diagnoses an installation from outside, and writes support bundles. */
@NullMarked
package io.kodama.app.doctor;

import org.jspecify.annotations.NullMarked;
