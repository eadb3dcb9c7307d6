package io.kodama.client.http;

import java.util.List;

/** All drafts of a user, most recently changed first. */
public record DraftList(List<MessageDraft> drafts) {}
