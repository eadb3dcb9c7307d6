/**
 * The users, conversations and settings of {@code --demo}. The demo writes through the same ports
 * as normal use. Its accounts are disabled when the server runs without the flag.
 */
@NullMarked
package io.kodama.app.demo;

import org.jspecify.annotations.NullMarked;
