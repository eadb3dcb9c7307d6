package io.kodama.client.http;

/** The caller's private state, with the first page of each list. */
public record UserState(
    User self,
    NotificationSettings notifications,
    Sidebar sidebar,
    DraftList drafts,
    ThreadPage threads,
    MessageList mentions,
    SavedPage saved,
    UserPage blocks,
    GroupPage groups,
    ScheduledPage scheduled) {}
