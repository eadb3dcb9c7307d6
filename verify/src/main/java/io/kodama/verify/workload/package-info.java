/**
 * Simulated users and devices that send, read, join and leave, and record everything they do and
 * see. They behave like correct clients: they resend unacked messages, request missing ones, and
 * reconnect.
 */
@NullMarked
package io.kodama.verify.workload;

import org.jspecify.annotations.NullMarked;
