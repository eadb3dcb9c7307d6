/**
 * Incoming email. {@code InboxReader} follows one IMAP mailbox, {@code EmailRouter} finds an
 * email's rooms, and {@code EmailPoster} posts it as their incoming webhooks.
 *
 * <p>An email appears once, however often it is read: its client ID is a hash of its content, and
 * it leaves the inbox only after the commit. No IMAP state is stored.
 */
@NullMarked
package io.kodama.feature.mailbox;

import org.jspecify.annotations.NullMarked;
