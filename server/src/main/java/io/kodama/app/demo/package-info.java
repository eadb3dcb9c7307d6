/**
 * What {@code --demo} shows: people, their conversations and the settings of such a run. It writes
 * through the same ports as everybody. On a server that goes on without it, its accounts are off.
 */
@NullMarked
package io.kodama.app.demo;

import org.jspecify.annotations.NullMarked;
