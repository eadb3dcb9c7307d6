/** The Web API methods for messages, history, reactions, pins and files. */
@NullMarked
package io.kodama.feature.slack.chat;

import org.jspecify.annotations.NullMarked;
