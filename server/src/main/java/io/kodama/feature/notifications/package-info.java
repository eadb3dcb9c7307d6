/**
 * Step 6 of a message's path: whom it has not reached hears of it through a push service. Behind a
 * role of its own, {@code push}, so that a slow service never slows chat.
 *
 * <p>Nobody tells this step of messages. It looks into the store, several times a second, for
 * messages in the rooms of notified users about which nothing is decided ({@link
 * io.kodama.notifier.Decider}); it decides who is to hear of them, at once for people without a
 * live device and some seconds later for others, and writes that down. What is written down and due
 * goes through a queue ({@link io.kodama.notifier.Dispatcher}) to whoever sends ({@link
 * io.kodama.notifier.Sender}), who looks once more whether it is still worth telling. Whoever dies
 * leaves the rest to the others.
 */
@NullMarked
package io.kodama.feature.notifications;

import org.jspecify.annotations.NullMarked;
