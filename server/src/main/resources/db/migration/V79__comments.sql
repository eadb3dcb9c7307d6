-- The meaning and owner of each table. Its lifecycle is in the file tables.yaml of the owning package.

COMMENT ON TABLE users IS 'Accounts of users, guests, bots and incoming webhooks. Owner: core.user.';
COMMENT ON COLUMN users.username_key IS 'The lowercase username, which is unique.';
COMMENT ON COLUMN users.display_key IS 'The lowercase display name, for prefix search.';
COMMENT ON COLUMN users.search_key IS 'The folded names, for substring search.';
COMMENT ON COLUMN users.former IS 'True for a deleted user.';
COMMENT ON COLUMN users.standing_at IS 'The last change of rights or credentials. Every process polls it.';
COMMENT ON COLUMN users.shown_at IS 'The last change of the name or profile. Gateways poll it.';
COMMENT ON COLUMN users.credential_epoch IS 'Signed credentials of an earlier epoch are revoked.';
COMMENT ON COLUMN users.kept_credential IS 'The session or token that the last revocation spared, or 0.';
COMMENT ON TRIGGER users_standing_changed ON users IS 'Sets standing_at when the role or the deactivation changes.';
COMMENT ON TRIGGER users_name_changed ON users IS 'Sets shown_at when a name changes.';
COMMENT ON TRIGGER users_removed_under_hold ON users IS 'Copies a deleted user''s names to held_people under a legal hold.';
COMMENT ON TRIGGER users_external_id ON users IS 'Deletes the external ID of a deleted user.';
COMMENT ON TRIGGER users_listeners_paused ON users IS 'Pauses the outgoing webhooks of a deactivated or deleted user.';
COMMENT ON TRIGGER users_group_handles ON users IS 'Skips an insert or rename whose username is a group''s handle.';
COMMENT ON TRIGGER user_responses_erased ON users IS 'Deletes the votes and confirmations of a deleted user.';
COMMENT ON TRIGGER bot_status_changed ON users IS 'Updates a Slack bot''s subscriptions when its deactivation or guest status changes.';
COMMENT ON TRIGGER bot_user_changed ON users IS 'Queues the Slack event of a changed user.';

COMMENT ON TABLE profiles IS 'Phonetic names, statuses and working hours. Owner: core.user.';
COMMENT ON COLUMN profiles.reading IS 'The phonetic name.';
COMMENT ON COLUMN profiles.work_days IS 'One digit for each day. 1 is Monday.';
COMMENT ON TRIGGER profiles_changed ON profiles IS 'Sets users.shown_at when a profile is added or deleted.';
COMMENT ON TRIGGER profiles_updated ON profiles IS 'Sets users.shown_at when a profile changes.';

COMMENT ON TABLE pictures IS 'Profile pictures in two sizes. Owner: core.user.';

COMMENT ON TABLE refresh_families IS 'Sessions. Owner: core.user.';
COMMENT ON COLUMN refresh_families.network IS 'The client''s IP network at sign-in.';
COMMENT ON TRIGGER push_signed_out ON refresh_families IS 'Deletes the push subscription of a revoked session.';
COMMENT ON TRIGGER push_sign_in_expired ON refresh_families IS 'Deletes the push subscription of a deleted session.';

COMMENT ON TABLE refresh_tokens IS 'Hashes of refresh tokens, including used ones to detect theft. Owner: core.user.';

COMMENT ON TABLE issued_tokens IS 'Records of the access tokens that administrators issued. Owner: core.user.';
COMMENT ON COLUMN issued_tokens.issuer IS 'See codes.issuer.';

COMMENT ON TABLE api_keys IS 'Hashes and rights of API keys. Owner: core.user.';
COMMENT ON COLUMN api_keys.rights IS 'Null grants all rights.';

COMMENT ON TABLE codes IS 'Invitations and password reset codes. Owner: core.user.';
COMMENT ON COLUMN codes.user_id IS 'The inviter, or the user whose password is reset. Null for a self-registration.';
COMMENT ON COLUMN codes.undeliverable IS 'The mail server''s reason for rejecting the invitation.';
COMMENT ON COLUMN codes.issuer IS 'The administrators and the API key whose revocation also ends this credential.';

COMMENT ON TABLE spent_tickets IS 'Hashes of used single-use tickets. Owner: core.user.';

COMMENT ON TABLE external_ids IS 'The IDs that an embedding application gave to users and rooms. Owner: core.user.';

COMMENT ON TABLE team_settings IS 'Server settings that administrators change at run time. Owner: core.user.';
COMMENT ON TRIGGER blocked_words_changed ON team_settings IS 'Invalidates the cached sending rules when the blocked words change.';

COMMENT ON TABLE audit_log IS 'The audit log. Owner: core.audit.';
COMMENT ON COLUMN audit_log.application IS 'The API key or command that acted.';
COMMENT ON COLUMN audit_log.target IS 'An ID or a name. Empty for the server.';

COMMENT ON TABLE rooms IS 'Channels, private groups and direct conversations. A row''s lock orders the room''s messages and changes. Owner: core.room.';
COMMENT ON COLUMN rooms.direct_low IS 'The lower user ID of a direct conversation.';
COMMENT ON COLUMN rooms.direct_high IS 'The higher user ID of a direct conversation.';
COMMENT ON COLUMN rooms.has_details IS 'Whether any message has a row in message_changes.';
COMMENT ON COLUMN rooms.expired_seq IS 'Retention has deleted all messages up to this one.';
COMMENT ON COLUMN rooms.events_from IS 'Who may publish live events.';
COMMENT ON COLUMN rooms.oldest_at IS 'The time of the oldest unexpired message, if it is in Cassandra.';
COMMENT ON COLUMN rooms.remote_rev IS 'The highest rev of any message in Cassandra.';
COMMENT ON COLUMN rooms.admins_only IS 'True for an announcement room.';
COMMENT ON TRIGGER rooms_external_id ON rooms IS 'Deletes the external ID of a deleted room.';
COMMENT ON TRIGGER imported_room_removed ON rooms IS 'Deletes the source ID of a deleted room.';
COMMENT ON TRIGGER room_renamed ON rooms IS 'Stores the old name in former_room_names for each former member.';
COMMENT ON TRIGGER reports_expired ON rooms IS 'Clears the copies of expired messages in reports.';
COMMENT ON TRIGGER reports_detached ON rooms IS 'Stores a deleted room''s retention period in its reports.';
COMMENT ON TRIGGER room_rules_created ON rooms IS 'Invalidates the cached sending rules for a new room with slow mode or a block.';
COMMENT ON TRIGGER room_rules_changed ON rooms IS 'Invalidates the cached sending rules when slow mode changes.';
COMMENT ON TRIGGER room_rules_deleted ON rooms IS 'Invalidates the cached sending rules of a deleted room with slow mode.';
COMMENT ON TRIGGER admins_only_created ON rooms IS 'Invalidates the cached sending rules for a new announcement room.';
COMMENT ON TRIGGER admins_only_changed ON rooms IS 'Invalidates the cached sending rules when admins_only changes.';
COMMENT ON TRIGGER admins_only_deleted ON rooms IS 'Invalidates the cached sending rules of a deleted announcement room.';
COMMENT ON TRIGGER link_images_expired ON rooms IS 'Deletes the link preview images of expired messages.';

COMMENT ON TABLE room_members IS 'Current and former memberships, with read markers and notification levels. Owner: core.room.';
COMMENT ON COLUMN room_members.left_at IS 'Null for a current member.';
COMMENT ON COLUMN room_members.furthest_seq IS 'The read marker before the user marked messages as unread.';
COMMENT ON COLUMN room_members.mention_floor IS 'All mentions up to this position are read. If null, read_seq applies.';
COMMENT ON COLUMN room_members.seen_mentions IS 'The read mentions above mention_floor.';
COMMENT ON COLUMN room_members.via_group IS 'Whether the user is a member only through a user group.';
COMMENT ON TRIGGER push_member_added ON room_members IS 'Starts the room''s push checkpoint if a new member has a subscription.';
COMMENT ON TRIGGER push_member_returned ON room_members IS 'Starts the room''s push checkpoint if a returning member has a subscription.';
COMMENT ON TRIGGER room_members_listeners_paused ON room_members IS 'Pauses the outgoing webhooks of a user who is no longer a room admin.';
COMMENT ON TRIGGER room_members_bots_kept ON room_members IS 'Keeps bots from becoming room admins or owners.';
COMMENT ON TRIGGER room_admin_added ON room_members IS 'Invalidates the cached sending rules when a room admin is added.';
COMMENT ON TRIGGER room_admin_changed ON room_members IS 'Invalidates the cached sending rules when a role changes.';
COMMENT ON TRIGGER room_notifications_changed ON room_members IS 'Stores the replaced rule in notification_rule_history.';
COMMENT ON TRIGGER bot_membership_changed ON room_members IS 'Updates a Slack bot''s subscription when it leaves or rejoins.';
COMMENT ON TRIGGER bot_members_added ON room_members IS 'Subscribes added Slack bots, and queues their join event in a new room.';

COMMENT ON TABLE room_events IS 'Joins, departures and renames. Owner: core.room.';
COMMENT ON COLUMN room_events.after_seq IS 'The room''s newest message at the time.';
COMMENT ON TRIGGER bot_room_event_added ON room_events IS 'Queues the Slack event of a join, departure or rename.';

COMMENT ON TABLE device_cursors IS 'The position that each device has acknowledged with PUT /sync. Owner: core.room.';

COMMENT ON TABLE deleted_rooms IS 'Deleted rooms whose messages are not removed yet. Owner: core.room.';
COMMENT ON COLUMN deleted_rooms.held_seq IS 'The messages in Cassandra up to this one were checked for legal holds.';

COMMENT ON TABLE slow_mode_posts IS 'Each member''s last message in a room with slow mode. Owner: core.rules.';

COMMENT ON TABLE sending_rule_changes IS 'The version of each room''s sending rules, for cache invalidation. Room 0 has the version of the blocked words. Owner: core.rules.';

COMMENT ON TABLE messages IS 'Messages with their current text. Owner: core.store.';
COMMENT ON COLUMN messages.client_id IS 'The sender''s idempotency key.';
COMMENT ON TRIGGER messages_removed ON messages IS 'Deletes the state, reactions, followers and mentions of removed messages.';
COMMENT ON TRIGGER messages_rewritten ON messages IS 'Copies the previous version to held_messages under a legal hold.';
COMMENT ON TRIGGER messages_removed_under_hold ON messages IS 'Copies removed messages to held_messages under a legal hold.';
COMMENT ON TRIGGER imported_messages_removed ON messages IS 'Deletes the source IDs of removed messages.';
COMMENT ON TRIGGER messages_extras_held ON messages IS 'Copies the poll options and forwarded text of removed messages to held_messages under a legal hold.';

COMMENT ON TABLE message_changes IS 'The current state of a message other than its text. A plain, unchanged message has no row. Owner: core.store.';
COMMENT ON COLUMN message_changes.rev IS 'The room''s revision at the last change. Null if unchanged since sending.';
COMMENT ON COLUMN message_changes.reactions IS 'The count and the last three users of each reaction.';
COMMENT ON COLUMN message_changes.in_room IS 'Whether a thread reply also appears in the room.';
COMMENT ON COLUMN message_changes.mentions IS 'Triples of start, end and user ID. User 0 is @all.';
COMMENT ON COLUMN message_changes.replies IS 'The thread''s reply count, newest seq, its time in milliseconds, and the last three authors.';
COMMENT ON COLUMN message_changes.skipped IS 'For a message that is never unread, the number of such messages up to it.';
COMMENT ON COLUMN message_changes.shown_seq IS 'For a thread reply, the newest earlier message that appears in the room.';
COMMENT ON COLUMN message_changes.sent_by IS 'The author, if the message is in Cassandra.';
COMMENT ON COLUMN message_changes.extras IS 'Polls, forwards, link previews and other properties, as MessageExtrasJson writes them.';
COMMENT ON TRIGGER message_names ON message_changes IS 'Adds the rows in mentions for a new message.';
COMMENT ON TRIGGER message_names_others ON message_changes IS 'Updates mentions after an edit or deletion.';
COMMENT ON TRIGGER message_files_left ON message_changes IS 'Clears the file list of a deleted message.';
COMMENT ON TRIGGER message_files_deleted ON message_changes IS 'Deletes the files of a deleted message.';
COMMENT ON TRIGGER message_files_removed ON message_changes IS 'Deletes the files of a removed message.';
COMMENT ON TRIGGER message_buttons_left ON message_changes IS 'Clears the buttons of a deleted message.';
COMMENT ON TRIGGER message_changes_first ON message_changes IS 'Sets changed_at at the first change.';
COMMENT ON TRIGGER message_changes_next ON message_changes IS 'Sets changed_at at later changes.';
COMMENT ON TRIGGER message_extras_deleted ON message_changes IS 'Clears the extras of a deleted message.';
COMMENT ON TRIGGER message_group_mentions_changed ON message_changes IS 'Updates mentions when the mentioned groups change.';
COMMENT ON TRIGGER message_group_mentions_added ON message_changes IS 'Updates mentions when a message''s first change mentions a group.';
COMMENT ON TRIGGER message_sent_extras_deleted ON message_changes IS 'Deletes the votes, confirmations and forwarded files of a deleted message.';
COMMENT ON TRIGGER message_sent_extras_removed ON message_changes IS 'Deletes the votes, confirmations and forwarded files of a removed message.';
COMMENT ON TRIGGER message_sent_extras_kept ON message_changes IS 'Restores the extras that a server that does not know them omits in a change.';
COMMENT ON TRIGGER link_images_deleted ON message_changes IS 'Deletes the link preview images of a deleted message.';
COMMENT ON TRIGGER bot_message_first_changed ON message_changes IS 'Queues the Slack event of a message''s first edit, deletion or pin.';
COMMENT ON TRIGGER bot_message_changed ON message_changes IS 'Queues the Slack event of a later edit, deletion or pin.';

COMMENT ON TABLE reactions IS 'Each user''s reactions, including removed ones. Owner: core.store.';
COMMENT ON COLUMN reactions.is_on IS 'False after removal, so that the user''s other devices learn of it.';
COMMENT ON TRIGGER bot_reaction_added ON reactions IS 'Queues the Slack event of a new reaction.';
COMMENT ON TRIGGER bot_reaction_changed ON reactions IS 'Queues the Slack event of a removed or restored reaction.';

COMMENT ON TABLE message_responses IS 'Each user''s votes and confirmations. Owner: core.store.';
COMMENT ON COLUMN message_responses.choices IS 'Bit i is option i. 1 is a confirmation, and 0 a withdrawal.';

COMMENT ON TABLE mentions IS 'The users that each message mentions. Owner: core.store.';
COMMENT ON COLUMN mentions.user_id IS '0 is @all.';
COMMENT ON COLUMN mentions.is_on IS 'False after an edit removed the mention, so that it never notifies twice.';
COMMENT ON COLUMN mentions.position IS 'Replaces seq in the unread state: the room''s next seq for an edit, and 0 for an import.';
COMMENT ON COLUMN mentions.via_groups IS 'The mentioned groups that contained the user. 0 is @here.';

COMMENT ON TABLE thread_followers IS 'Followers of threads and their read markers. Owner: core.store.';
COMMENT ON TRIGGER thread_follow_changed ON thread_followers IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE queued_forwards IS 'Acknowledged forwards that may not be stored yet, which keep their source''s files. Owner: core.store.';

COMMENT ON TABLE remote_authors IS 'The authors of each room''s messages in Cassandra. Owner: core.store.';

COMMENT ON TABLE remote_departures IS 'Messages that are due to move to Cassandra. Owner: core.store.';

COMMENT ON TABLE remote_erasures IS 'Outdated copies of messages to delete from Cassandra. Owner: core.store.';
COMMENT ON COLUMN remote_erasures.number IS 'The write number of the deletion. Null while the message is moving.';

COMMENT ON TABLE installation IS 'Facts about this installation, and the catalog of nightly backups. Owner: platform.db.';

COMMENT ON TABLE flyway_schema_history IS 'Applied migrations. Owner: platform.db.';

COMMENT ON TABLE job_attempts IS 'Unfinished attempts at the items of job queues. Owner: platform.jobs.';

COMMENT ON TABLE files IS 'Uploaded files. The content is in the blob store. Owner: feature.attachments.';
COMMENT ON COLUMN files.seq IS 'Null until a message has the file.';
COMMENT ON COLUMN files.room_id IS 'Equals file_id for a Slack upload that has no room yet.';
COMMENT ON COLUMN files.previews IS 'The widths of the thumbnails.';
COMMENT ON COLUMN files.created_at IS 'Infinity while a scheduled message has the file.';
COMMENT ON TRIGGER files_removed ON files IS 'Queues the blobs in removed_files, or moves the files to held_files under a legal hold.';
COMMENT ON TRIGGER files_come ON files IS 'Adds to the storage usage in file_moves, and ends the quota reservation.';
COMMENT ON TRIGGER files_go ON files IS 'Subtracts from the storage usage in file_moves.';

COMMENT ON TABLE file_copies IS 'Forwarded files, which share the blob of the original. Owner: feature.attachments.';

COMMENT ON TABLE removed_files IS 'Blobs to delete. Owner: feature.attachments.';

COMMENT ON TABLE uploads IS 'Resumable uploads. Owner: feature.attachments.';
COMMENT ON COLUMN uploads.turn IS 'The fencing token of the request that may append.';
COMMENT ON COLUMN uploads.metadata IS 'The Upload-Metadata header, with the file name in Base64.';

COMMENT ON TABLE upload_parts IS 'The received parts of resumable uploads. Owner: feature.attachments.';

COMMENT ON TABLE arriving_files IS 'Quota reservations of running uploads. Owner: feature.attachments.';

COMMENT ON TABLE file_figures IS 'Storage usage of the server, each room and each user. Owner: feature.attachments.';

COMMENT ON TABLE file_moves IS 'Changes of storage usage that are not added to file_figures yet. Owner: feature.attachments.';

COMMENT ON TABLE thumbnail_jobs IS 'Files whose thumbnails must be generated again. Owner: feature.attachments.';

COMMENT ON TABLE calls IS 'Running calls, and ended ones until their message is posted. Owner: feature.calls.';
COMMENT ON COLUMN calls.active_at IS 'When a second user joined. In a channel, the start.';

COMMENT ON TABLE call_participants IS 'The devices in each call. Owner: feature.calls.';
COMMENT ON COLUMN call_participants.position IS 'The call''s version when the device joined.';

COMMENT ON TABLE room_retention IS 'Retention periods of single rooms. Owner: feature.compliance.';

COMMENT ON TABLE legal_holds IS 'Legal holds on rooms and users. Owner: feature.compliance.';

COMMENT ON TABLE held_messages IS 'Versions of messages that were changed or deleted under a legal hold. Owner: feature.compliance.';

COMMENT ON TABLE held_files IS 'Files that were deleted under a legal hold. Owner: feature.compliance.';
COMMENT ON TRIGGER held_files_come ON held_files IS 'Adds to the storage usage in file_moves, and ends the quota reservation.';
COMMENT ON TRIGGER held_files_go ON held_files IS 'Subtracts from the storage usage in file_moves.';

COMMENT ON TABLE held_people IS 'Names and addresses of users who were deleted under a legal hold. Owner: feature.compliance.';

COMMENT ON TABLE former_room_names IS 'The name that a room had when a member left, for that user''s data export. Owner: feature.compliance.';

COMMENT ON TABLE letters IS 'The queue of outgoing invitation and password reset emails. Owner: feature.email.';
COMMENT ON COLUMN letters.typed IS 'The username or address that was entered in the form.';

COMMENT ON TABLE email_usage IS 'Recent emails that count against a user''s rate limit. Owner: feature.email.';

COMMENT ON TABLE emoji IS 'Custom emoji with their images. Owner: feature.emoji.';

COMMENT ON TABLE user_groups IS 'User groups. Owner: feature.groups.';
COMMENT ON COLUMN user_groups.is_large IS 'Whether the group ever had more members than a regular member may mention.';

COMMENT ON TABLE group_members IS 'Members of user groups. Owner: feature.groups.';

COMMENT ON TABLE group_rooms IS 'The rooms that each user group is linked to. Owner: feature.groups.';

COMMENT ON TABLE group_room_grants IS 'Group members that the sync has added to a room, so that one who leaves is not added again. Owner: feature.groups.';

COMMENT ON TABLE group_sync_queue IS 'Room memberships to compare with the user groups. Owner: feature.groups.';
COMMENT ON COLUMN group_sync_queue.revoked IS 'Whether no group linked the user to the room after the change.';

COMMENT ON TABLE health_findings IS 'The health problems that each process observes. Owner: feature.health.';

COMMENT ON TABLE health_incidents IS 'Health problems that were reported to administrators. Owner: feature.health.';

COMMENT ON TABLE health_notifications IS 'Undelivered health notifications. Owner: feature.health.';

COMMENT ON TABLE imported IS 'The source IDs of imported users and rooms. Owner: feature.importexport.';
COMMENT ON COLUMN imported.is_open IS 'False until the room''s first import is complete.';

COMMENT ON TABLE imported_messages IS 'The source IDs of imported messages. Owner: feature.importexport.';

COMMENT ON TABLE imported_files IS 'The source IDs of imported files. Owner: feature.importexport.';

COMMENT ON TABLE import_runs IS 'Progress and reports of imports. Owner: feature.importexport.';
COMMENT ON COLUMN import_runs.told IS 'The progress, or the failure reason.';

COMMENT ON TABLE export_runs IS 'Progress of server exports. Owner: feature.importexport.';
COMMENT ON COLUMN export_runs.claimed IS 'Whether the single-use download has started.';

COMMENT ON TABLE bots IS 'Endpoints, rights and commands of bots. Owner: feature.integrations.';
COMMENT ON COLUMN bots.grants IS 'The rights users and rooms.';
COMMENT ON TRIGGER bot_added ON bots IS 'Adds the subscriptions of a new Slack bot.';
COMMENT ON TRIGGER bot_changed ON bots IS 'Updates the subscriptions of a changed Slack bot.';
COMMENT ON TRIGGER bot_url_changed ON bots IS 'Ends the delivery backoff when the URL changes.';

COMMENT ON TABLE bot_tokens IS 'Hashes of bot tokens. Owner: feature.integrations.';

COMMENT ON TABLE webhooks IS 'Incoming webhooks. Owner: feature.integrations.';
COMMENT ON COLUMN webhooks.url IS 'The endpoint for button presses.';

COMMENT ON TABLE webhook_writers IS 'The account for each sender name of an incoming webhook. Owner: feature.integrations.';
COMMENT ON TRIGGER webhook_writers_released ON webhook_writers IS 'Frees the username of the account.';

COMMENT ON TABLE listeners IS 'Outgoing webhooks and their checkpoints. Owner: feature.integrations.';
COMMENT ON COLUMN listeners.made_by IS 'The owner, whose access the webhook depends on.';
COMMENT ON COLUMN listeners.streaming_seqs IS 'Unfinished streamed answers below the checkpoint.';
COMMENT ON TRIGGER listeners_held ON listeners IS 'Keeps a paused webhook from becoming due.';

COMMENT ON TABLE untold IS 'Failed deliveries of outgoing webhooks. Owner: feature.integrations.';
COMMENT ON COLUMN untold.again IS 'Whether a redelivery was requested.';

COMMENT ON TABLE code_uses IS 'The users who accepted each invitation. Owner: feature.invitations.';

COMMENT ON TABLE ldap_users IS 'Links between accounts and LDAP entries. Owner: feature.ldap.';
COMMENT ON COLUMN ldap_users.suspended IS 'Whether the sync deactivated the account, and so may reactivate it.';
COMMENT ON COLUMN ldap_users.fallback_hash IS 'An administrator''s last verified password, for directory outages.';

COMMENT ON TABLE ldap_sync IS 'The lease and the latest reports of the directory sync. Owner: feature.ldap.';

COMMENT ON TABLE link_images IS 'Thumbnails in link previews. Owner: feature.linkpreviews.';

COMMENT ON TABLE link_preview_jobs IS 'Messages whose link previews must be fetched. Owner: feature.linkpreviews.';

COMMENT ON TABLE assistant_tokens IS 'MCP tokens, and one row for each OAuth grant. Owner: feature.mcp.';
COMMENT ON COLUMN assistant_tokens.issuer IS 'See codes.issuer.';

COMMENT ON TABLE oauth_clients IS 'Dynamically registered OAuth clients. Owner: feature.mcp.';

COMMENT ON TABLE oauth_grants IS 'The OAuth state of an MCP token. Owner: feature.mcp.';
COMMENT ON COLUMN oauth_grants.family_hash IS 'The hash of the part that all refresh tokens share. Null until the code is used.';

COMMENT ON TABLE oauth_tokens IS 'Hashes of the last two generations of a grant''s tokens. Owner: feature.mcp.';

COMMENT ON TABLE user_blocks IS 'Blocks between users. Owner: feature.moderation.';
COMMENT ON TRIGGER blocks_changed ON user_blocks IS 'Invalidates the cached sending rules of the two users'' direct conversation.';
COMMENT ON TRIGGER user_block_removed ON user_blocks IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE room_bans IS 'Bans from rooms. Owner: feature.moderation.';

COMMENT ON TABLE reports IS 'Message reports, each with a copy that outlives the message and its room. Owner: feature.moderation.';
COMMENT ON COLUMN reports.retention_days IS 'The retention period of the deleted room.';
COMMENT ON TRIGGER reports_erased_under_hold ON reports IS 'Copies a cleared message to held_messages under a legal hold.';

COMMENT ON TABLE notification_settings IS 'Each user''s notification level and quiet hours. Owner: feature.notifications.';
COMMENT ON TRIGGER notification_level_changed ON notification_settings IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE push_devices IS 'Push subscriptions. Owner: feature.notifications.';
COMMENT ON COLUMN push_devices.sign_in IS 'The device ID of the session that subscribed.';
COMMENT ON TRIGGER push_device_removed ON push_devices IS 'Stores the replaced rule in notification_rule_history.';

COMMENT ON TABLE followers IS 'The checkpoint of push notifications in each room. Owner: feature.notifications.';
COMMENT ON COLUMN followers.taken_until IS 'The end of the lease.';

COMMENT ON TABLE push_notices IS 'Pending push notifications of messages, by room and device. Owner: feature.notifications.';
COMMENT ON COLUMN push_notices.told_seq IS 'The newest message that was notified.';
COMMENT ON COLUMN push_notices.named_seq IS 'A message whose edit mentioned the user.';

COMMENT ON TABLE direct_pushes IS 'Pending push notifications of reminders, calls and tests. Owner: feature.notifications.';

COMMENT ON TABLE push_log IS 'Results of recent push notifications, for delivery reports. Owner: feature.notifications.';
COMMENT ON COLUMN push_log.entries IS 'Arrays of outcome, detail, start time, seq and time.';

COMMENT ON TABLE notification_rule_history IS 'Replaced notification rules, for delivery reports. Owner: feature.notifications.';
COMMENT ON COLUMN notification_rule_history.rule IS 'The table that held the rule.';
COMMENT ON COLUMN notification_rule_history.subject_id IS 'The room, or the blocked user.';

COMMENT ON TABLE email_recipients IS 'Each user''s preference and schedule for missed-message email. Owner: feature.notifications.';

COMMENT ON TABLE missed_messages IS 'Mentions and direct messages to email if they stay unread. Owner: feature.notifications.';

COMMENT ON TABLE missed_message_checkpoints IS 'The checkpoint of the scan for missed messages in each room. Owner: feature.notifications.';

COMMENT ON TABLE saved_messages IS 'Saved messages and their reminders. Owner: feature.saved.';

COMMENT ON TABLE scheduled_messages IS 'Scheduled messages. Sent and cancelled ones have no content, and detect a repeated request. Owner: feature.scheduled.';
COMMENT ON COLUMN scheduled_messages.draft IS 'The accepted draft, while it is being sent.';
COMMENT ON COLUMN scheduled_messages.appends IS 'How often the ingest log has confirmed the draft.';
COMMENT ON TRIGGER scheduled_files_retained ON scheduled_messages IS 'Keeps the message''s files from expiring.';
COMMENT ON TRIGGER scheduled_files_released ON scheduled_messages IS 'Lets the files expire when no scheduled message has them.';

COMMENT ON TABLE scim_users IS 'The SCIM attributes of provisioned accounts. Owner: feature.scim.';

COMMENT ON TABLE sidebars IS 'Favorites and sidebar sections. Owner: feature.sidebar.';

COMMENT ON TABLE identities IS 'Links between accounts and single sign-on identities. Owner: feature.signin.';
COMMENT ON COLUMN identities.room_ids IS 'The rooms that the provider''s groups granted.';
COMMENT ON COLUMN identities.gave_admin IS 'Whether a group of the provider made the user an administrator.';

COMMENT ON TABLE expected_identities IS 'Single sign-on links that take effect at the first sign-in. Owner: feature.signin.';

COMMENT ON TABLE passkeys IS 'Public keys of passkeys. Owner: feature.signin.';

COMMENT ON TABLE second_steps IS 'TOTP secrets for two-factor authentication. Owner: feature.signin.';
COMMENT ON COLUMN second_steps.last_code IS 'The time step of the last used code, to prevent replay.';

COMMENT ON TABLE recovery_codes IS 'Hashes of unused two-factor recovery codes. Owner: feature.signin.';

COMMENT ON TABLE sign_in_codes IS 'The QR sign-in code of a session. Owner: feature.signin.';

COMMENT ON TABLE slack_channels IS 'Room properties that only the Slack API has. Owner: feature.slack.';
COMMENT ON COLUMN slack_channels.awaits_owner IS 'Whether the next user that a bot invites becomes the owner.';

COMMENT ON TABLE slack_unsupported_methods IS 'Counts of calls to unsupported Slack methods. Owner: feature.slack.';

COMMENT ON TABLE bot_subscriptions IS 'The event checkpoint of each Slack bot in each room. Owner: feature.slack.';

COMMENT ON TABLE bot_events IS 'Slack events that a bot has not acknowledged, without message text. Owner: feature.slack.';
COMMENT ON COLUMN bot_events.detail IS 'The reaction, the inviter''s ID or the room''s name.';

COMMENT ON TABLE bot_socket_tickets IS 'Single-use credentials of Socket Mode URLs. Owner: feature.slack.';

COMMENT ON TABLE bot_socket_calls IS 'Commands and button presses in transit to a Socket Mode connection on another node. Owner: feature.slack.';

COMMENT ON VIEW push_rooms IS 'The push checkpoints in followers, for servers of 0.1.0.';
COMMENT ON VIEW movable_messages IS 'The messages that may move to Cassandra.';
COMMENT ON VIEW room_peers IS 'The users that each viewer sees as a guest.';
COMMENT ON VIEW deliverable_bot_events IS 'The Slack events that do not wait for an earlier message or a streamed answer.';
