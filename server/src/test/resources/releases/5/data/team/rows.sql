SET session_replication_role = replica;
TRUNCATE agent_threads, api_keys, arriving_files, assistant_tokens, audit_log, audit_log_queue, block_image_key, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bot_views, bots, call_participants, calls, change_log, code_uses, codes, database_epochs, default_channels, deleted_rooms, device_cursors, direct_pushes, drafts, email_changes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, file_texts, files, flyway_schema_history, followers, former_room_names, former_usernames, group_members, group_room_grants, group_rooms, group_sync_queue, health_findings, health_incidents, health_notifications, held_files, held_members, held_messages, held_people, held_responses, held_texts, identities, import_runs, imported, imported_files, imported_messages, ingest_ledger, installation, issued_tokens, job_attempts, job_leases, large_threads, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_options, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, outdated_threads, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reply_blocks, reports, room_bans, room_epochs, room_events, room_members, room_retention, rooms, runtime_settings, saved_messages, scheduled_messages, scim_users, search_replicas, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, thumbnail_jobs, untold, upload_parts, uploads, usage_cursors, usage_days, user_activity, user_blocks, user_erasures, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 6);
SELECT setval('audit_log_number_seq', 287);
SELECT setval('audit_log_queue_id_seq', 288);
SELECT setval('bot_events_event_id_seq', 56);
SELECT setval('bot_subscriptions_subscription_id_seq', 14);
SELECT setval('bot_views_position_seq', 3);
SELECT setval('codes_code_id_seq', 3);
SELECT setval('direct_pushes_push_id_seq', 3);
SELECT setval('file_moves_number_seq', 24);
SELECT setval('group_sync_queue_entry_id_seq', 4);
SELECT setval('held_messages_number_seq', 2);
SELECT setval('held_responses_number_seq', 1);
SELECT setval('held_texts_number_seq', 3);
SELECT setval('legal_holds_hold_id_seq', 5);
SELECT setval('letters_letter_id_seq', 5);
SELECT setval('link_preview_jobs_job_id_seq', 3);
SELECT setval('missed_messages_missed_id_seq', 8);
SELECT setval('saved_messages_number_seq', 4);
SELECT setval('scheduled_messages_scheduled_id_seq', 7);

COPY agent_threads (room_id, thread_seq, user_id, title, status, status_at, prompts) FROM STDIN;
133609674841784320	1	133609674405576704	Printer	suspended	2027-01-04 16:37:09.666022+00	{"items": [{"title": "Status", "message": "Any news?"}], "after_seq": 1}
\.

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id, expires_at) FROM STDIN;
-4fj_eBNUNx_Uzs7pqlOR7kElr-zlzDAajoOkWELjoE	read	2027-01-04 16:36:33.864+00	\N	{read}	4	\N
Bq66ahs0vlFMrQWu2IVkNWRcQUxDtZGqQYwn0tPVZYM	temporary	2027-01-04 16:36:16.485+00	\N	{read,write,manage}	3	2027-04-04 16:36:16.485+00
GZ6iqJ-rI-zbYBxa7Qunse9rKHwO3cre5zBSYpej2qU	former	2027-01-04 16:35:55.072+00	2027-01-04 16:37:43.679431+00	{read,write,manage}	2	\N
OrJhARcAgnXIqPkh9ofMqGmqMPeky30W0sWUSFIJe_M	write	2027-01-04 16:36:41.289+00	\N	{write}	5	\N
aaFllU10Xh1GDfkE2hkMYRV_ayB3j-dWztnoEvLJ-RA	backend	2027-01-04 16:35:45.978+00	\N	{read,write,manage}	1	\N
zJCJOcxDMWUWgREur6Ja8ZHDbmYXLaKVmZKyKDsXhaQ	manage	2027-01-04 16:36:48.681+00	\N	{manage}	6	\N
\.

COPY assistant_tokens (token_id, hash, user_id, name, created_at, used_at, issuer, expires_at, scope, redirect_uri, sign_in_method, authenticated_at) FROM STDIN;
133609428451590144	Fn9_JJ1473ajY1Ziki8EwYiItGCZqmLFSa4s0vR0-Zc	133609379516645376	Laptop	2027-01-04 16:36:10.086813+00	\N		\N	write	\N	password	2027-01-04 16:35:58.436627+00
133609637046910976	xurS6LsZ3BWZZEqRF6Lj3Wo7AAZNKviwXzno2VyDjgM	133609378761670656	Kiosk	2027-01-04 16:36:59.819732+00	\N	k6	2027-02-03 16:36:59+00	write	\N	application	2027-01-04 16:36:59.729644+00
133609647390064640	e_XzDCuuKPAP_VcURH38jdoB-JcTrb9GcJQZ-o-IDY4	133609379516645376	confidential client	2027-01-04 16:37:02.285669+00	\N		2027-04-04 16:37:02.509903+00	write	https://assistant.example/callback	password	2027-01-04 16:35:58.436627+00
133609648702881792	CbtrHAHweSrWczZtYO8Svt9jaosg4lk0-DjYyp4UB4c	133609378761670656	public client	2027-01-04 16:37:02.598082+00	\N	k6	2027-02-03 16:36:59+00	read	https://assistant.example/callback	application	2027-01-04 16:36:59.729644+00
133609650405769216	KiN0SN5K0DO2oowayji9tjN6PnGKSVphx5irWk_uML0	133609382385549312	public client	2027-01-04 16:37:03.004174+00	\N		2027-01-04 16:47:02.999548+00	write	https://assistant.example/callback	password	2027-01-04 16:35:59.88534+00
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail, operation, issuer_id, room_ids, changes, repeats, last_repeated_at) FROM STDIN;
1	2027-01-04 16:35:45.978+00	\N	kodama	api_key_made	backend		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
2	2027-01-04 16:35:55.072+00	\N	kodama	api_key_made	former		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
3	2027-01-04 16:35:57.74345+00	133609376681295872	\N	user_registered	133609376681295872	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
4	2027-01-04 16:35:57.870354+00	133609376681295872	\N	signed_in	133609376681295872	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
5	2027-01-04 16:35:58.239701+00	133609378761670656	\N	user_registered	133609378761670656	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
6	2027-01-04 16:35:58.257256+00	133609378761670656	\N	signed_in	133609378761670656	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
7	2027-01-04 16:35:58.419878+00	133609379516645376	\N	user_registered	133609379516645376	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
8	2027-01-04 16:35:58.441704+00	133609379516645376	\N	signed_in	133609379516645376	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
9	2027-01-04 16:35:58.760081+00	133609380946903040	\N	user_registered	133609380946903040	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
10	2027-01-04 16:35:58.775212+00	133609380946903040	\N	signed_in	133609380946903040	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
11	2027-01-04 16:35:59.103915+00	133609382385549312	\N	user_registered	133609382385549312	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
12	2027-01-04 16:35:59.121288+00	133609382385549312	\N	signed_in	133609382385549312	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
13	2027-01-04 16:35:59.599234+00	133609382385549312	\N	password_changed	133609382385549312	127.0.0.1	\N	PUT /auth/password	\N	{}	\N	0	\N
14	2027-01-04 16:35:59.911375+00	133609382385549312	\N	signed_in	133609382385549312	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
15	2027-01-04 16:36:00.160714+00	133609382385549312	\N	signed_in	133609382385549312	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
16	2027-01-04 16:36:00.19586+00	133609382385549312	\N	signed_out	133609382385549312	127.0.0.1	\N	POST /auth/logout	\N	{}	\N	0	\N
17	2027-01-04 16:36:00.836804+00	133609376681295872	\N	room_created	133609389654278144	127.0.0.1	\N	POST /rooms	\N	{133609389654278144}	[{"after": "花見 Hanami 🌸", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609378761670656, 133609379516645376, 133609380946903040, 133609382385549312", "field": "member_ids"}]	0	\N
18	2027-01-04 16:36:00.963018+00	133609379516645376	\N	room_created	133609390186954752	127.0.0.1	\N	POST /rooms	\N	{133609390186954752}	[{"after": "group", "field": "room_type"}, {"after": "133609379516645376", "field": "owner_id"}, {"after": "133609379516645376, 133609380946903040", "field": "member_ids"}]	0	\N
19	2027-01-04 16:36:01.030052+00	133609376681295872	\N	room_created	133609390467973120	127.0.0.1	\N	POST /rooms	\N	{133609390467973120}	[{"after": "general", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872", "field": "member_ids"}]	0	\N
20	2027-01-04 16:36:01.119272+00	133609382385549312	\N	room_created	133609390841266176	127.0.0.1	\N	POST /rooms	\N	{133609390841266176}	[{"after": "old news", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609382385549312", "field": "owner_id"}, {"after": "133609382385549312", "field": "member_ids"}]	0	\N
21	2027-01-04 16:36:01.168738+00	133609378761670656	\N	member_added	133609378761670656	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609390467973120}	[{"after": "member", "field": "role"}]	0	\N
22	2027-01-04 16:36:01.283666+00	133609379516645376	\N	member_added	133609379516645376	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609390467973120}	[{"after": "member", "field": "role"}]	0	\N
23	2027-01-04 16:36:01.339284+00	133609382385549312	\N	member_added	133609382385549312	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609390467973120}	[{"after": "member", "field": "role"}]	0	\N
24	2027-01-04 16:36:02.30734+00	133609376681295872	\N	member_role_changed	133609379516645376	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609389654278144}	[{"after": "admin", "field": "role", "before": "member"}]	0	\N
25	2027-01-04 16:36:02.391971+00	133609376681295872	\N	room_changed	133609390467973120	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{133609390467973120}	[{"after": "General 総合", "field": "name", "before": "general"}]	0	\N
26	2027-01-04 16:36:02.454793+00	133609382385549312	\N	member_removed	133609382385549312	127.0.0.1	\N	POST /rooms/:room_id/leave	\N	{133609390467973120}	[{"field": "role", "before": "member"}]	0	\N
27	2027-01-04 16:36:02.497412+00	133609376681295872	\N	member_removed	133609382385549312	127.0.0.1	\N	DELETE /rooms/:room_id/members/:user_id	\N	{133609389654278144}	[{"field": "role", "before": "member"}]	0	\N
28	2027-01-04 16:36:02.53309+00	133609376681295872	\N	room_created	133609396772012032	127.0.0.1	\N	POST /rooms	\N	{133609396772012032}	[{"after": "Design", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609378761670656, 133609379516645376, 133609382385549312", "field": "member_ids"}]	0	\N
29	2027-01-04 16:36:02.889112+00	133609376681295872	\N	emoji_saved	blossom	127.0.0.1	\N	PUT /emoji/:name	\N	{}	\N	0	\N
30	2027-01-04 16:36:04.04255+00	133609376681295872	\N	room_changed	133609396772012032	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{133609396772012032}	[{"after": "admins", "field": "events_from", "before": "members"}]	0	\N
31	2027-01-04 16:36:06.265783+00	133609376681295872	\N	room_created	133609412425154560	127.0.0.1	\N	POST /rooms	\N	{133609412425154560}	[{"after": "Legal", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609379516645376", "field": "member_ids"}]	0	\N
32	2027-01-04 16:36:06.292973+00	133609376681295872	\N	retention_changed	133609412425154560	127.0.0.1	days: 36500	PUT /rooms/:room_id/retention	\N	{133609412425154560}	[{"after": "36500", "field": "retention_days"}]	0	\N
33	2027-01-04 16:36:06.340184+00	133609376681295872	\N	hold_made	133609412425154560	127.0.0.1	Case 1	POST /admin/holds	\N	{}	\N	0	\N
34	2027-01-04 16:36:06.705016+00	133609376681295872	\N	room_created	133609414270648320	127.0.0.1	\N	POST /rooms	\N	{133609414270648320}	[{"after": "Evidence", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609379516645376", "field": "member_ids"}]	0	\N
35	2027-01-04 16:36:06.766796+00	133609376681295872	\N	hold_made	133609414270648320	127.0.0.1	Case 4	POST /admin/holds	\N	{}	\N	0	\N
36	2027-01-04 16:36:06.79497+00	133609376681295872	\N	room_deleted	133609414270648320	127.0.0.1	Evidence	DELETE /rooms/:room_id	\N	{}	\N	0	\N
37	2027-01-04 16:36:06.866884+00	133609376681295872	\N	hold_made	133609382385549312	127.0.0.1	Case 2	POST /admin/holds	\N	{}	\N	0	\N
38	2027-01-04 16:36:06.891143+00	133609376681295872	\N	hold_released	133609382385549312	127.0.0.1	\N	DELETE /admin/holds/:hold_id	\N	{}	\N	0	\N
39	2027-01-04 16:36:06.934205+00	133609379516645376	\N	room_created	133609415231143936	127.0.0.1	\N	POST /rooms	\N	{133609415231143936}	[{"after": "last year", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609379516645376", "field": "owner_id"}, {"after": "133609379516645376", "field": "member_ids"}]	0	\N
40	2027-01-04 16:36:07.267107+00	133609379516645376	\N	room_archived	133609415231143936	127.0.0.1	last year	PATCH /rooms/:room_id	\N	{}	\N	0	\N
41	2027-01-04 16:36:07.317991+00	133609376681295872	\N	room_created	133609416837562368	127.0.0.1	\N	POST /rooms	\N	{133609416837562368}	[{"after": "Alerts", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609379516645376", "field": "member_ids"}]	0	\N
42	2027-01-04 16:36:07.415932+00	133609376681295872	\N	user_created	133609417252798464	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
43	2027-01-04 16:36:07.649866+00	133609376681295872	\N	room_created	133609418234265600	127.0.0.1	\N	POST /admin/rooms	\N	{133609418234265600}	[{"after": "group", "field": "room_type"}, {"after": "133609417252798464", "field": "owner_id"}, {"after": "133609417252798464", "field": "member_ids"}]	0	\N
44	2027-01-04 16:36:08.008723+00	133609376681295872	\N	bot_added	133609419735826432	127.0.0.1	deployer	POST /admin/bots	\N	{}	[{"after": "read, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}]	0	\N
45	2027-01-04 16:36:08.490828+00	133609376681295872	\N	bot_renewed	133609419735826432	127.0.0.1	\N	POST /admin/bots/:user_id/token	\N	{}	\N	0	\N
46	2027-01-04 16:36:08.577321+00	133609376681295872	\N	member_added	133609419735826432	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609416837562368}	[{"after": "member", "field": "role"}]	0	\N
47	2027-01-04 16:36:08.722693+00	133609376681295872	\N	webhook_made	133609416837562368	127.0.0.1	CI	POST /rooms/:room_id/webhooks	\N	{133609416837562368}	\N	0	\N
48	2027-01-04 16:36:08.992715+00	133609376681295872	\N	member_added	133609423787524096	127.0.0.1	\N	POST /webhooks/:secret	\N	{133609416837562368}	[{"after": "member", "field": "role"}]	0	\N
49	2027-01-04 16:36:09.146842+00	133609376681295872	\N	member_added	133609424311812096	127.0.0.1	\N	POST /webhooks/:secret	\N	{133609416837562368}	[{"after": "member", "field": "role"}]	0	\N
50	2027-01-04 16:36:09.225728+00	133609376681295872	\N	webhook_made	133609416837562368	127.0.0.1	Old	POST /rooms/:room_id/webhooks	\N	{133609416837562368}	\N	0	\N
51	2027-01-04 16:36:09.301696+00	133609376681295872	\N	webhook_ended	133609416837562368	127.0.0.1	Old	DELETE /rooms/:room_id/webhooks/:webhook_id	\N	{133609416837562368}	\N	0	\N
52	2027-01-04 16:36:09.364719+00	133609376681295872	\N	listener_added	133609416837562368	127.0.0.1	http://receiver.invalid/events	POST /rooms/:room_id/listeners	\N	{133609416837562368}	\N	0	\N
53	2027-01-04 16:36:09.463988+00	133609376681295872	\N	listener_added	133609416837562368	127.0.0.1	http://receiver.invalid/failing	POST /rooms/:room_id/listeners	\N	{133609416837562368}	\N	0	\N
54	2027-01-04 16:36:10.086813+00	133609379516645376	\N	assistant_added	133609379516645376	127.0.0.1	Laptop	POST /auth/assistants	\N	{}	\N	0	\N
55	2027-01-04 16:36:10.198174+00	133609379516645376	\N	assistant_added	133609379516645376	127.0.0.1	Old	POST /auth/assistants	\N	{}	\N	0	\N
56	2027-01-04 16:36:10.245012+00	133609379516645376	\N	assistant_removed	133609379516645376	127.0.0.1	\N	DELETE /auth/assistants/:assistant_id	\N	{}	\N	0	\N
57	2027-01-04 16:36:10.323481+00	133609376681295872	\N	import_started	133609429332393984	127.0.0.1	\N	POST /admin/imports	\N	{}	\N	0	\N
58	2027-01-04 16:36:11.840422+00	133609382385549312	\N	member_added	133609382385549312	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609433887408128}	[{"after": "member", "field": "role"}]	0	\N
59	2027-01-04 16:36:12.549088+00	133609438782160896	\N	user_registered	133609438782160896	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
60	2027-01-04 16:36:12.614892+00	133609438782160896	\N	signed_in	133609438782160896	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
61	2027-01-04 16:36:12.735723+00	133609376681295872	\N	user_manager_granted	133609438782160896	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
62	2027-01-04 16:36:12.886511+00	133609438782160896	\N	room_created	133609440195641344	127.0.0.1	\N	POST /rooms	\N	{133609440195641344}	[{"after": "lobby", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609438782160896", "field": "owner_id"}, {"after": "133609438782160896", "field": "member_ids"}]	0	\N
63	2027-01-04 16:36:13.0634+00	133609438782160896	\N	user_changed	133609438782160896	127.0.0.1	username: helpdesk	PATCH /users/me	\N	{}	[{"after": "helpdesk", "field": "username", "before": "helper"}]	0	\N
64	2027-01-04 16:36:14.794127+00	133609376681295872	\N	identity_linked	133609438782160896	127.0.0.1	company	POST /admin/users/:user_id/identities	\N	{}	\N	0	\N
65	2027-01-04 16:36:15.446518+00	\N	company	identity_linked	133609438782160896		company	POST /auth/providers/:provider_id/identity	\N	{}	\N	0	\N
66	2027-01-04 16:36:15.714099+00	133609438782160896	\N	signed_in	133609438782160896	127.0.0.1	\N	POST /auth/identity	\N	{}	\N	0	\N
67	2027-01-04 16:36:15.976157+00	133609376681295872	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"after": "127.0.0.1:11062", "field": "uploads.clamd"}]	0	\N
68	2027-01-04 16:36:16.358187+00	133609376681295872	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"field": "uploads.clamd", "before": "127.0.0.1:11062"}]	0	\N
69	2027-01-04 16:36:16.485+00	133609376681295872	\N	api_key_made	temporary	127.0.0.1	\N	POST /admin/api-keys	\N	{}	[{"after": "manage, read, write", "field": "rights"}, {"after": "2027-04-04T16:36:16.485Z", "field": "expires_at"}]	0	\N
70	2027-01-04 16:36:17.362385+00	133609458969346048	\N	user_registered	133609458969346048	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
71	2027-01-04 16:36:17.418255+00	133609458969346048	\N	signed_in	133609458969346048	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
72	2027-01-04 16:36:17.503605+00	133609376681295872	\N	reset_made	133609458969346048	127.0.0.1	\N	POST /admin/users/:user_id/reset	\N	{}	\N	0	\N
73	2027-01-04 16:36:18.088507+00	133609458969346048	\N	password_reset	133609458969346048	127.0.0.1	\N	POST /auth/reset	\N	{}	\N	0	\N
74	2027-01-04 16:36:18.14511+00	133609458969346048	\N	signed_in	133609458969346048	127.0.0.1	\N	POST /auth/reset	\N	{}	\N	0	\N
75	2027-01-04 16:36:18.188452+00	133609458969346048	\N	member_added	133609458969346048	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609440195641344}	[{"after": "member", "field": "role"}]	0	\N
76	2027-01-04 16:36:18.502279+00	133609376681295872	\N	token_issued	133609458969346048	127.0.0.1	expires at 2027-01-04T17:36:18.502279242Z	POST /admin/tokens	\N	{}	\N	0	\N
77	2027-01-04 16:36:18.596949+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
78	2027-01-04 16:36:18.907593+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
79	2027-01-04 16:36:19.008153+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
80	2027-01-04 16:36:19.098855+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
81	2027-01-04 16:36:19.218686+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
82	2027-01-04 16:36:19.307081+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
83	2027-01-04 16:36:19.363025+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
84	2027-01-04 16:36:19.466379+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
85	2027-01-04 16:36:19.542933+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	0	\N
86	2027-01-04 16:36:19.664537+00	133609458969346048	\N	room_exported	133609440195641344	127.0.0.1	\N	GET /rooms/:room_id/export	133609376681295872	{133609440195641344}	[{"after": "html", "field": "format"}]	1	2027-01-04 16:36:19.725496+00
87	2027-01-04 16:36:20.351601+00	133609471506120704	\N	user_registered	133609471506120704	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
88	2027-01-04 16:36:20.374349+00	133609471506120704	\N	signed_in	133609471506120704	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
89	2027-01-04 16:36:21.267779+00	133609471506120704	\N	second_step_on	133609471506120704	127.0.0.1	\N	PUT /auth/second-step	\N	{}	\N	0	\N
90	2027-01-04 16:36:22.748645+00	133609376681295872	\N	passkey_added	133609376681295872	127.0.0.1	\N	POST /auth/passkeys	\N	{}	\N	0	\N
91	2027-01-04 16:36:23.354172+00	133609379516645376	\N	identity_linked	133609379516645376	127.0.0.1	company	POST /auth/identities	\N	{}	\N	0	\N
92	2027-01-04 16:36:23.416343+00	133609376681295872	\N	identity_linked	133609382385549312	127.0.0.1	company	POST /admin/users/:user_id/identities	\N	{}	\N	0	\N
93	2027-01-04 16:36:23.473376+00	133609376681295872	\N	invite_made	133609484600737792	127.0.0.1	\N	POST /invites	\N	{133609396772012032}	[{"after": "133609376681295872", "field": "inviter_id"}, {"after": "3", "field": "max_uses"}, {"after": "2027-01-11T16:36:23.473375751Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
94	2027-01-04 16:36:24.070686+00	133609376681295872	\N	member_added	133609487104737280	127.0.0.1	\N	POST /auth/register	\N	{133609396772012032}	[{"after": "member", "field": "role"}]	0	\N
95	2027-01-04 16:36:24.070686+00	133609487104737280	\N	user_registered	133609487104737280	127.0.0.1	invitation 133609484600737792	POST /auth/register	\N	{}	\N	0	\N
96	2027-01-04 16:36:24.124883+00	133609487104737280	\N	signed_in	133609487104737280	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
97	2027-01-04 16:36:24.15554+00	133609379516645376	\N	invite_made	133609487461253120	127.0.0.1	\N	POST /invites	\N	{}	[{"after": "133609379516645376", "field": "inviter_id"}, {"after": "2027-01-11T16:36:24.155540386Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
98	2027-01-04 16:36:24.2114+00	133609376681295872	\N	invite_made	133609487696134144	127.0.0.1	\N	POST /invites	\N	{}	[{"after": "133609376681295872", "field": "inviter_id"}, {"after": "2027-01-11T16:36:24.211399696Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
99	2027-01-04 16:36:24.252911+00	133609376681295872	\N	invite_ended	133609487696134144	127.0.0.1	\N	DELETE /invites/:invite	\N	{}	\N	0	\N
100	2027-01-04 16:36:24.612288+00	133609489378050048	\N	user_registered	133609489378050048	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
101	2027-01-04 16:36:24.625768+00	133609489378050048	\N	signed_in	133609489378050048	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
102	2027-01-04 16:36:24.650423+00	133609376681295872	\N	reset_made	133609489378050048	127.0.0.1	\N	POST /admin/users/:user_id/reset	\N	{}	\N	0	\N
103	2027-01-04 16:36:24.680289+00	133609376681295872	\N	user_changed	133609487104737280	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "invited@example.com", "field": "email"}]	0	\N
104	2027-01-04 16:36:25.046192+00	\N	mail	reset_made	133609487104737280		\N	\N	\N	{}	\N	0	\N
105	2027-01-04 16:36:25.239803+00	133609376681295872	\N	invite_made	133609492007878656	127.0.0.1	\N	POST /invites/letters	\N	{}	[{"after": "133609376681295872", "field": "inviter_id"}, {"after": "sent@example.com", "field": "email"}, {"after": "1", "field": "max_uses"}, {"after": "2027-01-11T16:36:25.239803487Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
106	2027-01-04 16:36:26.384249+00	133609376681295872	\N	invite_made	133609496810356736	127.0.0.1	\N	POST /invites/letters	\N	{}	[{"after": "133609376681295872", "field": "inviter_id"}, {"after": "queued@example.com", "field": "email"}, {"after": "1", "field": "max_uses"}, {"after": "2027-01-11T16:36:26.384248662Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
107	2027-01-04 16:36:26.444372+00	133609376681295872	\N	user_changed	133609379516645376	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "hana@example.com", "field": "email"}]	0	\N
108	2027-01-04 16:36:26.7213+00	133609498223837184	\N	user_registered	133609498223837184	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
109	2027-01-04 16:36:26.752506+00	133609498223837184	\N	signed_in	133609498223837184	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
110	2027-01-04 16:36:26.80158+00	133609376681295872	\N	user_deactivated	133609498223837184	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
111	2027-01-04 16:36:27.28129+00	133609500572647424	\N	user_registered	133609500572647424		\N	POST /auth/register	\N	{}	\N	0	\N
112	2027-01-04 16:36:27.29205+00	133609500572647424	\N	signed_in	133609500572647424		\N	POST /auth/register	\N	{}	\N	0	\N
113	2027-01-04 16:36:27.324476+00	133609376681295872	\N	member_added	133609500572647424	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609396772012032}	[{"after": "member", "field": "role"}]	0	\N
114	2027-01-04 16:36:27.385041+00	133609376681295872	\N	hold_made	133609500572647424	127.0.0.1	Case 3	POST /admin/holds	\N	{}	\N	0	\N
115	2027-01-04 16:36:27.438042+00	133609376681295872	\N	member_removed	133609500572647424	127.0.0.1	\N	DELETE /admin/users/:user_id	\N	{133609396772012032}	[{"field": "role", "before": "member"}]	0	\N
116	2027-01-04 16:36:27.438042+00	133609376681295872	\N	user_removed	133609500572647424	127.0.0.1	\N	DELETE /admin/users/:user_id	\N	{}	\N	0	\N
117	2027-01-04 16:36:33.864+00	\N	kodama	api_key_made	read		\N	kodama apikey create	\N	{}	[{"after": "read", "field": "rights"}]	0	\N
118	2027-01-04 16:36:41.289+00	\N	kodama	api_key_made	write		\N	kodama apikey create	\N	{}	[{"after": "write", "field": "rights"}]	0	\N
119	2027-01-04 16:36:48.681+00	\N	kodama	api_key_made	manage		\N	kodama apikey create	\N	{}	[{"after": "manage", "field": "rights"}]	0	\N
120	2027-01-04 16:36:51.096226+00	133609376681295872	\N	room_created	133609600459997184	127.0.0.1	\N	POST /rooms	\N	{133609600459997184}	[{"after": "town square", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609378761670656, 133609379516645376, 133609382385549312", "field": "member_ids"}]	0	\N
121	2027-01-04 16:36:51.30116+00	133609376681295872	\N	slow_mode_changed	133609600459997184	127.0.0.1	3600	PATCH /rooms/:room_id	\N	{133609600459997184}	[{"after": "3600", "field": "slow_mode_s", "before": "0"}]	0	\N
122	2027-01-04 16:36:51.673966+00	133609379516645376	\N	message_reported	133609602880110592	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
123	2027-01-04 16:36:51.743095+00	133609378761670656	\N	message_reported	133609603173711872	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
124	2027-01-04 16:36:51.776744+00	133609376681295872	\N	report_closed	133609603173711872	127.0.0.1	\N	PATCH /admin/reports/:report_id	\N	{}	\N	0	\N
125	2027-01-04 16:36:51.897952+00	133609376681295872	\N	room_created	133609603819634688	127.0.0.1	\N	POST /rooms	\N	{133609603819634688}	[{"after": "Short-lived", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609382385549312", "field": "member_ids"}]	0	\N
126	2027-01-04 16:36:52.006127+00	133609376681295872	\N	retention_changed	133609603819634688	127.0.0.1	days: 36500	PUT /rooms/:room_id/retention	\N	{133609603819634688}	[{"after": "36500", "field": "retention_days"}]	0	\N
127	2027-01-04 16:36:52.25588+00	133609376681295872	\N	message_reported	133609605321195520	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
128	2027-01-04 16:36:52.30724+00	133609376681295872	\N	room_deleted	133609603819634688	127.0.0.1	Short-lived	DELETE /rooms/:room_id	\N	{}	\N	0	\N
129	2027-01-04 16:36:52.435532+00	133609376681295872	\N	user_banned	133609378761670656	127.0.0.1	133609600459997184	PUT /rooms/:room_id/bans/:user_id	\N	{133609600459997184}	[{"after": "2099-01-01T00:00:00Z", "field": "expires_at"}]	0	\N
130	2027-01-04 16:36:52.435532+00	133609376681295872	\N	member_removed	133609378761670656	127.0.0.1	\N	PUT /rooms/:room_id/bans/:user_id	\N	{133609600459997184}	[{"field": "role", "before": "member"}]	0	\N
131	2027-01-04 16:36:52.630094+00	133609378761670656	\N	user_blocked	133609382385549312	127.0.0.1	\N	PUT /blocks/:user_id	\N	{}	\N	0	\N
132	2027-01-04 16:36:52.706475+00	133609378761670656	\N	user_blocked	133609379516645376	127.0.0.1	\N	PUT /blocks/:user_id	\N	{}	\N	0	\N
133	2027-01-04 16:36:52.749426+00	133609378761670656	\N	user_unblocked	133609379516645376	127.0.0.1	\N	DELETE /blocks/:user_id	\N	{}	\N	0	\N
134	2027-01-04 16:36:52.981443+00	133609376681295872	\N	settings_changed		127.0.0.1	blocked_words: 2	PATCH /admin/settings	\N	{}	[{"after": "2", "field": "blocked_words", "before": "0"}, {"after": "jackpot, 禁句", "field": "added_words"}]	0	\N
135	2027-01-04 16:36:53.122517+00	133609376681295872	\N	room_created	133609608957657088	127.0.0.1	\N	POST /rooms	\N	{133609608957657088}	[{"after": "announcements", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609379516645376", "field": "member_ids"}]	0	\N
136	2027-01-04 16:36:53.229226+00	133609376681295872	\N	room_changed	133609608957657088	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{133609608957657088}	[{"after": "admins", "field": "posts_from", "before": "members"}]	0	\N
137	2027-01-04 16:36:53.363776+00	133609376681295872	\N	member_role_changed	133609379516645376	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609608957657088}	[{"after": "admin", "field": "role", "before": "member"}]	0	\N
138	2027-01-04 16:36:53.421437+00	133609379516645376	\N	listener_added	133609608957657088	127.0.0.1	http://receiver.invalid/paused	POST /rooms/:room_id/outgoing-webhooks	\N	{133609608957657088}	\N	0	\N
139	2027-01-04 16:36:53.539242+00	133609379516645376	\N	listener_added	133609608957657088	127.0.0.1	http://receiver.invalid/resumed	POST /rooms/:room_id/outgoing-webhooks	\N	{133609608957657088}	\N	0	\N
140	2027-01-04 16:36:53.631798+00	133609376681295872	\N	member_role_changed	133609379516645376	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609608957657088}	[{"after": "member", "field": "role", "before": "admin"}]	0	\N
141	2027-01-04 16:36:53.696841+00	133609376681295872	\N	listener_confirmed	133609608957657088	127.0.0.1	http://receiver.invalid/resumed	POST /rooms/:room_id/outgoing-webhooks/:listener_id/confirm	\N	{133609608957657088}	\N	0	\N
142	2027-01-04 16:36:53.782826+00	133609376681295872	\N	room_created	133609611725897728	127.0.0.1	\N	POST /rooms	\N	{133609611725897728}	[{"after": "Partners", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872", "field": "member_ids"}]	0	\N
143	2027-01-04 16:36:54.439157+00	133609614481555456	\N	user_registered	133609614481555456	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
144	2027-01-04 16:36:54.451853+00	133609614481555456	\N	signed_in	133609614481555456	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
145	2027-01-04 16:36:54.471852+00	133609376681295872	\N	user_changed	133609614481555456	127.0.0.1	guest: true	PATCH /admin/users/:user_id	\N	{}	[{"after": "true", "field": "guest", "before": "false"}]	0	\N
146	2027-01-04 16:36:54.471852+00	133609376681295872	\N	user_changed	133609614481555456	127.0.0.1	expires_at: 2099-01-01T00:00:00Z	PATCH /admin/users/:user_id	\N	{}	[{"after": "2099-01-01T00:00:00Z", "field": "expires_at"}]	0	\N
147	2027-01-04 16:36:54.526925+00	133609376681295872	\N	member_added	133609614481555456	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609611725897728}	[{"after": "member", "field": "role"}]	0	\N
148	2027-01-04 16:36:54.561928+00	133609376681295872	\N	invite_made	133609614993260544	127.0.0.1	\N	POST /invites	\N	{133609611725897728}	[{"after": "133609376681295872", "field": "inviter_id"}, {"after": "2027-01-11T16:36:54.561927645Z", "field": "expires_at"}, {"after": "true", "field": "guest"}, {"after": "86400", "field": "guest_expires_in"}]	0	\N
149	2027-01-04 16:36:54.661535+00	133609376681295872	\N	group_created	133609615450439680	127.0.0.1	designers	POST /admin/groups	\N	{}	[{"after": "デザイン", "field": "name"}]	0	\N
150	2027-01-04 16:36:54.661535+00	133609376681295872	\N	group_changed	133609615450439680	127.0.0.1	designers	POST /admin/groups	\N	{133609611725897728}	[{"after": "133609611725897728", "field": "linked_room_ids"}]	0	\N
151	2027-01-04 16:36:54.768869+00	133609376681295872	\N	group_member_added	133609382385549312	127.0.0.1	designers	PUT /admin/groups/:group_id/members/:user_id	\N	{133609611725897728}	\N	0	\N
152	2027-01-04 16:36:55.066958+00	\N	company	group_created	133609617165910016	127.0.0.1	research	POST /auth/providers/:provider_id/identity	\N	{}	[{"after": "research", "field": "name"}]	0	\N
153	2027-01-04 16:36:55.066958+00	\N	company	group_member_added	133609379516645376	127.0.0.1	research	POST /auth/providers/:provider_id/identity	\N	{}	\N	0	\N
154	2027-01-04 16:36:55.14902+00	133609379516645376	\N	signed_in	133609379516645376	127.0.0.1	\N	POST /auth/identity	\N	{}	\N	0	\N
155	2027-01-04 16:36:55.264287+00	\N	manage	user_created	133609617941856256	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
156	2027-01-04 16:36:55.441785+00	\N	manage	user_created	133609618684248064	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
157	2027-01-04 16:36:55.587748+00	\N	manage	user_deactivated	133609618684248064	127.0.0.1	\N	DELETE /Users/:id	\N	{}	\N	0	\N
158	2027-01-04 16:36:55.640506+00	\N	manage	user_changed	133609618684248064	127.0.0.1	profile	DELETE /Users/:id	\N	{}	[{"field": "department"}]	0	\N
159	2027-01-04 16:36:55.6773+00	\N	manage	group_created	133609619674103808	127.0.0.1	sales	POST /Groups	\N	{}	[{"after": "Sales", "field": "name"}, {"after": "133609617941856256", "field": "member_ids"}]	0	\N
160	2027-01-04 16:36:56.750725+00	133609376681295872	\N	user_created	133609623990042624	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
161	2027-01-04 16:36:56.750725+00	133609376681295872	\N	user_created	133609623990042625	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
162	2027-01-04 16:36:56.750725+00	133609376681295872	\N	user_created	133609623990042626	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
163	2027-01-04 16:36:56.787148+00	133609376681295872	\N	group_created	133609624359141376	127.0.0.1	accounting	\N	\N	{}	[{"after": "accounting", "field": "name"}, {"after": "133609623990042625", "field": "member_ids"}]	0	\N
164	2027-01-04 16:36:56.846885+00	133609376681295872	\N	directory_synced		127.0.0.1	Users: 3 created, 0 updated, 0 deactivated, 0 reactivated. Groups: 1 created, 0 updated, 0 deleted. Problems: 0.	\N	\N	{}	\N	0	\N
165	2027-01-04 16:36:57.052162+00	133609376681295872	\N	user_deactivated	133609623990042624	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
166	2027-01-04 16:36:57.120219+00	133609376681295872	\N	directory_synced		127.0.0.1	Users: 0 created, 0 updated, 1 deactivated, 0 reactivated. Groups: 0 created, 0 updated, 0 deleted. Problems: 0.	\N	\N	{}	\N	0	\N
167	2027-01-04 16:36:57.961444+00	133609623990042625	\N	signed_in	133609623990042625	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
168	2027-01-04 16:36:58.276835+00	133609623990042626	\N	signed_in	133609623990042626	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
169	2027-01-04 16:36:58.307452+00	133609376681295872	\N	admin_named	133609623990042626	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
170	2027-01-04 16:36:59.332667+00	133609623990042626	\N	signed_in	133609623990042626	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
171	2027-01-04 16:36:59.405331+00	133609376681295872	\N	token_issued	133609378761670656	127.0.0.1	expires at 2027-02-03T16:36:59.405330953Z	POST /admin/tokens	\N	{}	\N	0	\N
172	2027-01-04 16:36:59.581374+00	133609376681295872	\N	credential_revoked	133609378761670656	127.0.0.1	133609635306274816	DELETE /admin/users/:user_id/credentials/:credential_id	\N	{}	\N	0	\N
173	2027-01-04 16:36:59.670986+00	133609376681295872	\N	token_issued	133609378761670656	127.0.0.1	expires at 2027-02-03T16:36:59.670986456Z	POST /admin/tokens	\N	{}	\N	0	\N
174	2027-01-04 16:36:59.729644+00	\N	manage	token_issued	133609378761670656	127.0.0.1	expires at 2027-02-03T16:36:59.729643613Z	POST /admin/tokens	\N	{}	\N	0	\N
175	2027-01-04 16:36:59.774964+00	\N	former	token_issued	133609378761670656	127.0.0.1	expires at 2027-02-03T16:36:59.774964408Z	POST /admin/tokens	\N	{}	\N	0	\N
176	2027-01-04 16:36:59.819732+00	133609378761670656	manage	assistant_added	133609378761670656	127.0.0.1	Kiosk	POST /auth/assistants	\N	{}	\N	0	\N
177	2027-01-04 16:37:00.449489+00	133609639689322496	\N	user_registered	133609639689322496	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
178	2027-01-04 16:37:00.497671+00	133609639689322496	\N	signed_in	133609639689322496	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
179	2027-01-04 16:37:00.561173+00	\N	manage	token_issued	133609639689322496	127.0.0.1	expires at 2027-02-03T16:37:00.561172603Z	POST /admin/tokens	\N	{}	\N	0	\N
180	2027-01-04 16:37:00.614241+00	133609639689322496	\N	sign_in_ended	133609639689322496	127.0.0.1	\N	DELETE /auth/sign-ins	\N	{}	\N	0	\N
181	2027-01-04 16:37:01.018766+00	133609382385549312	\N	sign_in_code_created	133609382385549312	127.0.0.1	\N	POST /auth/qr-code	\N	{}	\N	0	\N
182	2027-01-04 16:37:01.43187+00	133609376681295872	\N	rooms_exported		127.0.0.1	\N	POST /admin/exports	\N	{}	[{"after": "133609643736825856", "field": "export_id"}, {"after": "kodama", "field": "format"}]	0	\N
183	2027-01-04 16:37:01.474713+00	133609376681295872	\N	export_downloaded		127.0.0.1	\N	GET /exports/:export_id	\N	{}	[{"after": "133609643736825856", "field": "export_id"}]	0	\N
184	2027-01-04 16:37:02.144272+00	133609376681295872	\N	rooms_exported		127.0.0.1	\N	POST /admin/exports	\N	{}	[{"after": "133609646769307648", "field": "export_id"}, {"after": "kodama", "field": "format"}]	0	\N
185	2027-01-04 16:37:02.285669+00	133609379516645376	\N	assistant_added	133609379516645376	127.0.0.1	confidential client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
186	2027-01-04 16:37:02.598082+00	133609378761670656	manage	assistant_added	133609378761670656	127.0.0.1	public client (OAuth, read, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
187	2027-01-04 16:37:02.819657+00	133609379516645376	\N	assistant_added	133609379516645376	127.0.0.1	public client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
188	2027-01-04 16:37:02.921118+00	\N	\N	assistant_removed	133609379516645376	127.0.0.1	public client (OAuth, write, assistant.example): revoked by the client	POST /revoke	\N	{}	\N	0	\N
189	2027-01-04 16:37:03.004174+00	133609382385549312	\N	assistant_added	133609382385549312	127.0.0.1	public client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
190	2027-01-04 16:37:03.081277+00	133609376681295872	\N	bot_added	133609650728730624	127.0.0.1	ops; rights: read, write, users, rooms; protocol: slack	POST /admin/bots	\N	{}	[{"after": "read, rooms, users, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}]	0	\N
191	2027-01-04 16:37:04.43996+00	133609650728730624	\N	room_created	133609656424595456	127.0.0.1	\N	conversations.create	\N	{133609656424595456}	[{"after": "ownerless", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609650728730624", "field": "owner_id"}, {"after": "133609650728730624", "field": "member_ids"}]	0	\N
192	2027-01-04 16:37:04.492675+00	133609650728730624	\N	room_created	133609656646893568	127.0.0.1	\N	conversations.create	\N	{133609656646893568}	[{"after": "incidents", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609650728730624", "field": "owner_id"}, {"after": "133609650728730624", "field": "member_ids"}]	0	\N
193	2027-01-04 16:37:04.577995+00	133609650728730624	\N	member_added	133609379516645376	127.0.0.1	\N	conversations.invite	\N	{133609656646893568}	[{"after": "member", "field": "role"}]	0	\N
194	2027-01-04 16:37:04.607678+00	133609650728730624	\N	room_handed_over	133609379516645376	127.0.0.1	incidents (133609656646893568)	conversations.invite	\N	{133609656646893568}	[{"after": "133609379516645376", "field": "owner_id"}]	0	\N
195	2027-01-04 16:37:04.762347+00	133609650728730624	\N	room_changed	133609656646893568	127.0.0.1	\N	conversations.setPurpose	\N	{133609656646893568}	[{"field": "topic"}]	0	\N
196	2027-01-04 16:37:07.718059+00	133609376681295872	\N	bot_added	133609670177718272	127.0.0.1	socket	POST /admin/bots	\N	{}	[{"after": "read, write", "field": "rights"}]	0	\N
197	2027-01-04 16:37:07.784081+00	133609379516645376	\N	member_added	133609670177718272	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609656646893568}	[{"after": "member", "field": "role"}]	0	\N
198	2027-01-04 16:37:08.726633+00	133609376681295872	\N	bot_added	133609674405576704	127.0.0.1	tickets; rights: read, write, list_channels; protocol: slack	POST /admin/bots	\N	{}	[{"after": "list_channels, read, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}, {"after": "channel_created", "field": "subscriptions", "before": "*"}, {"after": "file, global_commands, home_tab", "field": "features"}]	0	\N
199	2027-01-04 16:37:11.162503+00	133609376681295872	\N	bot_added	133609684622901248	127.0.0.1	janitor; rights: write, list_channels; protocol: slack	POST /admin/bots	\N	{}	[{"after": "list_channels, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}, {"after": "channel_archive", "field": "subscriptions", "before": "*"}, {"after": "global_commands", "field": "features"}]	0	\N
200	2027-01-04 16:37:11.391812+00	133609382385549312	\N	room_created	133609685583396864	127.0.0.1	\N	POST /rooms	\N	{133609685583396864}	[{"after": "charts", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609382385549312", "field": "owner_id"}, {"after": "133609382385549312", "field": "member_ids"}]	0	\N
201	2027-01-04 16:37:11.454325+00	133609382385549312	\N	member_added	133609684622901248	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609685583396864}	[{"after": "member", "field": "role"}]	0	\N
202	2027-01-04 16:37:11.996487+00	133609382385549312	\N	room_created	133609688120950784	127.0.0.1	\N	POST /rooms	\N	{133609688120950784}	[{"after": "spring sale", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609382385549312", "field": "owner_id"}, {"after": "133609382385549312", "field": "member_ids"}]	0	\N
203	2027-01-04 16:37:12.053995+00	133609382385549312	\N	room_archived	133609688120950784	127.0.0.1	spring sale	PATCH /rooms/:room_id	\N	{}	\N	0	\N
204	2027-01-04 16:37:12.25971+00	\N	manage	user_created	133609689224052736	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
205	2027-01-04 16:37:12.362922+00	133609376681295872	\N	user_deactivated	133609689224052736	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
206	2027-01-04 16:37:12.442444+00	\N	manage	user_changed	133609689224052736	127.0.0.1	deactivated_by	PATCH /Users/:id	\N	{}	[{"after": "admin,scim", "field": "deactivated_by", "before": "admin"}]	0	\N
207	2027-01-04 16:37:19.831831+00	133609382385549312	\N	room_created	133609720983322624	127.0.0.1	\N	POST /rooms	\N	{133609720983322624}	[{"after": "Former name", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609382385549312", "field": "owner_id"}, {"after": "133609382385549312", "field": "member_ids"}]	0	\N
208	2027-01-04 16:37:19.852608+00	133609376681295872	\N	hold_made	133609720983322624	127.0.0.1	Case 5	POST /admin/holds	\N	{}	\N	0	\N
209	2027-01-04 16:37:19.875189+00	133609382385549312	\N	room_changed	133609720983322624	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{133609720983322624}	[{"after": "Current name", "field": "name", "before": "Former name"}]	0	\N
210	2027-01-04 16:37:20.205429+00	133609722551992320	\N	user_registered	133609722551992320	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
211	2027-01-04 16:37:20.223707+00	133609722551992320	\N	signed_in	133609722551992320	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
212	2027-01-04 16:37:20.407812+00	133609723399241728	\N	user_registered	133609723399241728	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
213	2027-01-04 16:37:20.420978+00	133609723399241728	\N	signed_in	133609723399241728	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
214	2027-01-04 16:37:20.440119+00	133609722551992320	\N	room_created	133609723537653760	127.0.0.1	\N	POST /rooms	\N	{133609723537653760}	[{"after": "questions", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "133609722551992320", "field": "owner_id"}, {"after": "133609722551992320, 133609723399241728", "field": "member_ids"}]	0	\N
215	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695552	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
216	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695553	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
217	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695554	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
218	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695555	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
219	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695556	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
220	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695557	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
221	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695558	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
222	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695559	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
223	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695560	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
224	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695561	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
225	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695562	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
226	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695563	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
227	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695564	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
228	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695565	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
229	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695566	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
230	2027-01-04 16:37:20.53807+00	133609376681295872	\N	user_created	133609723948695567	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
231	2027-01-04 16:37:20.611087+00	133609723948695552	backend	member_added	133609723948695552	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
232	2027-01-04 16:37:20.65923+00	133609723948695553	backend	member_added	133609723948695553	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
233	2027-01-04 16:37:20.711984+00	133609723948695554	backend	member_added	133609723948695554	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
234	2027-01-04 16:37:20.784267+00	133609723948695555	backend	member_added	133609723948695555	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
235	2027-01-04 16:37:20.833419+00	133609723948695556	backend	member_added	133609723948695556	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
236	2027-01-04 16:37:20.885012+00	133609723948695557	backend	member_added	133609723948695557	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
237	2027-01-04 16:37:20.936031+00	133609723948695558	backend	member_added	133609723948695558	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
238	2027-01-04 16:37:20.978351+00	133609723948695559	backend	member_added	133609723948695559	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
239	2027-01-04 16:37:21.030172+00	133609723948695560	backend	member_added	133609723948695560	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
240	2027-01-04 16:37:21.07493+00	133609723948695561	backend	member_added	133609723948695561	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
241	2027-01-04 16:37:21.123444+00	133609723948695562	backend	member_added	133609723948695562	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
242	2027-01-04 16:37:21.166127+00	133609723948695563	backend	member_added	133609723948695563	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
243	2027-01-04 16:37:21.199929+00	133609723948695564	backend	member_added	133609723948695564	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
244	2027-01-04 16:37:21.212542+00	133609723948695565	backend	member_added	133609723948695565	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
245	2027-01-04 16:37:21.233716+00	133609723948695566	backend	member_added	133609723948695566	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
246	2027-01-04 16:37:21.284341+00	133609723948695567	backend	member_added	133609723948695567	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{133609723537653760}	[{"after": "member", "field": "role"}]	0	\N
247	2027-01-04 16:37:23.063639+00	\N	manage	user_created	133609734539313152	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
248	2027-01-04 16:37:23.063639+00	\N	manage	user_created	133609734539313153	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
249	2027-01-04 16:37:23.063639+00	\N	manage	user_changed	133609734539313152	127.0.0.1	data	POST /admin/users	\N	{}	[{"field": "data"}]	0	\N
250	2027-01-04 16:37:23.063639+00	\N	manage	user_changed	133609734539313153	127.0.0.1	data	POST /admin/users	\N	{}	[{"field": "data"}]	0	\N
251	2027-01-04 16:37:23.098302+00	\N	manage	room_created	133609734686113792	127.0.0.1	\N	POST /admin/rooms	\N	{133609734686113792}	[{"after": "Order 4711", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "true", "field": "managed"}, {"after": "133609734539313152, 133609734539313153", "field": "member_ids"}]	0	\N
252	2027-01-04 16:37:26.067698+00	133609747139002368	\N	user_registered	133609747139002368	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
253	2027-01-04 16:37:26.125131+00	133609747139002368	\N	signed_in	133609747139002368	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
254	2027-01-04 16:37:26.159509+00	133609747139002368	\N	room_created	133609747524878336	127.0.0.1	\N	POST /rooms	\N	{133609747524878336}	[{"after": "Notes", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609747139002368", "field": "owner_id"}, {"after": "133609747139002368", "field": "member_ids"}]	0	\N
255	2027-01-04 16:37:26.533191+00	133609376681295872	\N	room_created	133609749093548032	127.0.0.1	\N	POST /rooms	\N	{133609749093548032}	[{"after": "Planning", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609376681295872", "field": "owner_id"}, {"after": "133609376681295872, 133609378761670656, 133609379516645376, 133609382385549312", "field": "member_ids"}]	0	\N
256	2027-01-04 16:37:26.557801+00	133609376681295872	\N	room_changed	133609749093548032	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{133609749093548032}	[{"field": "topic"}]	0	\N
257	2027-01-04 16:37:26.596446+00	133609376681295872	\N	member_added	133609419735826432	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609749093548032}	[{"after": "member", "field": "role"}]	0	\N
258	2027-01-04 16:37:27.662243+00	133609376681295872	\N	settings_changed		127.0.0.1	link_previews: true	PATCH /admin/settings	\N	{}	[{"after": "true", "field": "link_previews", "before": "false"}]	0	\N
259	2027-01-04 16:37:31.542553+00	133609378761670656	\N	member_removed	133609378761670656	127.0.0.1	\N	POST /rooms/:room_id/leave	\N	{133609749093548032}	[{"field": "role", "before": "member"}]	0	\N
260	2027-01-04 16:37:31.562118+00	133609376681295872	\N	room_changed	133609749093548032	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{133609749093548032}	[{"after": "Spring planning", "field": "name", "before": "Planning"}]	0	\N
261	2027-01-04 16:37:34.439465+00	133609782253715456	\N	user_registered	133609782253715456	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
262	2027-01-04 16:37:34.454489+00	133609782253715456	\N	signed_in	133609782253715456	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
263	2027-01-04 16:37:34.74659+00	133609783541366784	\N	user_registered	133609783541366784	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
264	2027-01-04 16:37:34.767456+00	133609783541366784	\N	signed_in	133609783541366784	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
265	2027-01-04 16:37:34.980091+00	133609784522833920	\N	user_registered	133609784522833920	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
266	2027-01-04 16:37:34.994655+00	133609784522833920	\N	signed_in	133609784522833920	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
267	2027-01-04 16:37:35.129393+00	133609785147785216	\N	user_registered	133609785147785216	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
268	2027-01-04 16:37:35.162749+00	133609785147785216	\N	signed_in	133609785147785216	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
269	2027-01-04 16:37:35.184066+00	133609782253715456	\N	room_created	133609785378471936	127.0.0.1	\N	POST /rooms	\N	{133609785378471936}	[{"after": "Night shift", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "133609782253715456", "field": "owner_id"}, {"after": "133609782253715456, 133609783541366784, 133609784522833920, 133609785147785216", "field": "member_ids"}]	0	\N
270	2027-01-04 16:37:35.200173+00	133609376681295872	\N	user_changed	133609784522833920	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "jiro@example.com", "field": "email"}]	0	\N
271	2027-01-04 16:37:35.489308+00	133609376681295872	\N	group_created	133609786657734656	127.0.0.1	on-call	POST /admin/groups	\N	{}	[{"after": "On call", "field": "name"}]	0	\N
272	2027-01-04 16:37:35.489308+00	133609376681295872	\N	group_changed	133609786657734656	127.0.0.1	on-call	POST /admin/groups	\N	{133609785378471936}	[{"after": "133609785378471936", "field": "linked_room_ids"}]	0	\N
273	2027-01-04 16:37:35.706531+00	133609787567898624	\N	user_registered	133609787567898624	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
274	2027-01-04 16:37:35.709683+00	133609787567898624	\N	signed_in	133609787567898624	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
275	2027-01-04 16:37:35.718443+00	133609376681295872	\N	group_member_added	133609787567898624	127.0.0.1	on-call	PUT /admin/groups/:group_id/members/:user_id	\N	{133609785378471936}	\N	0	\N
276	2027-01-04 16:37:35.735998+00	133609782253715456	\N	listener_added	133609785378471936	127.0.0.1	http://receiver.invalid/streams	POST /rooms/:room_id/outgoing-webhooks	\N	{133609785378471936}	\N	0	\N
277	2027-01-04 16:37:36.94645+00	133609376681295872	\N	settings_changed		127.0.0.1	name: 森の Team, registration: open, invites: members, emoji: members, edit_window_s: 86400, max_file_size: 50000000, retention_days: 36500, room_retention: owners, email_domains: [example.com], file_quota_per_person: 900000000	PATCH /admin/settings	\N	{}	[{"after": "森の Team", "field": "name", "before": "Kodama"}, {"after": "86400", "field": "edit_window_s", "before": "0"}, {"after": "50000000", "field": "max_file_size", "before": "104857600"}, {"after": "36500", "field": "retention_days", "before": "0"}, {"after": "owners", "field": "room_retention", "before": "admins"}, {"after": "example.com", "field": "email_domains"}, {"after": "900000000", "field": "file_quota_per_person", "before": "0"}]	0	\N
278	2027-01-04 16:37:36.978229+00	133609376681295872	\N	settings_changed		127.0.0.1	\N	PUT /admin/default-channels	\N	{}	[{"after": "133609440195641344", "field": "default_channels"}]	0	\N
279	2027-01-04 16:37:37.015517+00	133609376681295872	\N	settings_changed		127.0.0.1	\N	PATCH /admin/settings	\N	{}	[{"after": "36500", "field": "audit_retention_days", "before": "0"}]	0	\N
280	2027-01-04 16:37:37.034243+00	133609376681295872	\N	settings_changed		127.0.0.1	offline_storage: false	PATCH /admin/settings	\N	{}	[{"after": "false", "field": "offline_storage", "before": "true"}]	0	\N
281	2027-01-04 16:37:37.09865+00	133609376681295872	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"after": "kodama", "field": "openid.partner.client-id"}, {"field": "openid.partner.client-secret"}, {"after": "https://partner.invalid", "field": "openid.partner.issuer"}, {"after": "admins", "field": "permissions.export-rooms", "before": "everyone"}, {"after": "12", "field": "sign-in.min-password-length", "before": "8"}]	0	\N
282	2027-01-04 16:37:43.679431+00	\N	kodama	api_key_revoked	former		\N	kodama apikey revoke	\N	{}	\N	0	\N
283	2027-01-04 16:37:43.861183+00	133609382385549312	\N	room_deleted	133609390841266176	127.0.0.1	old news	DELETE /rooms/:room_id	\N	{}	\N	0	\N
284	2027-01-04 16:37:43.919007+00	133609376681295872	\N	settings_changed		127.0.0.1	meeting_url_template: https://chat.example.com/meet/{id}	PATCH /admin/settings	\N	{}	[{"after": "https://chat.example.com/meet/{id}", "field": "meeting_url_template"}]	0	\N
285	2027-01-04 16:37:44.167326+00	133609782253715456	\N	member_added	133609419735826432	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{133609785378471936}	[{"after": "member", "field": "role"}]	0	\N
286	2027-01-04 16:37:47.026717+00	133609376681295872	\N	group_member_removed	133609787567898624	127.0.0.1	on-call	DELETE /admin/groups/:group_id/members/:user_id	\N	{133609785378471936}	\N	0	\N
287	2027-01-04 16:37:47.047707+00	133609376681295872	\N	group_member_added	133609639689322496	127.0.0.1	on-call	PUT /admin/groups/:group_id/members/:user_id	\N	{133609785378471936}	\N	0	\N
\.

COPY audit_log_queue (id, number, queued_at) FROM STDIN;
1	1	2027-01-04 16:35:46.01526+00
2	2	2027-01-04 16:35:55.216801+00
3	3	2027-01-04 16:35:57.748158+00
4	4	2027-01-04 16:35:57.875111+00
5	5	2027-01-04 16:35:58.239864+00
6	6	2027-01-04 16:35:58.258252+00
7	7	2027-01-04 16:35:58.420366+00
8	8	2027-01-04 16:35:58.442343+00
9	9	2027-01-04 16:35:58.76043+00
10	10	2027-01-04 16:35:58.776937+00
11	11	2027-01-04 16:35:59.104321+00
12	12	2027-01-04 16:35:59.121539+00
13	13	2027-01-04 16:35:59.608477+00
14	14	2027-01-04 16:35:59.912073+00
15	15	2027-01-04 16:36:00.162905+00
16	16	2027-01-04 16:36:00.19695+00
17	17	2027-01-04 16:36:00.838191+00
18	18	2027-01-04 16:36:00.967854+00
19	19	2027-01-04 16:36:01.03185+00
20	20	2027-01-04 16:36:01.119799+00
21	21	2027-01-04 16:36:01.169603+00
22	22	2027-01-04 16:36:01.284376+00
23	23	2027-01-04 16:36:01.339455+00
24	24	2027-01-04 16:36:02.308071+00
25	25	2027-01-04 16:36:02.391971+00
26	26	2027-01-04 16:36:02.457541+00
27	27	2027-01-04 16:36:02.497482+00
28	28	2027-01-04 16:36:02.533232+00
29	29	2027-01-04 16:36:02.889705+00
30	30	2027-01-04 16:36:04.04255+00
31	31	2027-01-04 16:36:06.266035+00
32	32	2027-01-04 16:36:06.293561+00
33	33	2027-01-04 16:36:06.340679+00
34	34	2027-01-04 16:36:06.707566+00
35	35	2027-01-04 16:36:06.766909+00
36	36	2027-01-04 16:36:06.795873+00
37	37	2027-01-04 16:36:06.868018+00
38	38	2027-01-04 16:36:06.897266+00
39	39	2027-01-04 16:36:06.934773+00
40	40	2027-01-04 16:36:07.274324+00
41	41	2027-01-04 16:36:07.318122+00
42	42	2027-01-04 16:36:07.45836+00
43	43	2027-01-04 16:36:07.680532+00
44	44	2027-01-04 16:36:08.025469+00
45	45	2027-01-04 16:36:08.491496+00
46	46	2027-01-04 16:36:08.578942+00
47	47	2027-01-04 16:36:08.725524+00
48	48	2027-01-04 16:36:08.99293+00
49	49	2027-01-04 16:36:09.146966+00
50	50	2027-01-04 16:36:09.23273+00
51	51	2027-01-04 16:36:09.303281+00
52	52	2027-01-04 16:36:09.394922+00
53	53	2027-01-04 16:36:09.466524+00
54	54	2027-01-04 16:36:10.0934+00
55	55	2027-01-04 16:36:10.200568+00
56	56	2027-01-04 16:36:10.248557+00
57	57	2027-01-04 16:36:10.327304+00
58	58	2027-01-04 16:36:11.841544+00
59	59	2027-01-04 16:36:12.559591+00
60	60	2027-01-04 16:36:12.615739+00
61	61	2027-01-04 16:36:12.742423+00
62	62	2027-01-04 16:36:12.888465+00
63	63	2027-01-04 16:36:13.008811+00
64	64	2027-01-04 16:36:14.800053+00
65	65	2027-01-04 16:36:15.449717+00
66	66	2027-01-04 16:36:15.714235+00
67	67	2027-01-04 16:36:15.978337+00
68	68	2027-01-04 16:36:16.359285+00
69	69	2027-01-04 16:36:16.498496+00
70	70	2027-01-04 16:36:17.367117+00
71	71	2027-01-04 16:36:17.41868+00
72	72	2027-01-04 16:36:17.504516+00
73	73	2027-01-04 16:36:18.089085+00
74	74	2027-01-04 16:36:18.145465+00
75	75	2027-01-04 16:36:18.189958+00
76	76	2027-01-04 16:36:18.522848+00
77	77	2027-01-04 16:36:18.597678+00
78	78	2027-01-04 16:36:18.912007+00
79	79	2027-01-04 16:36:19.008946+00
80	80	2027-01-04 16:36:19.103177+00
81	81	2027-01-04 16:36:19.219246+00
82	82	2027-01-04 16:36:19.308185+00
83	83	2027-01-04 16:36:19.365387+00
84	84	2027-01-04 16:36:19.466877+00
85	85	2027-01-04 16:36:19.54718+00
86	86	2027-01-04 16:36:19.666619+00
87	86	2027-01-04 16:36:19.73586+00
88	87	2027-01-04 16:36:20.35546+00
89	88	2027-01-04 16:36:20.374583+00
90	89	2027-01-04 16:36:21.293583+00
91	90	2027-01-04 16:36:22.750364+00
92	91	2027-01-04 16:36:23.356195+00
93	92	2027-01-04 16:36:23.416471+00
94	93	2027-01-04 16:36:23.476378+00
95	94	2027-01-04 16:36:24.071063+00
96	95	2027-01-04 16:36:24.071063+00
97	96	2027-01-04 16:36:24.126643+00
98	97	2027-01-04 16:36:24.155767+00
99	98	2027-01-04 16:36:24.212068+00
100	99	2027-01-04 16:36:24.253975+00
101	100	2027-01-04 16:36:24.613545+00
102	101	2027-01-04 16:36:24.628623+00
103	102	2027-01-04 16:36:24.650802+00
104	103	2027-01-04 16:36:24.680897+00
105	104	2027-01-04 16:36:25.046527+00
106	105	2027-01-04 16:36:25.242132+00
107	106	2027-01-04 16:36:26.385082+00
108	107	2027-01-04 16:36:26.444589+00
109	108	2027-01-04 16:36:26.721724+00
110	109	2027-01-04 16:36:26.752759+00
111	110	2027-01-04 16:36:26.810011+00
112	111	2027-01-04 16:36:27.281939+00
113	112	2027-01-04 16:36:27.293039+00
114	113	2027-01-04 16:36:27.32453+00
115	114	2027-01-04 16:36:27.385161+00
116	115	2027-01-04 16:36:27.4396+00
117	116	2027-01-04 16:36:27.4396+00
118	117	2027-01-04 16:36:33.917226+00
119	118	2027-01-04 16:36:41.344484+00
120	119	2027-01-04 16:36:48.709648+00
121	120	2027-01-04 16:36:51.096737+00
122	121	2027-01-04 16:36:51.30116+00
123	122	2027-01-04 16:36:51.68992+00
124	123	2027-01-04 16:36:51.744076+00
125	124	2027-01-04 16:36:51.779188+00
126	125	2027-01-04 16:36:51.898331+00
127	126	2027-01-04 16:36:52.006374+00
128	127	2027-01-04 16:36:52.257603+00
129	128	2027-01-04 16:36:52.310632+00
130	129	2027-01-04 16:36:52.436022+00
131	130	2027-01-04 16:36:52.436022+00
132	131	2027-01-04 16:36:52.630869+00
133	132	2027-01-04 16:36:52.709581+00
134	133	2027-01-04 16:36:52.749806+00
135	134	2027-01-04 16:36:52.982975+00
136	135	2027-01-04 16:36:53.124752+00
137	136	2027-01-04 16:36:53.229226+00
138	137	2027-01-04 16:36:53.363858+00
139	138	2027-01-04 16:36:53.421952+00
140	139	2027-01-04 16:36:53.539437+00
141	140	2027-01-04 16:36:53.631982+00
142	141	2027-01-04 16:36:53.71087+00
143	142	2027-01-04 16:36:53.783259+00
144	143	2027-01-04 16:36:54.43929+00
145	144	2027-01-04 16:36:54.45232+00
146	145	2027-01-04 16:36:54.472288+00
147	146	2027-01-04 16:36:54.472288+00
148	147	2027-01-04 16:36:54.526994+00
149	148	2027-01-04 16:36:54.562186+00
150	149	2027-01-04 16:36:54.672177+00
151	150	2027-01-04 16:36:54.672177+00
152	151	2027-01-04 16:36:54.769232+00
153	152	2027-01-04 16:36:55.06896+00
154	153	2027-01-04 16:36:55.06896+00
155	154	2027-01-04 16:36:55.149218+00
156	155	2027-01-04 16:36:55.229132+00
157	156	2027-01-04 16:36:55.420134+00
158	157	2027-01-04 16:36:55.575319+00
159	158	2027-01-04 16:36:55.575319+00
160	159	2027-01-04 16:36:55.683991+00
161	160	2027-01-04 16:36:56.663912+00
162	161	2027-01-04 16:36:56.663912+00
163	162	2027-01-04 16:36:56.663912+00
164	163	2027-01-04 16:36:56.788228+00
165	164	2027-01-04 16:36:56.855154+00
166	165	2027-01-04 16:36:57.054122+00
167	166	2027-01-04 16:36:57.123919+00
168	167	2027-01-04 16:36:57.9617+00
169	168	2027-01-04 16:36:58.279835+00
170	169	2027-01-04 16:36:58.307975+00
171	170	2027-01-04 16:36:59.333734+00
172	171	2027-01-04 16:36:59.405966+00
173	172	2027-01-04 16:36:59.588349+00
174	173	2027-01-04 16:36:59.671871+00
175	174	2027-01-04 16:36:59.730872+00
176	175	2027-01-04 16:36:59.777359+00
177	176	2027-01-04 16:36:59.821912+00
178	177	2027-01-04 16:37:00.450413+00
179	178	2027-01-04 16:37:00.502036+00
180	179	2027-01-04 16:37:00.563739+00
181	180	2027-01-04 16:37:00.616173+00
182	181	2027-01-04 16:37:01.022011+00
183	182	2027-01-04 16:37:01.432753+00
184	183	2027-01-04 16:37:01.47662+00
185	184	2027-01-04 16:37:02.144774+00
186	185	2027-01-04 16:37:02.294253+00
187	186	2027-01-04 16:37:02.598327+00
188	187	2027-01-04 16:37:02.820182+00
189	188	2027-01-04 16:37:02.921398+00
190	189	2027-01-04 16:37:03.005211+00
191	190	2027-01-04 16:37:03.081623+00
192	191	2027-01-04 16:37:04.440075+00
193	192	2027-01-04 16:37:04.492779+00
194	193	2027-01-04 16:37:04.578153+00
195	194	2027-01-04 16:37:04.612693+00
196	195	2027-01-04 16:37:04.762347+00
197	196	2027-01-04 16:37:07.719645+00
198	197	2027-01-04 16:37:07.784182+00
199	198	2027-01-04 16:37:08.728885+00
200	199	2027-01-04 16:37:11.175067+00
201	200	2027-01-04 16:37:11.392037+00
202	201	2027-01-04 16:37:11.454405+00
203	202	2027-01-04 16:37:11.997315+00
204	203	2027-01-04 16:37:12.054119+00
205	204	2027-01-04 16:37:12.252763+00
206	205	2027-01-04 16:37:12.363014+00
207	206	2027-01-04 16:37:12.408628+00
208	207	2027-01-04 16:37:19.832003+00
209	208	2027-01-04 16:37:19.853922+00
210	209	2027-01-04 16:37:19.875189+00
211	210	2027-01-04 16:37:20.206213+00
212	211	2027-01-04 16:37:20.227337+00
213	212	2027-01-04 16:37:20.40792+00
214	213	2027-01-04 16:37:20.423861+00
215	214	2027-01-04 16:37:20.440418+00
216	215	2027-01-04 16:37:20.539728+00
217	216	2027-01-04 16:37:20.539728+00
218	217	2027-01-04 16:37:20.539728+00
219	218	2027-01-04 16:37:20.539728+00
220	219	2027-01-04 16:37:20.539728+00
221	220	2027-01-04 16:37:20.539728+00
222	221	2027-01-04 16:37:20.539728+00
223	222	2027-01-04 16:37:20.539728+00
224	223	2027-01-04 16:37:20.539728+00
225	224	2027-01-04 16:37:20.539728+00
226	225	2027-01-04 16:37:20.539728+00
227	226	2027-01-04 16:37:20.539728+00
228	227	2027-01-04 16:37:20.539728+00
229	228	2027-01-04 16:37:20.539728+00
230	229	2027-01-04 16:37:20.539728+00
231	230	2027-01-04 16:37:20.539728+00
232	231	2027-01-04 16:37:20.611133+00
233	232	2027-01-04 16:37:20.659305+00
234	233	2027-01-04 16:37:20.712817+00
235	234	2027-01-04 16:37:20.784383+00
236	235	2027-01-04 16:37:20.833743+00
237	236	2027-01-04 16:37:20.885277+00
238	237	2027-01-04 16:37:20.936187+00
239	238	2027-01-04 16:37:20.978821+00
240	239	2027-01-04 16:37:21.030279+00
241	240	2027-01-04 16:37:21.074992+00
242	241	2027-01-04 16:37:21.123482+00
243	242	2027-01-04 16:37:21.16627+00
244	243	2027-01-04 16:37:21.199969+00
245	244	2027-01-04 16:37:21.212586+00
246	245	2027-01-04 16:37:21.233812+00
247	246	2027-01-04 16:37:21.284401+00
248	247	2027-01-04 16:37:23.065631+00
249	248	2027-01-04 16:37:23.065631+00
250	249	2027-01-04 16:37:23.083636+00
251	250	2027-01-04 16:37:23.083636+00
252	251	2027-01-04 16:37:23.101029+00
253	252	2027-01-04 16:37:26.068163+00
254	253	2027-01-04 16:37:26.130122+00
255	254	2027-01-04 16:37:26.160779+00
256	255	2027-01-04 16:37:26.533465+00
257	256	2027-01-04 16:37:26.557801+00
258	257	2027-01-04 16:37:26.596759+00
259	258	2027-01-04 16:37:27.671511+00
260	259	2027-01-04 16:37:31.54301+00
261	260	2027-01-04 16:37:31.562118+00
262	261	2027-01-04 16:37:34.439608+00
263	262	2027-01-04 16:37:34.455647+00
264	263	2027-01-04 16:37:34.746681+00
265	264	2027-01-04 16:37:34.767915+00
266	265	2027-01-04 16:37:34.981136+00
267	266	2027-01-04 16:37:34.994784+00
268	267	2027-01-04 16:37:35.129536+00
269	268	2027-01-04 16:37:35.162947+00
270	269	2027-01-04 16:37:35.184211+00
271	270	2027-01-04 16:37:35.200263+00
272	271	2027-01-04 16:37:35.491567+00
273	272	2027-01-04 16:37:35.491567+00
274	273	2027-01-04 16:37:35.706671+00
275	274	2027-01-04 16:37:35.709765+00
276	275	2027-01-04 16:37:35.718542+00
277	276	2027-01-04 16:37:35.736196+00
278	277	2027-01-04 16:37:36.947224+00
279	278	2027-01-04 16:37:36.978751+00
280	279	2027-01-04 16:37:37.01649+00
281	280	2027-01-04 16:37:37.035728+00
282	281	2027-01-04 16:37:37.098926+00
283	282	2027-01-04 16:37:43.68685+00
284	283	2027-01-04 16:37:43.862736+00
285	284	2027-01-04 16:37:43.919557+00
286	285	2027-01-04 16:37:44.167396+00
287	286	2027-01-04 16:37:47.026779+00
288	287	2027-01-04 16:37:47.047811+00
\.

COPY block_image_key (only_row, secret, needs_upgrade, upgraded_room_id) FROM STDIN;
t	XsyfublYpPzdmNsivdLRqjSFBaNQEg4tkF1VlnzqVE0	f	0
\.

COPY bot_events (event_id, subscription_id, after_seq, kind, seq, user_id, detail, happened_at, attempts, retry_reason, due_at) FROM STDIN;
9	1	0	user_changed	\N	133609670177718272	joined	2027-01-04 16:37:07.731359+00	6	http_error	1970-01-01 00:00:00+00
10	4	3	joined	\N	133609670177718272	133609379516645376	2027-01-04 16:37:07.807915+00	6	http_error	1970-01-01 00:00:00+00
11	6	3	joined	\N	133609670177718272	133609379516645376	2027-01-04 16:37:07.807942+00	0		-infinity
12	4	4	reaction_added	4	133609379516645376	:blossom:	2027-01-04 16:37:08.059939+00	0		-infinity
13	6	4	reaction_added	4	133609379516645376	:blossom:	2027-01-04 16:37:08.05996+00	0		-infinity
14	1	0	user_changed	\N	133609674405576704	joined	2027-01-04 16:37:08.74239+00	0		-infinity
16	1	0	user_changed	\N	133609684622901248	joined	2027-01-04 16:37:11.17635+00	0		-infinity
19	13	0	renamed	\N	133609382385549312	channel_archive 133609688120950784	2027-01-04 16:37:12.060604+00	6	http_error	1970-01-01 00:00:00+00
20	1	0	user_changed	\N	133609382385549312	\N	2027-01-04 16:37:12.191553+00	0		-infinity
21	1	0	user_changed	\N	133609382385549312	\N	2027-01-04 16:37:12.206939+00	0		-infinity
22	1	0	user_changed	\N	133609689224052736	joined	2027-01-04 16:37:12.262488+00	0		-infinity
23	1	0	user_changed	\N	133609689224052736	\N	2027-01-04 16:37:12.298749+00	0		-infinity
24	1	0	user_changed	\N	133609689224052736	\N	2027-01-04 16:37:12.37515+00	0		-infinity
25	1	0	user_changed	\N	133609722551992320	joined	2027-01-04 16:37:20.2104+00	0		-infinity
26	1	0	user_changed	\N	133609723399241728	joined	2027-01-04 16:37:20.40941+00	0		-infinity
28	1	0	user_changed	\N	133609723948695552	joined	2027-01-04 16:37:20.554756+00	0		-infinity
29	1	0	user_changed	\N	133609723948695553	joined	2027-01-04 16:37:20.554775+00	0		-infinity
30	1	0	user_changed	\N	133609723948695562	joined	2027-01-04 16:37:20.55478+00	0		-infinity
31	1	0	user_changed	\N	133609723948695563	joined	2027-01-04 16:37:20.554784+00	0		-infinity
32	1	0	user_changed	\N	133609723948695564	joined	2027-01-04 16:37:20.554788+00	0		-infinity
33	1	0	user_changed	\N	133609723948695565	joined	2027-01-04 16:37:20.554799+00	0		-infinity
34	1	0	user_changed	\N	133609723948695566	joined	2027-01-04 16:37:20.554806+00	0		-infinity
35	1	0	user_changed	\N	133609723948695567	joined	2027-01-04 16:37:20.554812+00	0		-infinity
36	1	0	user_changed	\N	133609723948695554	joined	2027-01-04 16:37:20.554818+00	0		-infinity
37	1	0	user_changed	\N	133609723948695555	joined	2027-01-04 16:37:20.554824+00	0		-infinity
38	1	0	user_changed	\N	133609723948695556	joined	2027-01-04 16:37:20.554831+00	0		-infinity
39	1	0	user_changed	\N	133609723948695557	joined	2027-01-04 16:37:20.554837+00	0		-infinity
40	1	0	user_changed	\N	133609723948695558	joined	2027-01-04 16:37:20.554842+00	0		-infinity
41	1	0	user_changed	\N	133609723948695559	joined	2027-01-04 16:37:20.554848+00	0		-infinity
42	1	0	user_changed	\N	133609723948695560	joined	2027-01-04 16:37:20.554854+00	0		-infinity
43	1	0	user_changed	\N	133609723948695561	joined	2027-01-04 16:37:20.554859+00	0		-infinity
44	1	0	user_changed	\N	133609734539313152	joined	2027-01-04 16:37:23.067575+00	0		-infinity
45	1	0	user_changed	\N	133609734539313153	joined	2027-01-04 16:37:23.067598+00	0		-infinity
46	1	0	user_changed	\N	133609734539313152	\N	2027-01-04 16:37:23.072656+00	0		-infinity
47	1	0	user_changed	\N	133609734539313153	\N	2027-01-04 16:37:23.072973+00	0		-infinity
48	1	0	user_changed	\N	133609734539313152	\N	2027-01-04 16:37:23.084849+00	0		-infinity
49	1	0	user_changed	\N	133609734539313153	\N	2027-01-04 16:37:23.086266+00	0		-infinity
50	1	0	user_changed	\N	133609747139002368	joined	2027-01-04 16:37:26.079864+00	0		-infinity
51	1	0	user_changed	\N	133609782253715456	joined	2027-01-04 16:37:34.440989+00	0		-infinity
52	1	0	user_changed	\N	133609783541366784	joined	2027-01-04 16:37:34.748641+00	0		-infinity
53	1	0	user_changed	\N	133609784522833920	joined	2027-01-04 16:37:34.982956+00	0		-infinity
54	1	0	user_changed	\N	133609785147785216	joined	2027-01-04 16:37:35.131508+00	0		-infinity
55	1	0	user_changed	\N	133609784522833920	\N	2027-01-04 16:37:35.206792+00	0		-infinity
56	1	0	user_changed	\N	133609787567898624	joined	2027-01-04 16:37:35.707582+00	0		-infinity
\.

COPY bot_socket_tickets (hash, token_id, expires_at) FROM STDIN;
pveQOsFW_FEr4W2Pn0NlbVlaWRBYzZa4U6nBmIcD70w	133609670177718273	2027-01-04 16:38:07.855206+00
\.

COPY bot_subscriptions (subscription_id, user_id, room_id, queued_seq, due_at, user_events) FROM STDIN;
1	133609650728730624	\N	0	2027-01-04 16:38:11.59446+00	t
3	133609650728730624	133609656424595456	0	2027-01-04 16:37:04.898617+00	t
4	133609650728730624	133609656646893568	3	2027-01-04 16:38:11.446256+00	t
5	133609670177718272	\N	0	-infinity	f
6	133609670177718272	133609656646893568	3	-infinity	t
9	133609674405576704	\N	0	2027-01-04 16:37:20.545493+00	f
10	133609674405576704	133609674841784320	1	2027-01-04 16:37:09.028782+00	t
13	133609684622901248	\N	0	2027-01-04 16:38:15.745859+00	f
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
133609419740020736	YYsUBm5zIdH05ir3topRK-GgakXbD5wC06CNrniq40E	133609419735826432	2027-01-04 16:36:08.490828+00
133609421757480960	xyXzUMULPsuMQ76r40RceEtD8_lcAq0dKe4we3YLPKE	133609419735826432	\N
133609650728730625	GwZN6UDfW_WH5wK4kjLBcTDJwA8TRDTr_okoadIzYRI	133609650728730624	\N
133609670177718273	6HmnDhoB4aohDceW5mG-Ak03Rgl6R3z3BVS5m6ib_60	133609670177718272	\N
133609674405576705	69xy-KyQQDnnoYtc-hU_JOLk3F8D8jWcf9-oAduKKRY	133609674405576704	\N
133609684622901249	dxHHmqjD62R53GltzIhhVLNqUtbh0QjpcPkCIXKbZkI	133609684622901248	\N
\.

COPY bot_views (view_id, bot_id, user_id, root_id, previous_id, position, tab_id, room_id, trigger_id, external_id, version, source, content, submitting_until, expires_at) FROM STDIN;
133609676603392000	133609674405576704	133609379516645376	133609676603392000	\N	1	first	133609674841784320	133609675881971712	first	1	{"type":"modal","callback_id":"","external_id":"first","private_metadata":"ticket-17","clear_on_close":false,"notify_on_close":false,"title":{"type":"plain_text","text":"first","emoji":true},"submit":{"type":"plain_text","text":"Send","emoji":true},"close":null,"blocks":[{"type":"actions","elements":[{"text":{"text":"More","type":"plain_text"},"action_id":"more","type":"button"}],"block_id":"e7831c771e35"}]}	{"blocks":[{"type":"actions","elements":[{"type":"button","id":"a8154099cc61","dispatch":true,"label":"More"}]}],"title":"first","submit":"Send"}	-infinity	2027-01-11 16:37:09.269818+00
133609677547110400	133609674405576704	133609379516645376	133609676603392000	133609676603392000	2	first	133609674841784320	133609677060571136	second	2	{"type":"modal","callback_id":"","external_id":"second","private_metadata":"ticket-17","clear_on_close":false,"notify_on_close":false,"title":{"type":"plain_text","text":"second","emoji":true},"submit":{"type":"plain_text","text":"Send","emoji":true},"close":null,"blocks":[{"label":{"text":"Floor","type":"plain_text"},"element":{"type":"plain_text_input","action_id":"66eae251fa5d"},"type":"input","block_id":"6d5012934222"}]}	{"blocks":[{"type":"input","element":{"type":"text_input","id":"1c0a45f5b540"},"label":"Floor"}],"title":"second","submit":"Send"}	-infinity	2027-01-11 16:37:09.480826+00
133609683926646784	133609674405576704	133609379516645376	133609683926646784	\N	3	\N	\N	\N	\N	1	{"type":"home","callback_id":"","external_id":"","private_metadata":"","clear_on_close":false,"notify_on_close":false,"title":null,"submit":null,"close":null,"blocks":[{"slack_file":{"id":"F10JKOF5BZ18G"},"alt_text":"Logo","type":"image","block_id":"c1c2be9357b1"},{"image_url":"http://receiver.invalid/image","alt_text":"Chart","type":"image","block_id":"c7d308b96381"}]}	{"blocks":[{"type":"image","element":{"type":"image","alt":"Logo","url":"/api/v1/block-images/0mRWdrds4eW5p8j2KuqQaf5OMTMzNjA5Njc0NDA1NTc2NzA0LzEzMzYwOTY3ODkzMTIzMDcyMCN2IzEzMzYwOTM3OTUxNjY0NTM3Ng","file_id":"133609678931230720"}},{"type":"image","element":{"type":"image","alt":"Chart","url":"/api/v1/block-images/BcnUgNbv4Qn3spNwkcWGq-mCaHR0cDovLzEyNy4wLjAuMTozODQyMy9pbWFnZSN2IzEzMzYwOTM3OTUxNjY0NTM3Ng"}}]}	-infinity	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants, features) FROM STDIN;
133609419735826432	http://receiver.invalid/bot	whsec_SPExAUlc2ju/meEhxFon11C/cEB2mWBC	{read,write}	[["deploy", "version", "Deploys"]]	2027-01-04 16:36:08.008723+00	2027-01-04 16:36:08.628247+00	kodama	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
133609650728730624	http://receiver.invalid/slack	whsec_zTaA9vfqvY2eCw7/f6CGY4PwkxMN2MjC	{read,write}	[["ship", "", ""]]	2027-01-04 16:37:03.081277+00	2027-01-04 16:37:03.168746+00	slack	{users,rooms}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
133609670177718272	\N	\N	{read,write}	[]	2027-01-04 16:37:07.718059+00	2027-01-04 16:37:07.83575+00	slack	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
133609674405576704	http://receiver.invalid/slack-app	whsec_1iRjJRh5KFB4nXb8TWQbVoJmNmKI7vp2	{read,write}	[]	2027-01-04 16:37:08.726633+00	2027-01-04 16:37:09.170052+00	slack	{list_channels}	{"events": ["channel_created"], "home_tab": true, "shortcuts": [{"name": "File a ticket", "type": "message", "callback_id": "file", "description": "From this message"}], "request_urls": [], "global_commands": true, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
133609684622901248	http://receiver.invalid/slack-rooms	whsec_BFW2/qrdDNRDSp+MExyXSdwb9lGq0Txt	{write}	[]	2027-01-04 16:37:11.162503+00	2027-01-04 16:37:11.493773+00	slack	{list_channels}	{"events": ["channel_archive"], "home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": true, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
\.

COPY call_participants (call_id, user_id, device_id, session_id, position, member_since, seen_at) FROM STDIN;
133609822313512960	133609782253715456	phone-12	kodama-1-ae2d1e87:4	0	2027-01-04 16:37:35.184066+00	2027-01-04 16:37:43.984275+00
133609822313512960	133609783541366784	phone-13	kodama-1-ae2d1e87:5	1	2027-01-04 16:37:35.184066+00	2027-01-04 16:37:44.052052+00
\.

COPY calls (call_id, room_id, version, starter_id, user_ids, ringing_ids, meeting_url, client_id, started_at, active_at, ended_at, posted_at, declined_ids) FROM STDIN;
133609764314677248	133609749093548032	1	133609379516645376	{133609379516645376}	{133609378761670656,133609382385549312,133609419735826432}	\N	5499eac3-60c0-4d15-af64-e07a6dcec4d6	2027-01-04 16:37:30.155172+00	\N	2027-01-04 16:37:30.247968+00	2027-01-04 16:37:30.321527+00	{}
133609765052874752	133609749093548032	3	133609379516645376	{133609379516645376,133609382385549312}	{133609378761670656,133609419735826432}	\N	10f39de4-a311-4198-80fd-07ecf62492fb	2027-01-04 16:37:30.335846+00	2027-01-04 16:37:30.368428+00	2027-01-04 16:37:31.420963+00	2027-01-04 16:37:31.453387+00	{}
133609822313512960	133609785378471936	3	133609782253715456	{133609782253715456,133609783541366784}	{133609784522833920,133609787567898624}	https://chat.example.com/meet/tos7umot42ief94aeslyuz7todf7khu	56ecc74e-7bd4-437d-bc9b-5c05577f11a8	2027-01-04 16:37:43.984275+00	2027-01-04 16:37:44.052052+00	\N	\N	{133609785147785216}
\.

COPY change_log (xid, topic, ids) FROM STDIN;
980	epochs	\N
986	audit	\N
986	credentials	\N
987	audit	\N
987	credentials	\N
988	audit	\N
988	permission_holders	\N
989	audit	\N
990	audit	\N
991	audit	\N
992	audit	\N
993	audit	\N
994	audit	\N
995	audit	\N
996	audit	\N
997	audit	\N
998	account_statuses	{{133609382385549312,0,0}}
998	account_statuses	{{133609382385549312,0,0}}
998	audit	\N
998	credentials	\N
999	audit	\N
1000	audit	\N
1001	audit	\N
1001	credentials	\N
1001	revocations	{{0,0,133609386818928640}}
1003	profiles	\N
1003	user_profiles	{{133609376681295872,0,0}}
1004	memberships	{{133609376681295872,133609388635062272,0},{133609378761670656,133609388635062272,0}}
1004	rooms	{133609388635062272}
1005	memberships	{{133609382385549312,133609389461340160,0},{133609376681295872,133609389461340160,0}}
1005	rooms	{133609389461340160}
1006	audit	\N
1006	memberships	{{133609376681295872,133609389654278144,0},{133609378761670656,133609389654278144,0},{133609379516645376,133609389654278144,0},{133609380946903040,133609389654278144,0},{133609382385549312,133609389654278144,0}}
1006	rooms	{133609389654278144}
1007	audit	\N
1007	memberships	{{133609379516645376,133609390186954752,0},{133609380946903040,133609390186954752,0}}
1007	rooms	{133609390186954752}
1008	audit	\N
1008	memberships	{{133609376681295872,133609390467973120,0}}
1008	rooms	{133609390467973120}
1009	audit	\N
1009	memberships	{{133609382385549312,133609390841266176,0}}
1009	rooms	{133609390841266176}
1010	audit	\N
1010	memberships	{{133609378761670656,133609390467973120,0}}
1010	rooms	{133609390467973120}
1010	rooms	{133609390467973120}
1011	audit	\N
1011	memberships	{{133609379516645376,133609390467973120,0}}
1011	rooms	{133609390467973120}
1011	rooms	{133609390467973120}
1012	audit	\N
1012	memberships	{{133609382385549312,133609390467973120,0}}
1012	rooms	{133609390467973120}
1012	rooms	{133609390467973120}
1013	rooms	{133609389654278144}
1014	rooms	{133609389654278144}
1015	rooms	{133609389654278144}
1016	rooms	{133609389654278144}
1017	rooms	{133609389654278144}
1018	rooms	{133609389654278144}
1019	rooms	{133609389654278144}
1020	rooms	{133609389654278144}
1021	rooms	{133609389654278144}
1022	rooms	{133609389654278144}
1023	rooms	{133609389654278144}
1024	rooms	{133609389654278144}
1025	rooms	{133609389654278144}
1026	rooms	{133609388635062272}
1027	rooms	{133609388635062272}
1028	rooms	{133609390186954752}
1030	rooms	{133609390467973120}
1031	rooms	{133609390841266176}
1034	audit	\N
1034	roles	{{133609379516645376,133609389654278144,0}}
1034	rooms	{133609389654278144}
1035	audit	\N
1035	room_updates	{{0,133609390467973120,0}}
1035	rooms	{133609390467973120}
1035	rooms	{133609390467973120}
1036	audit	\N
1036	memberships	{{133609382385549312,133609390467973120,0}}
1036	room_access	\N
1036	rooms	{133609390467973120}
1036	rooms	{133609390467973120}
1037	audit	\N
1037	memberships	{{133609382385549312,133609389654278144,0}}
1037	room_access	\N
1037	rooms	{133609389654278144}
1037	rooms	{133609389654278144}
1038	audit	\N
1038	memberships	{{133609376681295872,133609396772012032,0},{133609378761670656,133609396772012032,0},{133609379516645376,133609396772012032,0},{133609382385549312,133609396772012032,0}}
1038	rooms	{133609396772012032}
1039	profiles	\N
1039	user_profiles	{{133609379516645376,0,0}}
1040	profiles	\N
1040	user_profiles	{{133609379516645376,0,0}}
1041	audit	\N
1043	rooms	{133609396772012032}
1043	rooms	{133609396772012032}
1045	rooms	{133609396772012032}
1046	rooms	{133609396772012032}
1047	rooms	{133609396772012032}
1048	rooms	{133609396772012032}
1049	rooms	{133609396772012032}
1050	rooms	{133609396772012032}
1051	rooms	{133609396772012032}
1052	rooms	{133609396772012032}
1053	rooms	{133609396772012032}
1054	saved_messages	\N
1055	rooms	{133609396772012032}
1056	rooms	{133609396772012032}
1057	rooms	{133609396772012032}
1059	rooms	{133609396772012032}
1059	rooms	{133609396772012032}
1060	rooms	{133609396772012032}
1060	rooms	{133609396772012032}
1066	audit	\N
1066	rooms	{133609396772012032}
1069	storage_usage	\N
1071	storage_usage	\N
1073	storage_usage	\N
1074	files_awaiting_text	\N
1074	rooms	{133609396772012032}
1076	storage_usage	\N
1082	audit	\N
1082	memberships	{{133609376681295872,133609412425154560,0},{133609379516645376,133609412425154560,0}}
1082	rooms	{133609412425154560}
1083	audit	\N
1084	audit	\N
1086	storage_usage	\N
1087	files_awaiting_text	\N
1087	rooms	{133609412425154560}
1087	rooms	{133609412425154560}
1088	rooms	{133609412425154560}
1089	rooms	{133609412425154560}
1090	rooms	{133609412425154560}
1092	rooms	{133609412425154560}
1092	storage_usage	\N
1093	audit	\N
1093	memberships	{{133609376681295872,133609414270648320,0},{133609379516645376,133609414270648320,0}}
1093	rooms	{133609414270648320}
1094	audit	\N
1095	audit	\N
1095	room_access	{133609414270648320}
1095	rooms	{133609414270648320}
1096	audit	\N
1097	audit	\N
1098	audit	\N
1098	memberships	{{133609379516645376,133609415231143936,0}}
1098	rooms	{133609415231143936}
1099	rooms	{133609415231143936}
1101	audit	\N
1101	room_access	{133609415231143936}
1101	room_updates	{{0,133609415231143936,0}}
1101	rooms	{133609415231143936}
1102	audit	\N
1102	memberships	{{133609376681295872,133609416837562368,0},{133609379516645376,133609416837562368,0}}
1102	rooms	{133609416837562368}
1103	audit	\N
1106	audit	\N
1106	memberships	{{133609417252798464,133609418234265600,0}}
1106	rooms	{133609418234265600}
1107	audit	\N
1107	credentials	\N
1109	file_texts	\N
1111	audit	\N
1111	credentials	\N
1111	revocations	{{0,0,133609419740020736}}
1112	audit	\N
1112	memberships	{{133609419735826432,133609416837562368,0}}
1112	rooms	{133609416837562368}
1112	rooms	{133609416837562368}
1114	rooms	{133609416837562368}
1114	rooms	{133609416837562368}
1115	audit	\N
1118	audit	\N
1118	memberships	{{133609423787524096,133609416837562368,1}}
1118	rooms	{133609416837562368}
1118	rooms	{133609416837562368}
1119	rooms	{133609416837562368}
1121	audit	\N
1121	memberships	{{133609424311812096,133609416837562368,2}}
1121	rooms	{133609416837562368}
1121	rooms	{133609416837562368}
1123	rooms	{133609416837562368}
1124	audit	\N
1125	audit	\N
1126	audit	\N
1127	audit	\N
1128	rooms	{133609416837562368}
1136	audit	\N
1140	audit	\N
1142	audit	\N
1145	audit	\N
1149	rooms	{133609433887408128}
1152	storage_usage	\N
1154	files_awaiting_text	\N
1154	rooms	{133609433887408128}
1154	rooms	{133609433887408128}
1156	memberships	{{133609432780111872,133609433887408128,1}}
1156	rooms	{133609433887408128}
1156	rooms	{133609433887408128}
1159	audit	\N
1159	memberships	{{133609382385549312,133609433887408128,1}}
1159	rooms	{133609433887408128}
1159	rooms	{133609433887408128}
1163	file_texts	\N
1165	audit	\N
1166	audit	\N
1167	account_statuses	{{133609438782160896,0,0}}
1167	audit	\N
1167	credentials	\N
1167	permission_holders	\N
1168	audit	\N
1168	memberships	{{133609438782160896,133609440195641344,0}}
1168	rooms	{133609440195641344}
1169	account_statuses	{{133609438782160896,0,0}}
1169	account_statuses	{{133609438782160896,0,0}}
1169	audit	\N
1169	credentials	\N
1169	profiles	\N
1169	user_profiles	{{133609438782160896,0,0}}
1171	letters	\N
1174	letters	\N
1177	letters	\N
1179	audit	\N
1186	account_statuses	{{133609438782160896,0,0}}
1186	audit	\N
1186	credentials	\N
1188	audit	\N
1191	audit	\N
1191	runtime_settings	\N
1193	storage_usage	\N
1194	files_awaiting_text	\N
1194	rooms	{133609440195641344}
1194	rooms	{133609440195641344}
1195	audit	\N
1195	runtime_settings	\N
1197	audit	\N
1197	credentials	\N
1201	audit	\N
1203	audit	\N
1205	audit	\N
1206	account_statuses	{{133609458969346048,0,0}}
1206	account_statuses	{{133609458969346048,0,0}}
1206	account_statuses	{{133609458969346048,0,0}}
1206	audit	\N
1206	credentials	\N
1206	revocations	{{0,0,133609459204227072}}
1207	audit	\N
1208	audit	\N
1208	memberships	{{133609458969346048,133609440195641344,1}}
1208	rooms	{133609440195641344}
1208	rooms	{133609440195641344}
1209	rooms	{133609440195641344}
1210	rooms	{133609440195641344}
1212	audit	\N
1213	audit	\N
1214	audit	\N
1215	audit	\N
1216	audit	\N
1217	audit	\N
1218	audit	\N
1219	audit	\N
1220	audit	\N
1221	audit	\N
1222	audit	\N
1223	audit	\N
1224	audit	\N
1225	audit	\N
1227	audit	\N
1229	audit	\N
1231	audit	\N
1232	audit	\N
1233	audit	\N
1234	audit	\N
1234	memberships	{{133609487104737280,133609396772012032,8}}
1234	rooms	{133609396772012032}
1234	rooms	{133609396772012032}
1235	audit	\N
1236	audit	\N
1237	audit	\N
1238	audit	\N
1239	audit	\N
1240	audit	\N
1241	audit	\N
1242	audit	\N
1243	letters	\N
1244	letters	\N
1246	letters	\N
1248	letters	\N
1251	audit	\N
1253	letters	\N
1255	audit	\N
1255	letters	\N
1274	letters	\N
1277	letters	\N
1279	audit	\N
1279	letters	\N
1280	audit	\N
1281	audit	\N
1282	audit	\N
1283	account_statuses	{{133609498223837184,0,0}}
1283	account_statuses	{{133609498223837184,0,0}}
1283	audit	\N
1283	credentials	\N
1283	permission_holders	\N
1283	profiles	\N
1283	revocations	{{0,0,133609498353860608}}
1283	user_profiles	{{133609498223837184,0,0}}
1284	audit	\N
1285	audit	\N
1286	audit	\N
1286	memberships	{{133609500572647424,133609396772012032,8}}
1286	rooms	{133609396772012032}
1286	rooms	{133609396772012032}
1287	letters	\N
1289	rooms	{133609396772012032}
1291	audit	\N
1292	letters	\N
1294	account_statuses	{{133609500572647424,0,0}}
1294	account_statuses	{{133609500572647424,0,0}}
1294	audit	\N
1294	credentials	\N
1294	memberships	{{133609500572647424,133609396772012032,0}}
1294	permission_holders	\N
1294	profiles	\N
1294	revocations	{{0,0,133609500618784768}}
1294	room_access	\N
1294	rooms	{133609396772012032}
1294	rooms	{133609396772012032}
1294	user_profiles	{{133609500572647424,0,0}}
1296	audit	\N
1296	credentials	\N
1297	audit	\N
1297	credentials	\N
1298	letters	\N
1301	letters	\N
1308	audit	\N
1308	credentials	\N
1316	audit	\N
1316	memberships	{{133609376681295872,133609600459997184,0},{133609379516645376,133609600459997184,0},{133609382385549312,133609600459997184,0},{133609378761670656,133609600459997184,0}}
1316	rooms	{133609600459997184}
1317	audit	\N
1317	room_updates	{{0,133609600459997184,0}}
1317	rooms	{133609600459997184}
1317	sending_rules	\N
1318	rooms	{133609600459997184}
1318	sending_rules	\N
1318	slow_mode_posts	{{133609382385549312,133609600459997184,0}}
1319	audit	\N
1320	audit	\N
1321	audit	\N
1323	audit	\N
1323	memberships	{{133609376681295872,133609603819634688,0},{133609382385549312,133609603819634688,0}}
1323	rooms	{133609603819634688}
1324	audit	\N
1325	rooms	{133609603819634688}
1326	audit	\N
1327	audit	\N
1327	room_access	{133609603819634688}
1327	rooms	{133609603819634688}
1328	audit	\N
1328	memberships	{{133609378761670656,133609600459997184,0}}
1328	memberships	{{133609378761670656,133609600459997184,0}}
1328	room_access	\N
1328	rooms	{133609600459997184}
1328	rooms	{133609600459997184}
1329	memberships	{{133609378761670656,133609606579486720,0},{133609382385549312,133609606579486720,0}}
1329	rooms	{133609606579486720}
1330	audit	\N
1330	sending_rules	\N
1331	audit	\N
1332	audit	\N
1334	audit	\N
1334	sending_rules	\N
1334	storage_usage	\N
1335	audit	\N
1335	memberships	{{133609376681295872,133609608957657088,0},{133609379516645376,133609608957657088,0}}
1335	rooms	{133609608957657088}
1336	audit	\N
1336	room_updates	{{0,133609608957657088,0}}
1336	rooms	{133609608957657088}
1336	sending_rules	\N
1339	audit	\N
1339	roles	{{133609379516645376,133609608957657088,0}}
1339	rooms	{133609608957657088}
1339	sending_rules	\N
1340	audit	\N
1341	audit	\N
1342	audit	\N
1342	roles	{{133609379516645376,133609608957657088,0}}
1342	rooms	{133609608957657088}
1342	sending_rules	\N
1343	audit	\N
1344	audit	\N
1344	memberships	{{133609376681295872,133609611725897728,0}}
1344	rooms	{133609611725897728}
1346	audit	\N
1347	audit	\N
1348	account_expiry	\N
1348	account_statuses	{{133609614481555456,0,0}}
1348	audit	\N
1348	credentials	\N
1348	permission_holders	\N
1348	profiles	\N
1348	user_profiles	{{133609614481555456,0,0}}
1349	audit	\N
1349	memberships	{{133609614481555456,133609611725897728,0}}
1349	rooms	{133609611725897728}
1349	rooms	{133609611725897728}
1350	audit	\N
1351	audit	\N
1351	sending_rules	\N
1352	audit	\N
1352	group_sync_queue	\N
1352	permission_holders	\N
1353	group_sync_queue	\N
1353	memberships	{{133609382385549312,133609611725897728,0}}
1353	rooms	{133609611725897728}
1353	rooms	{133609611725897728}
1354	rooms	{133609611725897728}
1354	rooms	{133609611725897728}
1356	audit	\N
1356	permission_holders	\N
1356	sending_rules	\N
1358	audit	\N
1361	audit	\N
1361	profiles	\N
1361	user_profiles	{{133609617941856256,0,0}}
1362	audit	\N
1362	profiles	\N
1362	user_profiles	{{133609618684248064,0,0}}
1363	account_statuses	{{133609618684248064,0,0}}
1363	account_statuses	{{133609618684248064,0,0}}
1363	account_statuses	{{133609618684248064,0,0}}
1363	audit	\N
1363	credentials	\N
1363	permission_holders	\N
1363	profiles	\N
1363	user_profiles	{{133609618684248064,0,0}}
1363	user_profiles	{{133609618684248064,0,0}}
1365	audit	\N
1365	permission_holders	\N
1365	sending_rules	\N
1377	audit	\N
1377	profiles	\N
1377	user_profiles	{{133609623990042625,0,0}}
1379	audit	\N
1379	permission_holders	\N
1379	sending_rules	\N
1380	audit	\N
1383	account_statuses	{{133609623990042624,0,0}}
1383	account_statuses	{{133609623990042624,0,0}}
1383	audit	\N
1383	credentials	\N
1383	profiles	\N
1383	user_profiles	{{133609623990042624,0,0}}
1385	audit	\N
1386	audit	\N
1387	audit	\N
1388	account_statuses	{{133609623990042626,0,0}}
1388	audit	\N
1388	credentials	\N
1388	permission_holders	\N
1390	audit	\N
1391	audit	\N
1392	audit	\N
1392	credentials	\N
1392	revocations	{{0,0,133609635306274816}}
1393	audit	\N
1394	audit	\N
1395	audit	\N
1396	audit	\N
1397	audit	\N
1398	audit	\N
1399	audit	\N
1400	account_statuses	{{133609639689322496,0,0}}
1400	audit	\N
1400	credentials	\N
1401	audit	\N
1403	storage_usage	\N
1404	files_awaiting_text	\N
1404	rooms	{133609396772012032}
1407	file_texts	\N
1410	audit	\N
1411	audit	\N
1416	audit	\N
1419	audit	\N
1427	audit	\N
1430	audit	\N
1433	audit	\N
1434	audit	\N
1435	audit	\N
1435	credentials	\N
1438	audit	\N
1438	memberships	{{133609650728730624,133609656424595456,0}}
1438	rooms	{133609656424595456}
1440	audit	\N
1440	memberships	{{133609650728730624,133609656646893568,0}}
1440	rooms	{133609656646893568}
1442	audit	\N
1442	memberships	{{133609379516645376,133609656646893568,0}}
1442	rooms	{133609656646893568}
1442	rooms	{133609656646893568}
1444	audit	\N
1444	roles	{{133609379516645376,133609656646893568,0}}
1444	rooms	{133609656646893568}
1449	audit	\N
1449	room_updates	{{0,133609656646893568,0}}
1449	rooms	{133609656646893568}
1459	rooms	{133609656646893568}
1459	rooms	{133609656646893568}
1463	rooms	{133609656646893568}
1463	rooms	{133609656646893568}
1471	rooms	{133609656646893568}
1475	rooms	{133609656646893568}
1484	storage_usage	\N
1486	storage_usage	\N
1487	files_awaiting_text	\N
1487	rooms	{133609656646893568}
1497	file_texts	\N
1499	audit	\N
1499	credentials	\N
1500	audit	\N
1500	memberships	{{133609670177718272,133609656646893568,3}}
1500	rooms	{133609656646893568}
1500	rooms	{133609656646893568}
1507	rooms	{133609656646893568}
1514	rooms	{133609656646893568}
1518	audit	\N
1518	credentials	\N
1519	memberships	{{133609379516645376,133609674841784320,0},{133609674405576704,133609674841784320,0}}
1519	rooms	{133609674841784320}
1523	rooms	{133609674841784320}
1552	storage_usage	\N
1562	audit	\N
1562	credentials	\N
1569	audit	\N
1569	memberships	{{133609382385549312,133609685583396864,0}}
1569	rooms	{133609685583396864}
1570	audit	\N
1570	memberships	{{133609684622901248,133609685583396864,0}}
1570	rooms	{133609685583396864}
1570	rooms	{133609685583396864}
1578	storage_usage	\N
1579	storage_usage	\N
1580	rooms	{133609685583396864}
1580	rooms	{133609685583396864}
1581	audit	\N
1581	memberships	{{133609382385549312,133609688120950784,0}}
1581	rooms	{133609688120950784}
1584	audit	\N
1584	room_access	{133609688120950784}
1584	room_updates	{{0,133609688120950784,0}}
1584	rooms	{133609688120950784}
1592	account_statuses	{{133609382385549312,0,0}}
1592	account_statuses	{{133609382385549312,0,0}}
1592	credentials	\N
1592	profiles	\N
1592	user_profiles	{{133609382385549312,0,0}}
1592	user_profiles	{{133609382385549312,0,0}}
1594	audit	\N
1594	profiles	\N
1594	user_profiles	{{133609689224052736,0,0}}
1595	account_statuses	{{133609689224052736,0,0}}
1595	account_statuses	{{133609689224052736,0,0}}
1595	audit	\N
1595	credentials	\N
1595	permission_holders	\N
1595	profiles	\N
1595	user_profiles	{{133609689224052736,0,0}}
1596	account_statuses	{{133609689224052736,0,0}}
1596	audit	\N
1596	credentials	\N
1596	permission_holders	\N
1598	memberships	{{133609379516645376,133609690343931904,0},{133609382385549312,133609690343931904,0},{133609438782160896,133609690343931904,0}}
1598	rooms	{133609690343931904}
1600	storage_usage	\N
1601	rooms	{133609690343931904}
1601	rooms	{133609690343931904}
1610	letters	\N
1614	letters	\N
1635	storage_usage	\N
1636	files_awaiting_text	\N
1636	rooms	{133609690343931904}
1650	file_texts	\N
1652	audit	\N
1652	memberships	{{133609382385549312,133609720983322624,0}}
1652	rooms	{133609720983322624}
1653	audit	\N
1654	audit	\N
1654	room_updates	{{0,133609720983322624,0}}
1654	rooms	{133609720983322624}
1654	rooms	{133609720983322624}
1655	scheduled_messages	\N
1656	scheduled_messages	\N
1657	audit	\N
1658	audit	\N
1659	audit	\N
1660	audit	\N
1661	audit	\N
1661	memberships	{{133609722551992320,133609723537653760,0},{133609723399241728,133609723537653760,0}}
1661	rooms	{133609723537653760}
1662	rooms	{133609723537653760}
1669	audit	\N
1672	audit	\N
1672	memberships	{{133609723948695552,133609723537653760,1}}
1672	rooms	{133609723537653760}
1672	rooms	{133609723537653760}
1674	audit	\N
1674	memberships	{{133609723948695553,133609723537653760,1}}
1674	rooms	{133609723537653760}
1674	rooms	{133609723537653760}
1676	audit	\N
1676	memberships	{{133609723948695554,133609723537653760,1}}
1676	rooms	{133609723537653760}
1676	rooms	{133609723537653760}
1678	audit	\N
1678	memberships	{{133609723948695555,133609723537653760,1}}
1678	rooms	{133609723537653760}
1678	rooms	{133609723537653760}
1680	audit	\N
1680	memberships	{{133609723948695556,133609723537653760,1}}
1680	rooms	{133609723537653760}
1680	rooms	{133609723537653760}
1682	audit	\N
1682	memberships	{{133609723948695557,133609723537653760,1}}
1682	rooms	{133609723537653760}
1682	rooms	{133609723537653760}
1684	audit	\N
1684	memberships	{{133609723948695558,133609723537653760,1}}
1684	rooms	{133609723537653760}
1684	rooms	{133609723537653760}
1686	audit	\N
1686	memberships	{{133609723948695559,133609723537653760,1}}
1686	rooms	{133609723537653760}
1686	rooms	{133609723537653760}
1688	audit	\N
1688	memberships	{{133609723948695560,133609723537653760,1}}
1688	rooms	{133609723537653760}
1688	rooms	{133609723537653760}
1690	audit	\N
1690	memberships	{{133609723948695561,133609723537653760,1}}
1690	rooms	{133609723537653760}
1690	rooms	{133609723537653760}
1692	audit	\N
1692	memberships	{{133609723948695562,133609723537653760,1}}
1692	rooms	{133609723537653760}
1692	rooms	{133609723537653760}
1694	audit	\N
1694	memberships	{{133609723948695563,133609723537653760,1}}
1694	rooms	{133609723537653760}
1694	rooms	{133609723537653760}
1696	audit	\N
1696	memberships	{{133609723948695564,133609723537653760,1}}
1696	rooms	{133609723537653760}
1696	rooms	{133609723537653760}
1698	audit	\N
1698	memberships	{{133609723948695565,133609723537653760,1}}
1698	rooms	{133609723537653760}
1698	rooms	{133609723537653760}
1700	audit	\N
1700	memberships	{{133609723948695566,133609723537653760,1}}
1700	rooms	{133609723537653760}
1700	rooms	{133609723537653760}
1702	audit	\N
1702	memberships	{{133609723948695567,133609723537653760,1}}
1702	rooms	{133609723537653760}
1702	rooms	{133609723537653760}
1704	rooms	{133609723537653760}
1704	rooms	{133609723537653760}
1705	rooms	{133609723537653760}
1705	rooms	{133609723537653760}
1706	rooms	{133609723537653760}
1706	rooms	{133609723537653760}
1707	rooms	{133609723537653760}
1707	rooms	{133609723537653760}
1708	rooms	{133609723537653760}
1708	rooms	{133609723537653760}
1710	rooms	{133609723537653760}
1710	rooms	{133609723537653760}
1711	rooms	{133609723537653760}
1711	rooms	{133609723537653760}
1712	rooms	{133609723537653760}
1712	rooms	{133609723537653760}
1713	rooms	{133609723537653760}
1713	rooms	{133609723537653760}
1714	rooms	{133609723537653760}
1714	rooms	{133609723537653760}
1715	rooms	{133609723537653760}
1715	rooms	{133609723537653760}
1716	rooms	{133609723537653760}
1716	rooms	{133609723537653760}
1717	rooms	{133609723537653760}
1717	rooms	{133609723537653760}
1718	rooms	{133609723537653760}
1718	rooms	{133609723537653760}
1719	rooms	{133609723537653760}
1719	rooms	{133609723537653760}
1720	rooms	{133609723537653760}
1720	rooms	{133609723537653760}
1721	rooms	{133609723537653760}
1721	rooms	{133609723537653760}
1722	rooms	{133609723537653760}
1722	rooms	{133609723537653760}
1723	rooms	{133609723537653760}
1723	rooms	{133609723537653760}
1724	rooms	{133609723537653760}
1724	rooms	{133609723537653760}
1725	rooms	{133609723537653760}
1725	rooms	{133609723537653760}
1726	rooms	{133609723537653760}
1726	rooms	{133609723537653760}
1727	rooms	{133609723537653760}
1727	rooms	{133609723537653760}
1728	rooms	{133609723537653760}
1728	rooms	{133609723537653760}
1729	rooms	{133609723537653760}
1729	rooms	{133609723537653760}
1730	rooms	{133609723537653760}
1730	rooms	{133609723537653760}
1732	rooms	{133609723537653760}
1732	rooms	{133609723537653760}
1733	rooms	{133609723537653760}
1733	rooms	{133609723537653760}
1734	rooms	{133609723537653760}
1734	rooms	{133609723537653760}
1735	rooms	{133609723537653760}
1735	rooms	{133609723537653760}
1736	rooms	{133609723537653760}
1736	rooms	{133609723537653760}
1737	rooms	{133609723537653760}
1737	rooms	{133609723537653760}
1738	rooms	{133609723537653760}
1738	rooms	{133609723537653760}
1739	rooms	{133609723537653760}
1739	rooms	{133609723537653760}
1740	rooms	{133609723537653760}
1740	rooms	{133609723537653760}
1742	audit	\N
1744	audit	\N
1744	profiles	\N
1744	user_profiles	{{133609734539313152,0,0}}
1744	user_profiles	{{133609734539313153,0,0}}
1746	audit	\N
1746	memberships	{{133609734539313152,133609734686113792,0},{133609734539313153,133609734686113792,0}}
1746	rooms	{133609734686113792}
1747	rooms	{133609734686113792}
1747	rooms	{133609734686113792}
1763	scheduled_messages	\N
1766	rooms	{133609734686113792}
1785	audit	\N
1786	audit	\N
1787	audit	\N
1787	memberships	{{133609747139002368,133609747524878336,0}}
1787	rooms	{133609747524878336}
1788	rooms	{133609747524878336}
1789	rooms	{133609389461340160,133609390467973120,133609389654278144,133609412425154560,133609396772012032,133609415231143936,133609418234265600,133609388635062272,133609390186954752,133609390841266176,133609416837562368,133609656424595456,133609433887408128,133609690343931904,133609720983322624,133609440195641344,133609723537653760,133609600459997184,133609606579486720,133609608957657088,133609656646893568,133609674841784320,133609611725897728,133609734686113792,133609685583396864,133609688120950784,133609747524878336}
1790	epochs	\N
1790	rooms	{133609747524878336}
1797	rooms	{133609388635062272}
1798	audit	\N
1798	memberships	{{133609376681295872,133609749093548032,0},{133609378761670656,133609749093548032,0},{133609379516645376,133609749093548032,0},{133609382385549312,133609749093548032,0}}
1798	rooms	{133609749093548032}
1799	audit	\N
1799	room_updates	{{0,133609749093548032,0}}
1799	rooms	{133609749093548032}
1800	audit	\N
1800	memberships	{{133609419735826432,133609749093548032,0}}
1800	rooms	{133609749093548032}
1800	rooms	{133609749093548032}
1801	rooms	{133609749093548032}
1801	rooms	{133609749093548032}
1804	push_notices	\N
1805	rooms	{133609749093548032}
1807	push_notices	\N
1809	rooms	{133609749093548032}
1811	push_notices	\N
1813	rooms	{133609749093548032}
1814	rooms	{133609749093548032}
1815	rooms	{133609749093548032}
1816	rooms	{133609749093548032}
1817	rooms	{133609749093548032}
1818	rooms	{133609749093548032}
1820	rooms	{133609749093548032}
1822	rooms	{133609749093548032}
1823	rooms	{133609749093548032}
1824	rooms	{133609749093548032}
1826	storage_usage	\N
1827	rooms	{133609433887408128}
1829	rooms	{133609749093548032}
1829	storage_usage	\N
1831	rooms	{133609433887408128}
1831	storage_usage	\N
1837	audit	\N
1837	storage_usage	\N
1840	link_preview_jobs	\N
1840	rooms	{133609749093548032}
1841	rooms	{133609749093548032}
1843	link_preview_jobs	\N
1843	rooms	{133609749093548032}
1845	link_preview_jobs	\N
1847	link_preview_jobs	\N
1849	link_preview_jobs	\N
1856	rooms	{133609749093548032}
1857	link_preview_jobs	\N
1859	rooms	{133609749093548032}
1861	rooms	{133609749093548032}
1866	saved_messages	\N
1867	saved_messages	\N
1867	state_saved	{{133609379516645376,0,0}}
1868	direct_pushes	\N
1868	saved_messages	\N
1870	direct_pushes	\N
1873	direct_pushes	\N
1874	rooms	{133609749093548032}
1876	calls	\N
1877	calls	\N
1879	rooms	{133609749093548032}
1881	calls	\N
1882	calls	\N
1883	calls	\N
1897	calls	\N
1898	calls	\N
1899	rooms	{133609749093548032}
1901	calls	\N
1902	calls	\N
1903	scheduled_messages	\N
1904	scheduled_messages	\N
1907	scheduled_messages	\N
1908	scheduled_messages	\N
1909	audit	\N
1909	memberships	{{133609378761670656,133609749093548032,0}}
1909	room_access	\N
1909	rooms	{133609749093548032}
1909	rooms	{133609749093548032}
1910	audit	\N
1910	room_updates	{{0,133609749093548032,0}}
1910	rooms	{133609749093548032}
1910	rooms	{133609749093548032}
1911	scheduled_messages	\N
1911	state_scheduled	{{133609378761670656,0,0}}
1911	state_scheduled	{{133609382385549312,0,0}}
1911	state_scheduled	{{133609734539313152,0,0}}
1913	scheduled_messages	\N
1917	rooms	{133609749093548032,133609734686113792}
1918	scheduled_messages	\N
1922	rooms	{133609749093548032}
1928	scheduled_messages	\N
1931	storage_usage	\N
1933	keywords	\N
1934	rooms	{133609749093548032}
1943	memberships	{{133609379516645376,133609780840235008,0}}
1943	rooms	{133609780840235008}
1944	rooms	{133609780840235008}
1949	audit	\N
1950	audit	\N
1953	audit	\N
1954	audit	\N
1955	audit	\N
1956	audit	\N
1957	audit	\N
1958	audit	\N
1959	audit	\N
1959	memberships	{{133609782253715456,133609785378471936,0},{133609783541366784,133609785378471936,0},{133609784522833920,133609785378471936,0},{133609785147785216,133609785378471936,0}}
1959	rooms	{133609785378471936}
1960	audit	\N
1963	rooms	{133609785378471936}
1963	rooms	{133609785378471936}
1965	saved_messages	\N
1966	push_notices	\N
1968	push_notices	\N
1971	storage_usage	\N
1972	scheduled_messages	\N
1974	push_notices	\N
1975	scheduled_messages	\N
1977	scheduled_messages	\N
1978	audit	\N
1978	sending_rules	\N
1979	audit	\N
1980	audit	\N
1981	audit	\N
1981	group_sync_queue	\N
1981	permission_holders	\N
1982	group_sync_queue	\N
1982	memberships	{{133609787567898624,133609785378471936,1}}
1982	rooms	{133609785378471936}
1982	rooms	{133609785378471936}
1983	audit	\N
1988	audit	\N
1988	storage_usage	\N
1991	audit	\N
1992	audit	\N
1992	storage_usage	\N
1993	audit	\N
1993	storage_usage	\N
1994	account_statuses	{{133609500572647424,0,0}}
1994	credentials	\N
1994	permission_holders	\N
1995	audit	\N
1995	runtime_settings	\N
2017	audit	\N
2017	credentials	\N
2023	audit	\N
2023	room_access	{133609390841266176}
2023	rooms	{133609390841266176}
2025	audit	\N
2025	storage_usage	\N
2027	calls	\N
2027	direct_pushes	\N
2028	calls	\N
2028	direct_pushes	\N
2029	direct_pushes	\N
2031	direct_pushes	\N
2033	calls	\N
2034	link_preview_jobs	\N
2034	rooms	{133609785378471936}
2036	audit	\N
2036	memberships	{{133609419735826432,133609785378471936,2}}
2036	rooms	{133609785378471936}
2036	rooms	{133609785378471936}
2037	push_notices	\N
2039	link_preview_jobs	\N
2041	rooms	{133609785378471936}
2052	scheduled_messages	\N
2053	push_notices	\N
2056	push_notices	\N
2059	scheduled_messages	\N
2062	audit	\N
2062	group_sync_queue	\N
2062	permission_holders	\N
2063	audit	\N
2063	group_sync_queue	\N
2063	permission_holders	\N
\.

COPY code_uses (code_id, user_id) FROM STDIN;
133609484600737792	133609487104737280
\.

COPY codes (code_id, kind, hash, user_id, room_ids, uses_left, created_at, expires_at, email, undeliverable, issuer, for_guests, guest_seconds) FROM STDIN;
2	reset	sxVpRfxx_URaDf78kvl9_PDNIWwETUEQg6b04_8a1UM	133609489378050048	{}	1	2027-01-04 16:36:24.650423+00	2027-01-05 16:36:24.650423+00	\N	\N	i133609376681295872_0_133609377213972480	f	\N
3	reset	1yo-Fka-a6bIc2Mp0-UiaywW2lIxd3dGu1SVJ_foZHY	133609487104737280	{}	1	2027-01-04 16:36:25.046192+00	2027-01-05 16:36:25.046192+00	\N	\N		f	\N
133609484600737792	invite	JNb8oAY5mbDDBkNCyCHO6Bnyjme1OUedQVXUqGaVKws	133609376681295872	{133609396772012032}	2	2027-01-04 16:36:23.473376+00	2027-01-11 16:36:23.473376+00	\N	\N		f	\N
133609487461253120	invite	JE0QORt291RZ-rzYc2QbYUW77Tkn_Ur1NnT5l_M_dLQ	133609379516645376	{}	\N	2027-01-04 16:36:24.15554+00	2027-01-11 16:36:24.15554+00	\N	\N		f	\N
133609487696134144	invite	GzH3Bd39MBSBzFevIFSMr1bjQyEDxR1PlKx172kJLtE	133609376681295872	{}	\N	2027-01-04 16:36:24.2114+00	2027-01-04 16:36:24.252911+00	\N	\N		f	\N
133609492007878656	invite	8070aTkDG31vrFYSZ6MxtzRH6eNYSDHb798RR1Gh9D4	133609376681295872	{}	1	2027-01-04 16:36:25.239803+00	2027-01-11 16:36:25.239803+00	sent@example.com	\N		f	\N
133609496810356736	invite	MjtZEy-aOdeBVwp8hqSz_NdcoWySa3htg-pPtCb5MS8	133609376681295872	{}	1	2027-01-04 16:36:26.384249+00	2027-01-11 16:36:26.384249+00	queued@example.com	\N		f	\N
133609614993260544	invite	pmpPzpthFg6nJxcKI6BVPg_PLoPiworB9_h-SPkBdoo	133609376681295872	{133609611725897728}	\N	2027-01-04 16:36:54.561928+00	2027-01-11 16:36:54.561928+00	\N	\N		t	86400
\.

COPY database_epochs (epoch, instance) FROM STDIN;
1799080533910890	1172016269662621219
1799080646294930	1172016269662621218
\.

COPY default_channels (room_id) FROM STDIN;
133609440195641344
\.

COPY deleted_rooms (room_id, deleted_at, last_seq, held_seq, last_rev) FROM STDIN;
133609390841266176	2027-01-04 16:37:43.862736+00	1	0	0
\.

COPY device_cursors (user_id, device_id, room_id, last_seq, updated_at) FROM STDIN;
133609378761670656	phone-1	133609388635062272	1	2027-01-04 16:37:26.350866+00
133609378761670656	phone-1	133609389654278144	7	2027-01-04 16:37:26.350866+00
\.

COPY direct_pushes (push_id, user_id, device_id, room_id, seq, created_at, due_at, attempts, outcome, detail, call_id, caller_id, stop_reason, is_leased) FROM STDIN;
1	133609379516645376	phone-2	133609749093548032	10	2027-01-04 16:37:29.987548+00	\N	1	accepted	\N	\N	\N	\N	f
2	133609783541366784	phone-13	133609785378471936	\N	2027-01-04 16:37:43.983825+00	\N	0	pending	\N	133609822313512960	133609782253715456	answered	f
3	133609784522833920	phone-14	133609785378471936	\N	2027-01-04 16:37:43.983825+00	2027-01-04 16:38:28.983825+00	1	accepted	\N	133609822313512960	133609782253715456	\N	f
\.

COPY drafts (user_id, room_id, thread_seq, rev, body, files, file_ids, device_ids, write_seqs) FROM STDIN;
133609379516645376	133609749093548032	1	1	{"content":"書きかけ","inRoom":false,"confirm":false}	[[133609779640664064,"a.bin","application/octet-stream",1,0,0,0]]	{133609779640664064}	{laptop}	{1}
\.

COPY email_changes (user_id, email, language, code_hash, expires_at) FROM STDIN;
133609438782160896	helpdesk@example.com	en	DPs975NzpvZQozbGBsYy2h22tFabmFKWqvAMkG1OilU	2027-01-05 16:36:13.618976+00
\.

COPY email_recipients (user_id, enabled, language, unsubscribe_token, next_at, time_zone) FROM STDIN;
133609378761670656	f	ja	6b879096-13bb-4a49-8cf9-4147dfca9a1a	1970-01-01 00:00:00+00	\N
133609379516645376	t	\N	9f2f2447-1eb4-4451-95bd-d1350e389eb0	2027-01-04 16:42:30.727+00	\N
133609382385549312	t	pt-BR	152252e1-74c6-4ca7-9177-4bfac99746ee	1970-01-01 00:00:00+00	America/Sao_Paulo
133609784522833920	t	\N	c3d79523-d946-4663-baa6-f99e0ab29f96	2027-01-04 16:42:36.922+00	\N
\.

COPY email_usage (user_id, kind, expires_at) FROM STDIN;
133609438782160896	verify	2027-01-04 17:36:13.618976+00
133609487104737280	reset	2027-01-04 17:36:25.007307+00
\.

COPY emoji (name, picture_id, content_type, picture, user_id, created_at) FROM STDIN;
blossom	WfwkK807AURNT9JJsmVwRw	image/png	\\x89504e470d0a1a0a0000000d4948445200000020000000200806000000737a7af4000000a749444154785ea5cc2112c0300cc0b03e7d3fef8263a42b90a1cffdee7d715eeda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50dd73ee8bf36a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a3254d34c45866a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a32443fb980f87955a887bc0000000049454e44ae426082	133609376681295872	2027-01-04 16:36:02.889112+00
\.

COPY expected_identities (identity_id, provider, subject, email, user_id, created_at) FROM STDIN;
133609484361662464	company	subject-of-ken	\N	133609382385549312	2027-01-04 16:36:23.416343+00
\.

COPY export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at) FROM STDIN;
133609643736825856	kodama	done	t	17	17	39	2027-01-04 16:37:02.12363+00
133609646769307648	kodama	running	f	0	0	0	2027-01-04 16:37:02.137958+00
\.

COPY external_ids (kind, external_id, id) FROM STDIN;
room	order-4711	133609734686113792
room	ticket:7	133609418234265600
user	crm:42	133609417252798464
user	shop|17	133609734539313152
user	shop|42	133609734539313153
\.

COPY file_copies (file_id, blob_id) FROM STDIN;
133609753333989376	133609752440602624
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	14	16658
person	133609379516645376	6	12429
person	133609382385549312	2	3917
person	133609432780111872	1	8
person	133609438782160896	1	1
person	133609650728730624	1	3
person	133609674405576704	1	196
person	133609684622901248	1	98
person	133609782253715456	1	6
room	133609396772012032	3	6964
room	133609412425154560	1	6
room	133609433887408128	1	8
room	133609440195641344	1	1
room	133609656646893568	1	3
room	133609678931230720	1	196
room	133609685583396864	1	98
room	133609690343931904	2	5464
room	133609749093548032	2	3912
room	133609785378471936	1	6
\.

COPY file_texts (file_id, number, passages, pages) FROM STDIN;
133609410894233600	1799080568389701	{議事録}	{}
133609434390724608	1799080572526214	{"the plan"}	{}
133609642268819456	1799080621368229	{linked}	{}
133609664431521792	1799080627485999	{log}	{}
133609694190108672	1799080639814092	{Contents,"Prune the wisteria"}	{1,2}
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title, is_clean, embedded_at, text_attempts, text_retry_at) FROM STDIN;
133609404225290240	133609396772012032	133609379516645376	8	桜.png	image/png	6948	\\x3a65d5cc03c06427af7de006270dc821815abaa286a693ba61c23e9b7bffa28e	900	900	\N	{360}	2027-01-04 16:36:05.872+00	\N	\N	\N	0	\N
133609410894233600	133609396772012032	133609379516645376	8	notes.txt	text/plain	10	\\xf05b80fc09f14f600c158f9a3c7fc2fdd48e3e51008d0d75e5ea38a0c4476c79	\N	\N	\N	{}	2027-01-04 16:36:05.939+00	\N	\N	\N	1	\N
133609434390724608	133609433887408128	133609432780111872	1	plan.txt	text/plain	8	\\xaab8f06fecd1c041e9a3d5a86114f9e522b546918db8503a045fe4a423b3642a	\N	\N	\N	{}	2027-01-04 04:36:11.56+00	\N	\N	\N	1	\N
133609453692911616	133609440195641344	133609438782160896	1	clean.bin	application/octet-stream	1	\\x4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a	\N	\N	\N	{}	2027-01-04 16:36:16.21+00	\N	t	\N	1	\N
133609642268819456	133609396772012032	133609382385549312	10	linked.txt	text/plain	6	\\x2272bea616a05ae194c58b63752b39924a7beed67597c20dcb5586d1ee517290	\N	\N	\N	{}	2027-01-04 16:37:01.1+00	\N	\N	\N	1	\N
133609664431521792	133609656646893568	133609650728730624	3	log.txt	text/plain	3	\\x836ff184e7b41b1e13cb5fd89fa1de98dbbab99e9d2918913ff43b86a5c7c213	\N	\N	\N	{}	2027-01-04 16:37:06.444+00	Build log	\N	\N	1	\N
133609678931230720	133609678931230720	133609674405576704	\N	logo.png	image/png	196	\\xc90fd87d2f5d134e2838871f63a6cad7a4152bee658bfcde1acf179fc261a08e	32	32	\N	{}	2027-01-04 16:37:10.744+00	\N	\N	2027-01-04 16:37:10.985935+00	0	\N
133609686132850688	133609685583396864	133609684622901248	1	chart.png	image/png	98	\\x7876d5c3a06d8613f401ea6d1ba8b79c82787210d667758786b02021d6336dd4	16	16	\N	{}	2027-01-04 16:37:11.653+00	\N	\N	2027-01-04 16:37:11.740954+00	0	\N
133609690742390784	133609690343931904	133609379516645376	1	voice-message-20260501-120000.wav	audio/wav	4044	\\x13a125777f855e896bece51f29dd282769b27d038d933e6e1a03ec8781e00a08	\N	\N	500	{}	2027-01-04 16:37:12.652+00	\N	\N	\N	0	\N
133609694190108672	133609690343931904	133609379516645376	2	plan.pdf	application/pdf	1420	\\xbbad12f4e8de1abad48ac55cb5b6063856d5c46cbaa802cb904b8887cc7c8173	1280	1656	\N	{360,1280}	2027-01-04 16:37:18.283+00	\N	\N	\N	1	\N
133609753333989376	133609749093548032	133609382385549312	6	map.png	image/png	3911	\\x3de987ccd2a101a30c170dc81a77bdb6ff5b4b5f8d3df3b8bf1bf457fc49cc64	600	600	\N	{360}	2027-01-04 16:37:27.537469+00	\N	\N	\N	0	\N
133609779640664064	133609749093548032	133609379516645376	\N	a.bin	application/octet-stream	1	\\x4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a	\N	\N	\N	{}	infinity	\N	\N	\N	0	\N
133609785940508672	133609785378471936	133609782253715456	\N	agenda.txt	text/plain	6	\\xdf71fb0bd94cb72795bae4dce7bb6bd33efa6f7aa7ad11d78bfd6f734ca30e0b	\N	\N	\N	{}	infinity	\N	\N	\N	0	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2027-01-04 16:35:29.599871	44	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2027-01-04 16:35:29.599871	11	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2027-01-04 16:35:29.599871	40	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2027-01-04 16:35:29.599871	3	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2027-01-04 16:35:29.599871	2	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2027-01-04 16:35:29.599871	6	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2027-01-04 16:35:29.599871	23	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2027-01-04 16:35:29.599871	8	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2027-01-04 16:35:29.599871	15	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2027-01-04 16:35:29.599871	3	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2027-01-04 16:35:29.599871	2	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2027-01-04 16:35:29.599871	15	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2027-01-04 16:35:29.599871	25	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2027-01-04 16:35:29.599871	15	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2027-01-04 16:35:29.599871	15	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2027-01-04 16:35:29.599871	19	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2027-01-04 16:35:29.599871	11	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2027-01-04 16:35:29.599871	7	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2027-01-04 16:35:29.599871	16	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2027-01-04 16:35:29.599871	4	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2027-01-04 16:35:29.599871	6	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2027-01-04 16:35:29.599871	10	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2027-01-04 16:35:29.599871	9	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2027-01-04 16:35:29.599871	43	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2027-01-04 16:35:29.599871	4	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2027-01-04 16:35:29.599871	30	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2027-01-04 16:35:29.599871	9	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2027-01-04 16:35:29.599871	37	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2027-01-04 16:35:29.599871	5	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2027-01-04 16:35:29.599871	4	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2027-01-04 16:35:29.599871	13	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2027-01-04 16:35:29.599871	11	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2027-01-04 16:35:29.599871	11	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2027-01-04 16:35:29.599871	21	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2027-01-04 16:35:29.599871	5	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2027-01-04 16:35:29.599871	24	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2027-01-04 16:35:29.599871	5	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2027-01-04 16:35:29.599871	3	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2027-01-04 16:35:29.599871	7	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2027-01-04 16:35:29.599871	3	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2027-01-04 16:35:29.599871	13	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2027-01-04 16:35:29.599871	3	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2027-01-04 16:35:29.599871	29	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2027-01-04 16:35:29.599871	34	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2027-01-04 16:35:29.599871	4	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2027-01-04 16:35:29.599871	3	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2027-01-04 16:35:29.599871	3	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2027-01-04 16:35:29.599871	5	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2027-01-04 16:35:29.599871	3	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2027-01-04 16:35:29.599871	2	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2027-01-04 16:35:29.599871	9	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2027-01-04 16:35:29.599871	31	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2027-01-04 16:35:29.599871	64	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2027-01-04 16:35:29.599871	26	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2027-01-04 16:35:29.599871	3	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2027-01-04 16:35:29.599871	6	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2027-01-04 16:35:29.599871	7	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2027-01-04 16:35:29.599871	13	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2027-01-04 16:35:29.599871	25	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2027-01-04 16:35:29.599871	25	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2027-01-04 16:35:29.599871	4	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2027-01-04 16:35:29.599871	20	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2027-01-04 16:35:29.599871	17	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2027-01-04 16:35:29.599871	4	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2027-01-04 16:35:29.599871	10	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2027-01-04 16:35:29.599871	4	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2027-01-04 16:35:29.599871	46	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2027-01-04 16:35:29.599871	3	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2027-01-04 16:35:29.599871	3	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2027-01-04 16:35:29.599871	27	t
71	75	job attempts	SQL	V75__job_attempts.sql	1076684342	kodama	2027-01-04 16:35:29.599871	7	t
72	76	full backup archives	SQL	V76__full_backup_archives.sql	612113740	kodama	2027-01-04 16:35:29.599871	4	t
73	77	health	SQL	V77__health.sql	-2114997139	kodama	2027-01-04 16:35:29.599871	14	t
74	78	thumbnail jobs	SQL	V78__thumbnail_jobs.sql	-162194255	kodama	2027-01-04 16:35:29.599871	2	t
75	79	comments	SQL	V79__comments.sql	-749111893	kodama	2027-01-04 16:35:29.599871	31	t
76	80	erasure and expiry	SQL	V80__erasure_and_expiry.sql	-718895954	kodama	2027-01-04 16:35:29.599871	18	t
77	81	membership sources	SQL	V81__membership_sources.sql	450118647	kodama	2027-01-04 16:35:29.599871	3	t
78	82	anonymous vote origin	SQL	V82__anonymous_vote_origin.sql	-514297681	kodama	2027-01-04 16:35:29.599871	9	t
79	83	message records	SQL	V83__message_records.sql	-914752536	kodama	2027-01-04 16:35:29.599871	58	t
80	84	audit changes	SQL	V84__audit_changes.sql	-891738240	kodama	2027-01-04 16:35:29.599871	6	t
81	85	room state rev	SQL	V85__room_state_rev.sql	1932857378	kodama	2027-01-04 16:35:29.599871	14	t
82	89	followed thread state	SQL	V89__followed_thread_state.sql	-1373180736	kodama	2027-01-04 16:35:29.599871	5	t
83	90	mention lists	SQL	V90__mention_lists.sql	-285079020	kodama	2027-01-04 16:35:29.599871	2	t
84	91	profile changes	SQL	V91__profile_changes.sql	2051733653	kodama	2027-01-04 16:35:29.599871	15	t
85	92	offline storage	SQL	V92__offline_storage.sql	-1468700066	kodama	2027-01-04 16:35:29.599871	3	t
86	92.1	backfill procedure	SQL	V92_1__backfill_procedure.sql	1654976970	kodama	2027-01-04 16:35:29.599871	2	t
87	92.2	backfills and indexes	SQL	V92_2__backfills_and_indexes.sql	1606558948	kodama	2027-01-04 16:35:31.586402	65	t
88	94	change log	SQL	V94__change_log.sql	796736969	kodama	2027-01-04 16:35:31.605183	47	t
89	95	job leases	SQL	V95__job_leases.sql	486270933	kodama	2027-01-04 16:35:31.660318	13	t
90	96	search replicas	SQL	V96__search_replicas.sql	324940555	kodama	2027-01-04 16:35:31.686473	15	t
91	97	own messages	SQL	V97__own_messages.sql	-560376629	kodama	2027-01-04 16:35:31.709204	11	t
92	103	open channels	SQL	V103__open_channels.sql	-798265076	kodama	2027-01-04 16:35:31.729356	22	t
93	104	validate room pairs	SQL	V104__validate_room_pairs.sql	98425788	kodama	2027-01-04 16:35:31.770092	8	t
94	107	drafts	SQL	V107__drafts.sql	412478013	kodama	2027-01-04 16:35:31.774591	9	t
95	109	notification options	SQL	V109__notification_options.sql	-1938241008	kodama	2027-01-04 16:35:31.791813	22	t
96	110	keyword mentions	SQL	V110__keyword_mentions.sql	1552975060	kodama	2027-01-04 16:35:31.823588	11	t
97	111	declined calls	SQL	V111__declined_calls.sql	-1992749013	kodama	2027-01-04 16:35:31.845763	6	t
98	113	mention times	SQL	V113__mention_times.sql	-26676692	kodama	2027-01-04 16:35:31.857165	5	t
99	114	mention time indexes	SQL	V114__mention_time_indexes.sql	486349744	kodama	2027-01-04 16:35:31.908771	34	t
100	115	runtime settings	SQL	V115__runtime_settings.sql	-1680345558	kodama	2027-01-04 16:35:31.91603	11	t
101	116	sign in policy	SQL	V116__sign_in_policy.sql	1413444715	kodama	2027-01-04 16:35:31.940908	17	t
102	117	api key expiry	SQL	V117__api_key_expiry.sql	1182610874	kodama	2027-01-04 16:35:31.965474	11	t
103	118	audit log queue	SQL	V118__audit_log_queue.sql	1368315758	kodama	2027-01-04 16:35:31.992436	7	t
104	119	provider session index	SQL	V119__provider_session_index.sql	-560861295	kodama	2027-01-04 16:35:32.02538	12	t
105	120	user managers	SQL	V120__user_managers.sql	-370214497	kodama	2027-01-04 16:35:32.031395	5	t
106	121	permission holders	SQL	V121__permission_holders.sql	1027760204	kodama	2027-01-04 16:35:32.042063	6	t
107	122	file scans	SQL	V122__file_scans.sql	619663491	kodama	2027-01-04 16:35:32.052968	5	t
108	123	account changes	SQL	V123__account_changes.sql	-1646587127	kodama	2027-01-04 16:35:32.069617	41	t
109	124	usage statistics	SQL	V124__usage_statistics.sql	1697595813	kodama	2027-01-04 16:35:32.122512	16	t
110	125	refresh token use index	SQL	V125__refresh_token_use_index.sql	572581095	kodama	2027-01-04 16:35:32.160925	12	t
111	128	bot views	SQL	V128__bot_views.sql	-2077375584	kodama	2027-01-04 16:35:32.167148	14	t
112	129	bot features	SQL	V129__bot_features.sql	-769760381	kodama	2027-01-04 16:35:32.188977	13	t
113	130	bot subscriptions	SQL	V130__bot_subscriptions.sql	1917874548	kodama	2027-01-04 16:35:32.225524	13	t
114	131	slack directory	SQL	V131__slack_directory.sql	1866102435	kodama	2027-01-04 16:35:32.236859	19	t
115	134	block images	SQL	V134__block_images.sql	2012111107	kodama	2027-01-04 16:35:32.26769	9	t
116	135	agent threads	SQL	V135__agent_threads.sql	1511114078	kodama	2027-01-04 16:35:32.28434	13	t
117	137	group search keys	SQL	V137__group_search_keys.sql	1055847790	kodama	2027-01-04 16:35:32.312119	5	t
118	138	state rev once	SQL	V138__state_rev_once.sql	658632474	kodama	2027-01-04 16:35:32.318688	7	t
119	139	append cost	SQL	V139__append_cost.sql	-1179846755	kodama	2027-01-04 16:35:32.329857	11	t
120	140	batch triggers	SQL	V140__batch_triggers.sql	-943907493	kodama	2027-01-04 16:35:32.351034	8	t
121	141	ingest ledger	SQL	V141__ingest_ledger.sql	897504436	kodama	2027-01-04 16:35:32.363514	17	t
122	142	change log entries	SQL	V142__change_log_entries.sql	1545339873	kodama	2027-01-04 16:35:32.408962	29	t
123	143	database epochs	SQL	V143__database_epochs.sql	-1608668506	kodama	2027-01-04 16:35:32.453248	25	t
124	144	replica identities	SQL	V144__replica_identities.sql	-1105085525	kodama	2027-01-04 16:35:32.486712	7	t
125	145	group messages	SQL	V145__group_messages.sql	759635418	kodama	2027-01-04 16:35:32.504284	22	t
126	146	block image owners	SQL	V146__block_image_owners.sql	1617515535	kodama	2027-01-04 16:35:32.541658	4	t
127	147	bot room changes	SQL	V147__bot_room_changes.sql	1943388582	kodama	2027-01-04 16:35:32.555542	12	t
128	148	deactivation sources	SQL	V148__deactivation_sources.sql	-1885950497	kodama	2027-01-04 16:35:32.572855	8	t
129	149	earlier deactivations and guest webhooks	SQL	V149__earlier_deactivations_and_guest_webhooks.sql	1570451492	kodama	2027-01-04 16:35:32.594144	8	t
130	150	held texts	SQL	V150__held_texts.sql	-1005091161	kodama	2027-01-04 16:35:32.60104	30	t
131	151	moved file usage	SQL	V151__moved_file_usage.sql	1676368415	kodama	2027-01-04 16:35:32.643045	3	t
132	152	long threads	SQL	V152__long_threads.sql	845374168	kodama	2027-01-04 16:35:32.657366	45	t
133	153	long thread backfill	SQL	V153__long_thread_backfill.sql	196284833	kodama	2027-01-04 16:35:32.739195	24	t
134	154	list indexes	SQL	V154__list_indexes.sql	-2101153973	kodama	2027-01-04 16:35:32.894406	145	t
135	155	name index statistics	SQL	V155__name_index_statistics.sql	-1981435603	kodama	2027-01-04 16:35:32.902303	5	t
136	156	profile details	SQL	V156__profile_details.sql	2034883499	kodama	2027-01-04 16:35:32.912677	24	t
137	157	directory indexes	SQL	V157__directory_indexes.sql	-1716739710	kodama	2027-01-04 16:35:32.967683	20	t
138	158	job index statistics	SQL	V158__job_index_statistics.sql	-1369214871	kodama	2027-01-04 16:35:32.972268	4	t
139	159	file texts	SQL	V159__file_texts.sql	320879512	kodama	2027-01-04 16:35:32.983307	14	t
140	160	text extraction	SQL	V160__text_extraction.sql	-1679794972	kodama	2027-01-04 16:35:33.00844	12	t
141	161	text extraction indexes	SQL	V161__text_extraction_indexes.sql	1424550379	kodama	2027-01-04 16:35:33.045405	16	t
142	162	managed rooms	SQL	V162__managed_rooms.sql	-2139167636	kodama	2027-01-04 16:35:33.055851	25	t
143	163	backend webhook	SQL	V163__backend_webhook.sql	-1980443956	kodama	2027-01-04 16:35:33.098482	4	t
144	164	due webhooks	SQL	V164__due_webhooks.sql	1054998487	kodama	2027-01-04 16:35:33.124649	11	t
\.

COPY followers (room_id, seq, taken_until, name, rev) FROM STDIN;
133609388635062272	3	\N	push	0
133609389461340160	0	\N	keywords	0
133609389461340160	0	\N	push	0
133609389654278144	13	\N	push	0
133609390186954752	1	\N	push	0
133609390467973120	1	\N	push	0
133609396772012032	10	\N	keywords	10
133609396772012032	10	\N	push	10
133609412425154560	1	\N	push	4
133609415231143936	1	\N	push	0
133609416837562368	4	\N	push	0
133609433887408128	2	\N	keywords	1
133609600459997184	1	\N	keywords	0
133609600459997184	1	\N	push	0
133609606579486720	0	\N	keywords	0
133609608957657088	0	\N	push	0
133609611725897728	1	\N	keywords	0
133609611725897728	1	\N	push	0
133609656646893568	4	\N	push	4
133609674841784320	1	\N	push	0
133609685583396864	1	\N	keywords	0
133609688120950784	0	\N	keywords	0
133609690343931904	2	\N	keywords	0
133609690343931904	2	\N	push	0
133609720983322624	0	\N	keywords	0
133609749093548032	13	\N	push	11
133609749093548032	15	\N	keywords	11
133609780840235008	1	\N	push	0
133609785378471936	1	\N	push	0
\.

COPY former_room_names (room_id, user_id, left_at, name) FROM STDIN;
133609749093548032	133609378761670656	2027-01-04 16:37:31.542553+00	Planning
\.

COPY former_usernames (username_key, user_id, replaced_at) FROM STDIN;
helper	133609438782160896	2027-01-04 16:36:13.008811+00
\.

COPY group_members (group_id, user_id) FROM STDIN;
133609615450439680	133609382385549312
133609617165910016	133609379516645376
133609619674103808	133609617941856256
133609624359141376	133609623990042625
133609786657734656	133609639689322496
\.

COPY group_room_grants (room_id, user_id) FROM STDIN;
133609611725897728	133609382385549312
133609785378471936	133609787567898624
\.

COPY group_rooms (group_id, room_id) FROM STDIN;
133609615450439680	133609611725897728
133609786657734656	133609785378471936
\.

COPY group_sync_queue (room_id, entry_id, user_id, revoked, queued_at) FROM STDIN;
133609785378471936	3	133609787567898624	t	2027-01-04 16:37:47.026779+00
133609785378471936	4	133609639689322496	f	2027-01-04 16:37:47.047811+00
\.

COPY held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews) FROM STDIN;
133609412869750784	133609412425154560	133609379516645376	contract.txt	text/plain	6	\N	\N	\N	{}
\.

COPY held_members (room_id, user_id) FROM STDIN;
133609414270648320	133609376681295872
133609414270648320	133609379516645376
\.

COPY held_messages (number, room_id, seq, message_id, user_id, message_type, content, accepted_at, replaced_at, snapshot) FROM STDIN;
1	133609412425154560	1	133609413700222976	133609379516645376	text	original wording	2027-01-04 16:36:06.568+00	2027-01-04 16:36:06.6373+00	{"details": {"seq": 1, "files": [[133609412869750784, "contract.txt", "text/plain", 6, 0, 0, 0]], "quiet": false, "deleted": false, "in_room": false, "room_id": 133609412425154560}, "version": 1, "client_id": "1d9d4c14-537c-459d-af4f-c8d3f1d7a253"}
2	133609412425154560	1	133609413700222976	133609379516645376	text	later wording	2027-01-04 16:36:06.568+00	2027-01-04 16:36:06.688188+00	{"details": {"rev": 3, "seq": 1, "files": [[133609412869750784, "contract.txt", "text/plain", 6, 0, 0, 0]], "quiet": false, "deleted": false, "in_room": false, "room_id": 133609412425154560, "edited_at": "2027-01-04T16:36:06.636+00:00", "changed_at": "2027-01-04T16:36:06.678024+00:00"}, "version": 1, "client_id": "1d9d4c14-537c-459d-af4f-c8d3f1d7a253"}
\.

COPY held_people (user_id, username, display_name, email) FROM STDIN;
133609500572647424	former	former	\N
\.

COPY held_responses (number, room_id, seq, author_id, user_id, kind, choices, rev, ended_at) FROM STDIN;
1	133609412425154560	1	133609379516645376	133609376681295872	ok	1	2	2027-01-04 16:36:06.676208+00
\.

COPY held_texts (number, kind, room_id, user_id, custodian_ids, file_ids, content, replaced_at) FROM STDIN;
1	rooms	133609414270648320	0	{}	{}	{"name": "Evidence", "topic": ""}	2027-01-04 16:36:06.795873+00
2	rooms	133609720983322624	0	{}	{}	{"name": "Former name", "topic": ""}	2027-01-04 16:37:19.875189+00
3	scheduled	133609720983322624	133609382385549312	{133609382385549312}	{}	{"content": "Never sent", "send_at": "2027-01-05T16:37:19.906Z", "client_id": "f8f8c8d9-9e25-462b-9223-d1f81ed879a9", "scheduled_id": "1"}	2027-01-04 16:37:19.964879+00
\.

COPY identities (identity_id, issuer, subject, user_id, provider, label, created_at, last_used_at, room_ids, gave_admin) FROM STDIN;
133609450933059584	http://provider.invalid	subject-of-helper	133609438782160896	company	subject-of-helper	2027-01-04 16:36:15.446518+00	2027-01-04 16:36:15.766829+00	{}	f
133609484101615616	http://provider.invalid	subject-of-hana	133609379516645376	company	subject-of-hana	2027-01-04 16:36:23.354172+00	2027-01-04 16:36:55.170281+00	{}	f
\.

COPY import_runs (run_id, state, told, report, updated_at) FROM STDIN;
133609429332393984	done		{"named":[],"counted":{"people":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"guests":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"rooms":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"messages":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"files":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"emoji":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"replies":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"reactions":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"edited":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"pinned":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"other":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0}}}	2027-01-04 16:36:11.71936+00
\.

COPY imported (kind, external_id, id, is_open) FROM STDIN;
room	mattermost:a/old	133609433887408128	t
user	mattermost:yuzu	133609432780111872	t
\.

COPY imported_files (file_id, source_id) FROM STDIN;
133609434390724608	04ec28cd-4c34-3d67-a8c2-7893cce7e944
\.

COPY imported_messages (room_id, client_id, seq) FROM STDIN;
133609433887408128	f3f64260-d016-30ff-a98f-99cca6b9a9a5	1
\.

COPY installation (key, value) FROM STDIN;
files.link-key	1A2SyYydvByt3SbeqpCz2awVbeNdI47J8hGOKtIKKYo=
ingest.partitions	8
mail.missed-since	2027-01-04T16:35:34.830407546Z
push.reports-since	2027-01-04T16:35:38.481667500Z
push.vapid-key	MdepAMgWcWmsp1wDJolNGr9vNLh259GR053SU2yl7Zs.BO6DomuxKnKZ-IcRduZtNGbXVMHAGWl5WmrZcjEqt2jfFQ9oU2D3tbyQ-zzq1ex8_dzTOMEuedWNcjGIE8auMPw
slack.ts-cutover	1970-01-01T00:00:00Z
\.

COPY issued_tokens (token_id, user_id, issuer, created_at, expires_at, revoked, sign_in_method, authenticated_at) FROM STDIN;
133609463721492480	133609458969346048	i133609376681295872_0_133609377213972480	2027-01-04 16:36:18.502279+00	2027-01-04 17:36:18.502279+00	f	password	2027-01-04 16:35:57.832764+00
133609635306274816	133609378761670656	i133609376681295872_0_133609377213972480	2027-01-04 16:36:59.405331+00	2027-02-03 16:36:59.405331+00	t	two_factor	2027-01-04 16:35:57.832764+00
133609636409376768	133609378761670656	i133609376681295872_0_133609377213972480	2027-01-04 16:36:59.670986+00	2027-02-03 16:36:59.670986+00	f	two_factor	2027-01-04 16:35:57.832764+00
133609636669423616	133609378761670656	k6	2027-01-04 16:36:59.729644+00	2027-02-03 16:36:59.729644+00	f	application	\N
133609636858167296	133609378761670656	k2	2027-01-04 16:36:59.774964+00	2027-02-03 16:36:59.774964+00	f	application	\N
\.

COPY job_attempts (job, item, attempts, started_at) FROM STDIN;
link-previews	3	1	2027-01-04 16:37:44.182225+00
scheduled-messages	133609785378471936/133609783541366784	1	2027-01-04 16:37:47.020371+00
\.

COPY large_threads (room_id, thread_seq, follower_ids) FROM STDIN;
133609723537653760	1	{133609723399241728,133609723948695552,133609723948695553,133609723948695554,133609723948695555,133609723948695556,133609723948695557,133609723948695558,133609723948695559,133609723948695560,133609723948695561,133609723948695562,133609723948695563,133609723948695564,133609723948695565,133609723948695566,133609723948695567,133609722551992320}
\.

COPY ldap_sync (singleton, lease_owner, lease_until, synced_at, last_sync, last_dry_run) FROM STDIN;
t	\N	\N	2027-01-04 16:36:57.120219+00	{"state":"done","finished_at":"2027-01-04T16:36:57.120Z","users":{"created":0,"updated":0,"deactivated":1,"reactivated":0},"groups":{"created":0,"updated":0,"deleted":0},"changes":["Deactivate user absent"],"problems":[],"problems_count":0}	{"state":"done","finished_at":"2027-01-04T16:36:56.367Z","users":{"created":3,"updated":0,"deactivated":0,"reactivated":0},"groups":{"created":1,"updated":0,"deleted":0},"changes":["Create user absent","Create user noriko","Create user operator","Create group accounting"],"problems":[],"problems_count":0}
\.

COPY ldap_users (user_id, external_id, login, suspended, fallback_hash, has_email) FROM STDIN;
133609623990042624	e5671794-bf87-3bab-aa0d-5e0ded530e68	absent	f	\N	f
133609623990042625	59ac338f-5f5a-3e81-82f6-ba942c4c2137	noriko	f	\N	t
133609623990042626	4b583376-b276-3b92-bc3e-1da60d10de59	operator	f	$argon2id$v=19$m=19456,t=2,p=1$Rnk6z2NweCoYatmwJhI/3Q$4N2w+qsGSENKgOr945XrLVy6lfJuEL+7HOAAwyMAsIE	f
\.

COPY legal_holds (hold_id, room_id, user_id, name, reason, created_at, released_at) FROM STDIN;
1	133609412425154560	\N	Legal	Case 1	2027-01-04 16:36:06.340184+00	\N
2	133609414270648320	\N	Evidence	Case 4	2027-01-04 16:36:06.766796+00	\N
4	\N	133609500572647424	former (@former)	Case 3	2027-01-04 16:36:27.385041+00	\N
5	133609720983322624	\N	Former name	Case 5	2027-01-04 16:37:19.852608+00	\N
\.

COPY letters (letter_id, kind, typed, user_id, code_id, language, attempts, created_at, due_at) FROM STDIN;
5	invite	\N	\N	133609496810356736	en	3	2027-01-04 16:36:26.384249+00	2027-01-04 16:38:13.478005+00
\.

COPY link_images (token, room_id, seq, jpeg) FROM STDIN;
af893e16-299b-423f-9706-340812e52476	133609749093548032	8	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00fffe00116372633332633d3866653065396163ffd9
\.

COPY link_preview_jobs (job_id, room_id, seq, queued_at, due_at) FROM STDIN;
3	133609785378471936	2	2027-01-04 16:37:44.114183+00	2027-01-04 16:39:43.177266+00
\.

COPY listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at, attempts, error, paused, resumed_at, streaming_seqs) FROM STDIN;
133609425423302656	133609416837562368	http://receiver.invalid/events	whsec_SH/Yqi1/NVDFYP88ZUuoAulvEaQoeZ1+	133609376681295872	2027-01-04 16:36:09.364719+00	4	0	2027-01-04 16:36:10.105215+00	0	\N	\N	\N	{}
133609425838538752	133609416837562368	http://receiver.invalid/failing	whsec_wLo7cB8qy50qryOcMR/jEk8LNBGLSsey	133609376681295872	2027-01-04 16:36:09.463988+00	4	0	2027-01-04 16:36:50.980083+00	0	\N	\N	\N	{}
133609610211753984	133609608957657088	http://receiver.invalid/paused	whsec_FgqH0lsYh1ltyvfarWGNcZK4In8fFKEv	133609379516645376	2027-01-04 16:36:53.421437+00	0	0	infinity	0	\N	owner_lost_access	\N	{}
133609610706681856	133609608957657088	http://receiver.invalid/resumed	whsec_IzF+/W4BD/u208JAawQLOUGjErnWmtrU	133609376681295872	2027-01-04 16:36:53.539242+00	0	0	2027-01-04 16:36:53.696841+00	0	\N	\N	2027-01-04 16:36:53.696841+00	{}
133609734686113792	133609734686113792			0	2027-01-04 16:37:23.98639+00	1	0	2027-01-04 16:38:00.833488+00	3	503 	\N	2027-01-04 16:37:23.98639+00	{}
133609787689533440	133609785378471936	http://receiver.invalid/streams	whsec_kq2OM7n7HFxEHYgRRLJ9CzBIARgouG7V	133609782253715456	2027-01-04 16:37:35.735998+00	3	0	2027-01-04 16:37:44.906461+00	0	\N	\N	\N	{3}
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups, sent_at, via_keyword) FROM STDIN;
133609396772012032	1	133609379516645376	133609398831415296	\N	f	2	133609378761670656	\N	2027-01-04 16:36:03.018+00	f
133609396772012032	1	133609382385549312	133609398831415296	1	t	2	133609378761670656	\N	2027-01-04 16:36:03.018+00	f
133609396772012032	3	133609379516645376	133609401243140096	\N	t	\N	133609376681295872	\N	2027-01-04 16:36:03.598+00	f
133609611725897728	1	133609382385549312	133609616436101120	\N	t	\N	133609376681295872	{133609615450439680}	2027-01-04 16:36:54.904+00	f
133609749093548032	9	133609379516645376	133609761894563840	\N	t	\N	133609382385549312	\N	2027-01-04 16:37:29.582+00	f
133609749093548032	10	133609379516645376	133609762183970816	\N	t	\N	133609382385549312	\N	2027-01-04 16:37:29.653+00	f
133609749093548032	11	133609379516645376	133609764021075968	\N	t	\N	133609376681295872	{0}	2027-01-04 16:37:30.086+00	f
133609749093548032	11	133609382385549312	133609764021075968	\N	t	\N	133609376681295872	{0}	2027-01-04 16:37:30.086+00	f
133609749093548032	15	133609382385549312	133609780093648896	\N	t	\N	133609376681295872	\N	2027-01-04 16:37:33.924+00	t
133609785378471936	1	133609784522833920	133609785693044736	\N	t	\N	133609782253715456	\N	2027-01-04 16:37:35.258+00	f
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
133609396772012032	1	8	2027-01-04 16:36:03.128+00	2027-01-04 16:36:03.51+00	f	[["👍", 2, 133609379516645376, 133609376681295872], [":blossom:", 1, 133609382385549312]]	\N	\N	f	f	{20,24,133609382385549312}	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:36:03.51+00	\N
133609396772012032	2	2	\N	\N	t	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:36:03.303237+00	\N
133609396772012032	3	\N	\N	\N	f	\N	1	\N	f	f	{0,5,133609379516645376}	\N	\N	\N	\N	\N	\N	\N	\N	\N
133609396772012032	4	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	\N
133609396772012032	5	10	\N	\N	f	\N	\N	\N	\N	\N	\N	{2,7,1799080563850,133609378761670656,133609379516645376}	\N	\N	\N	\N	\N	\N	2027-01-04 16:36:03.861413+00	\N
133609396772012032	6	\N	\N	\N	f	\N	\N	5	f	f	\N	\N	2	5	\N	\N	\N	\N	\N	\N
133609396772012032	7	\N	\N	\N	f	\N	\N	5	t	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
133609396772012032	8	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609404225290240, "桜.png", "image/png", 6948, 900, 900, 0, 360], [133609410894233600, "notes.txt", "text/plain", 10, 0, 0, 0]]	\N	\N	\N	\N	\N
133609396772012032	10	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609642268819456, "linked.txt", "text/plain", 6, 0, 0, 0]]	\N	\N	\N	\N	\N
133609412425154560	1	4	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:36:06.690067+00	\N
133609416837562368	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	[["approve", "Approve", "primary"]]	\N	\N	\N	\N
133609433887408128	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609434390724608, "plan.txt", "text/plain", 8, 0, 0, 0]]	\N	\N	\N	\N	\N
133609433887408128	2	1	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:27.606409+00	\N
133609440195641344	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609453692911616, "clean.bin", "application/octet-stream", 1, 0, 0, 0]]	\N	\N	\N	\N	\N
133609440195641344	2	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:36:18.420947+00	{"poll": {"closed": false, "options": [["Yes", 0, []], ["No", 1, []]], "multiple": false, "anonymous": true}}
133609611725897728	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[9, 19, 133609615450439680]]}
133609656646893568	1	3	\N	2027-01-04 16:37:05.933+00	f	[["🚀", 1, 133609650728730624]]	\N	\N	f	f	\N	{1,2,1799080625282,133609650728730624}	\N	\N	\N	[["ship", "Ship", ""]]	\N	\N	2027-01-04 16:37:05.933+00	{"blocks": "[{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"**Ship** it?\\",\\"markdown\\":true}},{\\"type\\":\\"actions\\",\\"elements\\":[{\\"type\\":\\"button\\",\\"id\\":\\"e1f813834b98\\",\\"dispatch\\":true,\\"label\\":\\"Ship\\"}]}]", "source": "{\\"text\\":\\"Ship it?\\",\\"blocks\\":[{\\"text\\":{\\"text\\":\\"*Ship* it?\\",\\"type\\":\\"mrkdwn\\"},\\"type\\":\\"section\\",\\"block_id\\":\\"bdee1273b0e3\\"},{\\"type\\":\\"actions\\",\\"elements\\":[{\\"type\\":\\"button\\",\\"action_id\\":\\"ship\\",\\"text\\":{\\"text\\":\\"Ship\\",\\"type\\":\\"plain_text\\"},\\"value\\":\\"build-17\\"}],\\"block_id\\":\\"8f111dbbe593\\"}]}"}
133609656646893568	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	{"blocks": "[{\\"type\\":\\"attachment\\",\\"blocks\\":[{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"**Tests**\\",\\"markdown\\":true}},{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"All passed\\",\\"markdown\\":true}}],\\"color\\":\\"#2eb886\\"}]", "source": "{\\"attachments\\":[{\\"color\\":\\"good\\",\\"text\\":\\"All passed\\",\\"title\\":\\"Tests\\"}]}"}
133609656646893568	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609664431521792, "log.txt", "text/plain", 3, 0, 0, 0]]	\N	\N	\N	\N	\N
133609656646893568	4	4	\N	\N	f	[[":blossom:", 1, 133609379516645376]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:08.059179+00	\N
133609685583396864	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609686132850688, "chart.png", "image/png", 98, 16, 16, 0]]	\N	\N	\N	\N	{"blocks": "[{\\"type\\":\\"image\\",\\"element\\":{\\"type\\":\\"image\\",\\"alt\\":\\"Chart\\",\\"url\\":\\"/api/v1/block-images/Se1YKG6wieEBeI8gsN7Za8-QMTMzNjA5Njg0NjIyOTAxMjQ4LzEzMzYwOTY4NjEzMjg1MDY4OCNjIzEzMzYwOTY4NTU4MzM5Njg2NCMxMzM2MDk2ODQ2MjI5MDEyNDgjMzFhMmQ4YTktNTQ3NC00M2I3LTlmMzUtNDRmZDQ3MzQxYTE2\\",\\"file_id\\":\\"133609686132850688\\"}}]", "source": "{\\"blocks\\":[{\\"slack_file\\":{\\"id\\":\\"F10JKOIGFMQRK\\"},\\"alt_text\\":\\"Chart\\",\\"type\\":\\"image\\",\\"block_id\\":\\"c1c2be9357b1\\"}]}"}
133609690343931904	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609690742390784, "voice-message-20260501-120000.wav", "audio/wav", 4044, 0, 0, 500]]	\N	\N	\N	\N	\N
133609690343931904	2	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[133609694190108672, "plan.pdf", "application/pdf", 1420, 1280, 1656, 0, 360, 1280]]	\N	\N	\N	\N	\N
133609723537653760	1	35	\N	\N	f	\N	\N	\N	\N	\N	\N	{35,36,1799080643008,133609722551992320}	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:23.011028+00	\N
133609723537653760	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	\N
133609723537653760	3	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	2	1	\N	\N	\N	\N	\N	\N
133609723537653760	4	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	3	1	\N	\N	\N	\N	\N	\N
133609723537653760	5	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	4	1	\N	\N	\N	\N	\N	\N
133609723537653760	6	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	5	1	\N	\N	\N	\N	\N	\N
133609723537653760	7	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	6	1	\N	\N	\N	\N	\N	\N
133609723537653760	8	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	7	1	\N	\N	\N	\N	\N	\N
133609723537653760	9	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	8	1	\N	\N	\N	\N	\N	\N
133609723537653760	10	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	9	1	\N	\N	\N	\N	\N	\N
133609723537653760	11	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	10	1	\N	\N	\N	\N	\N	\N
133609723537653760	12	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	11	1	\N	\N	\N	\N	\N	\N
133609723537653760	13	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	12	1	\N	\N	\N	\N	\N	\N
133609723537653760	14	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	13	1	\N	\N	\N	\N	\N	\N
133609723537653760	15	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	14	1	\N	\N	\N	\N	\N	\N
133609723537653760	16	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	15	1	\N	\N	\N	\N	\N	\N
133609723537653760	17	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	16	1	\N	\N	\N	\N	\N	\N
133609723537653760	18	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	17	1	\N	\N	\N	\N	\N	\N
133609723537653760	19	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	18	1	\N	\N	\N	\N	\N	\N
133609723537653760	20	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	19	1	\N	\N	\N	\N	\N	\N
133609723537653760	21	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	20	1	\N	\N	\N	\N	\N	\N
133609723537653760	22	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	21	1	\N	\N	\N	\N	\N	\N
133609723537653760	23	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	22	1	\N	\N	\N	\N	\N	\N
133609723537653760	24	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	23	1	\N	\N	\N	\N	\N	\N
133609723537653760	25	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	24	1	\N	\N	\N	\N	\N	\N
133609723537653760	26	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	25	1	\N	\N	\N	\N	\N	\N
133609723537653760	27	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	26	1	\N	\N	\N	\N	\N	\N
133609723537653760	28	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	27	1	\N	\N	\N	\N	\N	\N
133609723537653760	29	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	28	1	\N	\N	\N	\N	\N	\N
133609723537653760	30	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	29	1	\N	\N	\N	\N	\N	\N
133609723537653760	31	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	30	1	\N	\N	\N	\N	\N	\N
133609723537653760	32	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	31	1	\N	\N	\N	\N	\N	\N
133609723537653760	33	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	32	1	\N	\N	\N	\N	\N	\N
133609723537653760	34	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	33	1	\N	\N	\N	\N	\N	\N
133609723537653760	35	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	34	1	\N	\N	\N	\N	\N	\N
133609723537653760	36	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	35	1	\N	\N	\N	\N	\N	\N
133609734686113792	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"data": "{\\"cents\\":4200}"}
133609734686113792	2	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"data": "{\\"offer\\":3900}"}
133609734686113792	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"data": "{\\"reminder\\":1}"}
133609749093548032	1	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:26.766603+00	{"stream_end": 1, "interrupted": false}
133609749093548032	2	11	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:32.689268+00	{"stream_end": 11, "interrupted": true}
133609749093548032	3	3	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:27.019504+00	{"poll": {"closed": false, "options": [["寿司", 2, [133609376681295872, 133609382385549312]], ["Ramen", 0, []], ["Curry", 1, [133609382385549312]]], "multiple": true, "anonymous": false}}
133609749093548032	4	5	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:27.130498+00	{"poll": {"closed": true, "options": [["寿司", 0, []], ["Ramen", 1, []], ["Curry", 0, []]], "multiple": false, "anonymous": true}}
133609749093548032	5	8	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:27.264658+00	{"confirmations": 1}
133609749093548032	6	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"forwarded": {"at": 1799080647458, "seq": 2, "room": 133609433887408128, "user": 133609382385549312, "files": [[133609753333989376, "map.png", "image/png", 3911, 600, 600, null, [360]]], "content": "The map"}}
133609749093548032	7	9	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:27.761789+00	{"links_removed": true}
133609749093548032	8	10	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:29.55046+00	{"links": [["http://receiver.invalid/page", "Cherry forecast", "満開", "Weather", "/api/v1/link-images/af893e16-299b-423f-9706-340812e52476"]]}
133609749093548032	9	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,133609379516645376}	\N	\N	\N	\N	\N	\N	\N	\N	\N
133609749093548032	10	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,133609379516645376}	\N	\N	\N	\N	\N	\N	\N	\N	\N
133609749093548032	11	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[0, 5, 0]]}
133609749093548032	12	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"call": {"users": [133609379516645376], "missed": true, "seconds": 0}}
133609749093548032	13	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	{"call": {"users": [133609379516645376, 133609382385549312], "missed": false, "seconds": 1}}
133609785378471936	1	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,133609784522833920}	\N	\N	\N	\N	\N	\N	\N	\N	\N
133609785378471936	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"streaming": true}
\.

COPY message_responses (room_id, seq, user_id, rev, choices, kind, vote_scope, credential) FROM STDIN;
133609440195641344	2	133609458969346048	1	2	/vote	774a6df6-b379-4a04-bdd5-6fc94243d2df	133609458969346048_s_133609462253486080
133609749093548032	3	133609376681295872	3	1	/vote	00000000-0000-0000-0000-000000000000	
133609749093548032	3	133609382385549312	2	5	/vote	00000000-0000-0000-0000-000000000000	
133609749093548032	4	133609382385549312	4	2	/vote	00000000-0000-0000-0000-000000000000	133609382385549312_s_133609385774546944
133609749093548032	5	133609379516645376	8	0	/confirmation	00000000-0000-0000-0000-000000000000	
133609749093548032	5	133609382385549312	6	1	/confirmation	00000000-0000-0000-0000-000000000000	
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
133609388635062272	1	133609394347704320	133609376681295872	fc090841-8f47-3014-a2a2-8fa420b33853	text	just the two of us	2027-01-04 16:36:01.954+00
133609388635062272	2	133609394481922048	133609378761670656	934b154b-8498-38f2-9416-7128ae9435ea	text	はい	2027-01-04 16:36:01.985+00
133609388635062272	3	133609748871249920	133609378761670656	536b6e08-e787-411f-bf34-fc1989501ddc	text	a notification is pending	2027-01-04 16:37:26.478+00
133609389654278144	1	133609392388964352	133609376681295872	42c5ee0c-4190-3d36-a03f-1d7b3831bc2d	text	Good morning!	2027-01-04 16:36:01.448+00
133609389654278144	2	133609392544153600	133609378761670656	b5a4af6d-4253-3ad0-8169-673fc616e3d8	text	おはようございます。今日の花見は何時からですか？	2027-01-04 16:36:01.523+00
133609389654278144	3	133609392661594112	133609379516645376	f88d983d-78f0-3685-ad61-32f02b31d996	text	🌸 12時に上野公園で👨‍👩‍👧‍👦	2027-01-04 16:36:01.549+00
133609389654278144	4	133609392808394752	133609376681295872	778adeea-1fc9-3471-817a-da566682643b	text	İstanbul'dan selamlar, ẞ, ﬁ, Ω ≠ Ω	2027-01-04 16:36:01.587+00
133609389654278144	5	133609392963584000	133609378761670656	dce3bed1-dc6a-3ddc-89fa-39c4c61a7113	text	مرحبا بالجميع، שלום	2027-01-04 16:36:01.624+00
133609389654278144	6	133609393118773248	133609379516645376	4c5579c4-c269-3797-b7da-3956a3876793	text	tabs\there, "quotes", back\\slash, C:\\new\\table	2027-01-04 16:36:01.662+00
133609389654278144	7	133609393202659328	133609376681295872	27850292-ab4d-3ce1-a115-d3cfc1958df4	text	two\nlines\r\nand a third	2027-01-04 16:36:01.682+00
133609389654278144	8	133609393286545408	133609378761670656	66e9a3b9-00e1-36a4-9038-a00593eefe18	text	が and é, two characters each; が and é, one each	2027-01-04 16:36:01.701+00
133609389654278144	9	133609393403985920	133609379516645376	222401ef-39c8-315f-b2f2-b643f528ed09	text	\\. \\N and a line of\n\\.\nits own	2027-01-04 16:36:01.73+00
133609389654278144	10	133609393563369472	133609376681295872	a39c297d-d073-360d-b20a-4686202b4a3b	text	𠮷野家で𩸽を食べた	2027-01-04 16:36:01.767+00
133609389654278144	11	133609393747918848	133609378761670656	a2e30664-28ab-390c-8a4a-f03df9d1c805	text	zero​width, no break	2027-01-04 16:36:01.811+00
133609389654278144	12	133609394003771392	133609379516645376	192b7fb0-f615-3695-b1bf-849f13c5791e	text	xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx	2027-01-04 16:36:01.871+00
133609389654278144	13	133609394158960640	133609382385549312	4a4c5292-0115-3d10-b16a-2b14f8c048a8	poll	{"question":"弁当？","options":[1,2]}	2027-01-04 16:36:01.909+00
133609390186954752	1	133609394670665728	133609379516645376	e1cdb2ea-85c2-38f0-8302-d5e29847d412	text	a room without a name	2027-01-04 16:36:02.029+00
133609390467973120	1	133609394817466368	133609382385549312	94d0052a-cdcd-3034-b37c-0c8b6dec9124	text	I am leaving	2027-01-04 16:36:02.066+00
133609390841266176	1	133609394926518272	133609382385549312	8d81a3ae-46e5-3bf4-82ce-367a5f2a1f9f	text	soon gone	2027-01-04 16:36:02.087+00
133609396772012032	1	133609398831415296	133609378761670656	62ed13e0-2011-4752-ab31-ef62e09dc6b9	text	final blueprint for @ken	2027-01-04 16:36:03.018+00
133609396772012032	2	133609399770939392	133609379516645376	c1524018-2bec-483d-8d75-58edb4e8053f	deleted	—	2027-01-04 16:36:03.247+00
133609396772012032	3	133609401243140096	133609376681295872	01af854a-8ae2-456f-a6f4-5cc3fc7979a7	text	@hana agreed?	2027-01-04 16:36:03.598+00
133609396772012032	4	133609401431883776	133609376681295872	b78dc25f-99bc-442d-97ae-317c29dba74b	text	no hurry	2027-01-04 16:36:03.643+00
133609396772012032	5	133609401796788224	133609376681295872	227c5d35-de3f-4e73-8713-1e0ac10db0b3	text	Where do we meet?	2027-01-04 16:36:03.731+00
133609396772012032	6	133609402065223680	133609379516645376	e59ab5e0-131f-46db-b465-f1cda1e203c0	text	上野	2027-01-04 16:36:03.794+00
133609396772012032	7	133609402300104704	133609378761670656	eae06e2f-b267-47ac-8d26-25bc34b97817	text	Yes	2027-01-04 16:36:03.85+00
133609396772012032	8	133609411619848192	133609379516645376	9b29119b-fe84-4a1e-a616-bd31d66453ba	file	桜.png\nnotes.txt	2027-01-04 16:36:06.073+00
133609396772012032	9	133609500929163264	133609500572647424	00000000-0000-0000-0000-000000000001	text	Goodbye	2027-01-04 16:36:27.363+00
133609396772012032	10	133609642696638464	133609382385549312	38c99a82-f4da-46fe-aa4b-dc54788fd893	file	linked.txt	2027-01-04 16:37:01.163+00
133609412425154560	1	133609413700222976	133609379516645376	1d9d4c14-537c-459d-af4f-c8d3f1d7a253	deleted	—	2027-01-04 16:36:06.568+00
133609415231143936	1	133609415902232576	133609379516645376	7e6ccd40-4f99-43f9-9cb0-dd848afc25da	text	That was all.	2027-01-04 16:36:07.093+00
133609416837562368	1	133609422424375296	133609419735826432	00000000-0000-0000-0000-000000000002	text	Deploy now?	2027-01-04 16:36:08.649+00
133609416837562368	2	133609424014016512	133609423787524096	30054dab-ea85-4970-91d2-7ff75feaa282	text	Build **passed**	2027-01-04 16:36:09.017+00
133609416837562368	3	133609424756408320	133609424311812096	39d23bbd-e299-4b53-970a-ce6b24896e45	text	Disk	2027-01-04 16:36:09.204+00
133609416837562368	4	133609426123751424	133609379516645376	f2d3cadf-153c-4718-a815-6768486171ef	text	delivered once	2027-01-04 16:36:09.524+00
133609433887408128	1	133609434709491712	133609432780111872	f3f64260-d016-30ff-a98f-99cca6b9a9a5	text	from before	2026-05-01 01:46:40+00
133609433887408128	2	133609752973279232	133609382385549312	14d1884d-8341-47a9-877f-a58f22f65f8c	deleted	—	2027-01-04 16:37:27.458+00
133609440195641344	1	133609454359805952	133609438782160896	cc0eda78-c6cb-43bd-9a61-274032d3ea8b	file	clean.bin	2027-01-04 16:36:16.263+00
133609440195641344	2	133609462731636736	133609438782160896	1be0b376-f58e-4b63-b7bf-54d506de5544	text	Satisfied?	2027-01-04 16:36:18.258+00
133609600459997184	1	133609602464874496	133609382385549312	ce5b5651-fa2c-459b-9d95-afe01ea818c1	text	Buy now!	2027-01-04 16:36:51.561+00
133609611725897728	1	133609616436101120	133609376681295872	f211fdd6-6a1b-40fc-9ac9-5a2132485bc4	text	Welcome, @designers	2027-01-04 16:36:54.904+00
133609656646893568	1	133609659205419008	133609650728730624	5bb86217-953b-4c87-91d9-5be7f23e4b8e	text	**Ship** it?	2027-01-04 16:37:05.102+00
133609656646893568	2	133609659968782336	133609650728730624	62dad555-babf-43fe-9849-e75776f99817	text	**Tests**\nAll passed	2027-01-04 16:37:05.282+00
133609656646893568	3	133609665266188288	133609650728730624	7c6be1b1-eeb9-3c17-b122-10e7a9fa960d	file	log.txt	2027-01-04 16:37:06.546+00
133609656646893568	4	133609670932692992	133609379516645376	468d5b3f-5b87-4a4d-b675-2b5a2eed51e1	text	while the bots were offline	2027-01-04 16:37:07.891+00
133609674841784320	1	133609675261214720	133609379516645376	d44f49cb-c9f0-436e-b2aa-09edab586806	text	The printer is jammed	2027-01-04 16:37:08.93+00
133609685583396864	1	133609687189815296	133609684622901248	31a2d8a9-5474-43b7-9f35-44fd47341a16	text	Chart	2027-01-04 16:37:11.767+00
133609690343931904	1	133609691090518016	133609379516645376	1acc4e08-0404-4b79-9475-7b4f33f43816	file	voice-message-20260501-120000.wav	2027-01-04 16:37:12.701+00
133609690343931904	2	133609714616369152	133609379516645376	11cd9da2-bdad-4067-b8df-d3d0d4dbd3f0	file	plan.pdf	2027-01-04 16:37:18.308+00
133609723537653760	1	133609723646705664	133609722551992320	d5c90aa2-5c5d-41a4-acf4-7c78e3d205b8	text	Ask me anything	2027-01-04 16:37:20.466+00
133609723537653760	2	133609727253807104	133609722551992320	d33cf5c7-5f9e-46bc-8b53-89e73d64d401	text	Answer 1	2027-01-04 16:37:21.326+00
133609723537653760	3	133609727467716608	133609722551992320	8706e087-5ab4-4752-9347-7509cad10d46	text	Answer 2	2027-01-04 16:37:21.377+00
133609723537653760	4	133609727685820416	133609722551992320	4cf333a9-f4b2-47aa-baef-794bae8adb10	text	Answer 3	2027-01-04 16:37:21.429+00
133609723537653760	5	133609727891341312	133609722551992320	7a95b0f3-fafe-4dd6-8f2d-5d0d1ab43e35	text	Answer 4	2027-01-04 16:37:21.478+00
133609723537653760	6	133609728151388160	133609722551992320	c4ed6861-3c84-41c4-acc3-39b02dc33cf7	text	Answer 5	2027-01-04 16:37:21.539+00
133609723537653760	7	133609728444989440	133609722551992320	1d989259-72d0-4280-b1ac-0172f17f53bf	text	Answer 6	2027-01-04 16:37:21.606+00
133609723537653760	8	133609728906362880	133609722551992320	75b21645-f9a5-4e0d-8c02-dd7780255b27	text	Answer 7	2027-01-04 16:37:21.719+00
133609723537653760	9	133609729162215424	133609722551992320	93258a69-6789-4d7f-9018-5181eb1b32dc	text	Answer 8	2027-01-04 16:37:21.779+00
133609723537653760	10	133609729485176832	133609722551992320	0880b6f8-c6b4-4d32-9fed-48e561f4ffb9	text	Answer 9	2027-01-04 16:37:21.853+00
133609723537653760	11	133609729745223680	133609722551992320	352a5029-13b4-4eff-8833-9c2e8db3d677	text	Answer 10	2027-01-04 16:37:21.919+00
133609723537653760	12	133609730030436352	133609722551992320	b8a923f2-37ec-44bb-b95f-91ca58b5084d	text	Answer 11	2027-01-04 16:37:21.987+00
133609723537653760	13	133609730198208512	133609722551992320	18c86cc2-a072-4c2f-b5ec-6baf0979fbd2	text	Answer 12	2027-01-04 16:37:22.028+00
133609723537653760	14	133609730391146496	133609722551992320	11b39983-eaef-4f89-91fb-8a9c016c0c08	text	Answer 13	2027-01-04 16:37:22.073+00
133609723537653760	15	133609730638610432	133609722551992320	80e3ae55-32a8-41de-a920-e3012fa9136c	text	Answer 14	2027-01-04 16:37:22.13+00
133609723537653760	16	133609730751856640	133609722551992320	80b8f3d4-b103-4c38-b23d-9cdaa0406ae0	text	Answer 15	2027-01-04 16:37:22.159+00
133609723537653760	17	133609730860908544	133609722551992320	4f9cefe0-a296-4565-bf2e-52fad4f73e31	text	Answer 16	2027-01-04 16:37:22.186+00
133609723537653760	18	133609731020292096	133609722551992320	2e95c9e4-2e38-465d-a6fa-c40a167891d6	text	Answer 17	2027-01-04 16:37:22.224+00
133609723537653760	19	133609731129344000	133609722551992320	1f03b758-bc55-4e14-9c33-6247ea861be2	text	Answer 18	2027-01-04 16:37:22.248+00
133609723537653760	20	133609731259367424	133609722551992320	d4d5452e-ce4d-4380-a658-8030ca9ea9c3	text	Answer 19	2027-01-04 16:37:22.281+00
133609723537653760	21	133609731494248448	133609722551992320	47bcb9e5-b0cd-455b-b8d6-4e67f4834db0	text	Answer 20	2027-01-04 16:37:22.336+00
133609723537653760	22	133609731695575040	133609722551992320	aa518407-7ee4-47d5-adf3-1c49de1634f6	text	Answer 21	2027-01-04 16:37:22.385+00
133609723537653760	23	133609731930456064	133609722551992320	316281dc-3ed9-4e6c-8cb3-3579d1ee817c	text	Answer 22	2027-01-04 16:37:22.44+00
133609723537653760	24	133609732144365568	133609722551992320	34bcc341-d645-466b-a31f-150ece920f1c	text	Answer 23	2027-01-04 16:37:22.491+00
133609723537653760	25	133609732312137728	133609722551992320	e4bbddc8-d111-4d73-8e55-e6696eec56b4	text	Answer 24	2027-01-04 16:37:22.532+00
133609723537653760	26	133609732454744064	133609722551992320	52da129f-6e87-4234-8016-91eeeeee23bc	text	Answer 25	2027-01-04 16:37:22.566+00
133609723537653760	27	133609732572184576	133609722551992320	d125089c-3041-421b-9b46-446be2aaba33	text	Answer 26	2027-01-04 16:37:22.593+00
133609723537653760	28	133609732706402304	133609722551992320	3d894f0f-7982-4dee-8379-a0ca18eb19b8	text	Answer 27	2027-01-04 16:37:22.626+00
133609723537653760	29	133609733113249792	133609722551992320	e5616670-8d12-4730-bbbd-974a8888875e	text	Answer 28	2027-01-04 16:37:22.722+00
133609723537653760	30	133609733301993472	133609722551992320	4fd1ed15-6ccf-41f3-8213-e1ca12854386	text	Answer 29	2027-01-04 16:37:22.768+00
133609723537653760	31	133609733532680192	133609722551992320	dda5fb3e-2a6f-4e9c-8e93-ccd230d24f92	text	Answer 30	2027-01-04 16:37:22.821+00
133609723537653760	32	133609733704646656	133609722551992320	c9dbfe2e-6f89-4357-aede-d64c21035c35	text	Answer 31	2027-01-04 16:37:22.864+00
133609723537653760	33	133609733847252992	133609722551992320	ce0331ef-4a6b-424e-8af3-ac9ba948960f	text	Answer 32	2027-01-04 16:37:22.896+00
133609723537653760	34	133609734040190976	133609722551992320	16e6a93f-0005-43bb-82f3-236a070bb000	text	Answer 33	2027-01-04 16:37:22.943+00
133609723537653760	35	133609734178603008	133609722551992320	c40925e5-c11a-42bb-b70c-f20811d71569	text	Answer 34	2027-01-04 16:37:22.977+00
133609723537653760	36	133609734308626432	133609722551992320	b0893f51-3b8d-4b1c-ad86-ed9c8c0e6b6f	text	Answer 35	2027-01-04 16:37:23.008+00
133609734686113792	1	133609734828720128	133609734539313153	0c050259-0863-46ae-b4f3-f48d91d5eae6	shop.paid	Payment received	2027-01-04 16:37:23.131+00
133609734686113792	2	133609740981764096	133609734539313152	6a0a5c7e-70cd-4976-81d6-243c04cc7ff0	text	while the backend was offline	2027-01-04 16:37:24.599+00
133609734686113792	3	133609770979426304	133609734539313152	cc327668-9e5a-4897-8e10-2e57464e061a	text	Any news?	2027-01-04 16:37:31.601+00
133609747524878336	1	133609747738787840	133609747139002368	6b8e8f24-5060-4fd4-af44-7862d29cf39d	text	Before the restart	2027-01-04 16:37:26.209+00
133609747524878336	2	133609748074332160	133609747139002368	656aeb56-7fa4-4ae2-8b69-67bacbbb151d	text	After the restart	2027-01-04 16:37:26.288+00
133609749093548032	1	133609749517172736	133609419735826432	f3c3ca5a-7a6d-4dcd-bac1-39230ddaa515	text	The build has passed.	2027-01-04 16:37:26.634+00
133609749093548032	2	133609750465085440	133609419735826432	84bf660f-afbe-4d41-944e-c95caf6bfd25	text	The build	2027-01-04 16:37:26.853+00
133609749093548032	3	133609750750298112	133609379516645376	17212194-077d-46cd-8420-7de98c52a01d	text	Lunch?	2027-01-04 16:37:26.926+00
133609749093548032	4	133609751262003200	133609379516645376	8222ef0c-18a6-4def-9be4-4f219dd24112	text	Dinner?	2027-01-04 16:37:27.044+00
133609749093548032	5	133609751727570944	133609376681295872	e49240d0-fe77-4ccb-ac71-da83c70effa4	text	Please confirm	2027-01-04 16:37:27.161+00
133609749093548032	6	133609753304629248	133609382385549312	70d4f0d3-d9a2-40b2-8a1c-b7d2fb62289f	text	FYI	2027-01-04 16:37:27.537+00
133609749093548032	7	133609754042826752	133609379516645376	2a3a19ae-fafb-4b24-b811-3fe021adc70c	text	http://receiver.invalid/page	2027-01-04 16:37:27.711+00
133609749093548032	8	133609754353205248	133609379516645376	0616c752-d4f4-4dd7-8417-0353fc9c4286	text	http://receiver.invalid/page	2027-01-04 16:37:27.787+00
133609749093548032	9	133609761894563840	133609382385549312	4e6bc6c3-b581-40c4-a7e5-9ac692605084	text	@hana first	2027-01-04 16:37:29.582+00
133609749093548032	10	133609762183970816	133609382385549312	25cdc942-aa82-4a8a-94fa-0f1520068b28	text	@hana second	2027-01-04 16:37:29.653+00
133609749093548032	11	133609764021075968	133609376681295872	e1ee8d6d-b7b8-4d2f-98b6-23ed1e81558a	text	@here can we talk?	2027-01-04 16:37:30.086+00
133609749093548032	12	133609764914462720	133609379516645376	5499eac3-60c0-4d15-af64-e07a6dcec4d6	call	Missed call	2027-01-04 16:37:30.291+00
133609749093548032	13	133609769654026240	133609379516645376	10f39de4-a311-4198-80fd-07ecf62492fb	call	Call ended (0:01)	2027-01-04 16:37:31.431+00
133609749093548032	14	133609770979426305	133609382385549312	b1500d88-6435-467a-a36f-712e3a105cbd	text	Sent on schedule	2027-01-04 16:37:31.608+00
133609749093548032	15	133609780093648896	133609376681295872	6d3cccc4-9519-42db-b224-e922980350b7	text	来期の予算です	2027-01-04 16:37:33.924+00
133609780840235008	1	133609781033172992	133609379516645376	a8524bfb-3c1c-4d11-b534-86af547ae9f4	text	A note to self	2027-01-04 16:37:34.14+00
133609785378471936	1	133609785693044736	133609782253715456	73a8b1f0-c855-4c25-9f78-8a02338ea93d	text	@jiro are you there?	2027-01-04 16:37:35.258+00
133609785378471936	2	133609822829412352	133609782253715456	07e8702f-c17a-4b63-9629-c8a1ed29e1be	text	http://receiver.invalid/page	2027-01-04 16:37:44.113+00
133609785378471936	3	133609823282397184	133609419735826432	0a519825-ff0e-4e73-b205-55a822e9ea30	text	Writing…	2027-01-04 16:37:44.218+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
133609388635062272	3	0
133609389654278144	13	0
133609390186954752	1	0
133609390467973120	1	0
133609390841266176	1	0
133609396772012032	10	10
133609412425154560	1	4
133609415231143936	1	0
133609416837562368	4	0
133609433887408128	2	1
133609440195641344	2	1
133609600459997184	1	0
133609611725897728	1	0
133609656646893568	4	4
133609674841784320	1	0
133609685583396864	1	0
133609690343931904	2	0
133609723537653760	36	35
133609734686113792	3	0
133609747524878336	2	0
133609749093548032	15	11
133609780840235008	1	0
133609785378471936	3	0
\.

COPY missed_messages (missed_id, user_id, room_id, after_seq, to_seq, not_before, due_at) FROM STDIN;
4	133609379516645376	133609749093548032	8	9	2027-01-04 16:35:34.830408+00	2027-01-04 16:37:30.687+00
5	133609379516645376	133609749093548032	9	10	2027-01-04 16:35:34.830408+00	2027-01-04 16:37:30.687+00
6	133609379516645376	133609749093548032	10	11	2027-01-04 16:35:34.830408+00	2027-01-04 16:37:31.701+00
7	133609379516645376	133609780840235008	0	1	2027-01-04 16:35:34.830408+00	2027-01-04 16:37:35.738+00
8	133609784522833920	133609785378471936	0	1	2027-01-04 16:35:34.830408+00	2027-01-04 16:37:36.752+00
\.

COPY notification_options (user_id, paused_until, large_channel_level, keywords, keywords_since, keywords_changed_at, keywords_rev) FROM STDIN;
133609382385549312	2027-01-05 16:37:34.063+00	all	{予算}	2027-01-04 16:37:33.893+00	2027-01-04 16:37:33.893+00	1799080653907447
\.

COPY notification_rule_history (user_id, rule, subject_id, thread_seq, notify, muted_until, follows, valid_from, valid_until) FROM STDIN;
133609378761670656	room_members	133609389654278144	\N	\N	\N	\N	\N	2027-01-04 16:37:26.384464+00
133609378761670656	user_blocks	133609379516645376	\N	\N	\N	\N	2027-01-04 16:36:52.709581+00	2027-01-04 16:36:52.750554+00
133609379516645376	room_members	133609608957657088	\N	none	2099-01-01 00:00:00+00	\N	\N	2027-01-04 16:36:53.333565+00
133609379516645376	room_members	133609608957657088	\N	\N	\N	\N	\N	2027-01-04 16:36:53.321677+00
133609379516645376	thread_followers	133609396772012032	5	\N	\N	t	\N	2027-01-04 16:36:03.917064+00
133609382385549312	notification_options	\N	\N	\N	2027-01-05 16:37:34.063+00	\N	\N	2027-01-04 16:37:34.08267+00
133609382385549312	notification_options	\N	\N	\N	\N	\N	\N	2027-01-04 16:37:34.071253+00
\.

COPY notification_settings (user_id, notify, quiet_from, quiet_to, time_zone, quiet_days, inserted_at) FROM STDIN;
133609376681295872	mentions	22:00:00	07:00:00	Asia/Tokyo	\N	2027-01-04 16:37:26.369607+00
133609379516645376	all	23:00:00	06:00:00	UTC	67	2027-01-04 16:36:02.993126+00
\.

COPY oauth_clients (client_id, name, redirect_uris, secret_hash, expires_at) FROM STDIN;
jlrphchisyr8v0c5c99us4sagjyo1os	public client	{https://assistant.example/callback}	\N	2028-01-04 16:37:02.885761+00
r9tphws4qot8jlgkkz8jqddejqr1a1e	confidential client	{https://assistant.example/callback}	K7yTgWpvz-Ewvx5tLuiX1m3anRQumR_hESKRJjeOILc	2028-01-04 16:37:02.520335+00
\.

COPY oauth_grants (token_id, client_id, code_challenge, not_after, family_hash, generation, rotated_at, retries) FROM STDIN;
133609647390064640	r9tphws4qot8jlgkkz8jqddejqr1a1e	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	oUINX91Lghl4z1MsfjE0DDjKrmngYTGhuDOrq6-TpRg	1	2027-01-04 16:37:02.467791+00	1
133609648702881792	jlrphchisyr8v0c5c99us4sagjyo1os	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	2027-02-03 16:36:59+00	YrPtDE_oEbqy4tEeH6b6Mc60wmTPzhRmls8YtK_pGCM	0	\N	0
133609650405769216	jlrphchisyr8v0c5c99us4sagjyo1os	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	\N	0	\N	0
\.

COPY oauth_tokens (access_hash, refresh_hash, token_id, generation, scope, access_expires_at) FROM STDIN;
8hK5fhXWpr4QucW537BM-4LpZcdRUtBzzyVnyyO1x7Y	AVhITbgRf-UUWv6jkaSyoBvuiyTr50XeYVAsuPD9Ya0	133609647390064640	0	write	2027-01-04 17:37:02.411448+00
ATXdn_e-gQLSBaPPIt5wYoopYE0MjsVTYCj2vHHyq-Q	52rRbghbCKnp3JnjxQKqpzGR3wv4O-4-qBrKcO6qtn8	133609648702881792	0	read	2027-01-04 17:37:02.693141+00
DQzPMLm3OSGaEeA2ZHRoGj5Uo336dDsHPT-c4Egkxqs	BagJraxzjiIjyq_CLxTHMCAUNCTPhkaNCq0btiJo6dM	133609647390064640	1	write	2027-01-04 17:37:02.467727+00
q7VC-n40ZqyzGaJndlUjpc_Qw2ACEhWv8CFQyxXlfOs	ETkdyJpVg97r902zq93AdydnRF-FtyVPkHbwj-w8_5w	133609647390064640	1	write	2027-01-04 17:37:02.509903+00
\.

COPY outdated_threads (room_id, thread_seq, changed_at) FROM STDIN;
133609723537653760	1	2027-01-04 16:37:23.009064+00
\.

COPY passkeys (passkey_id, user_id, credential_id, public_key, sign_count, backup_eligible, name, created_at, last_used_at) FROM STDIN;
133609481559867392	133609376681295872	7s5kmSNriyIulhX6vYfovg	AAAAAAAAAAAAAAAAAAAAAAAQ7s5kmSNriyIulhX6vYfovqUBAgMmIAEhWCCl0Lw0FejwHllbIaMfLvuDn4gTE2jiOBJQm0fdlUqqGCJYIMmpM5a8X2TaUM5jTPUJLMTb3Ix3WDVB0zwyQyAUa5vs	1	f	Java-http-client/25.0.3	2027-01-04 16:36:22.748645+00	\N
\.

COPY pictures (picture_id, user_id, small, large) FROM STDIN;
Tj_AdWcfQ9LjwAbhCtF_Eg	133609379516645376	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9
\.

COPY profiles (user_id, reading, status_emoji, status_text, status_until, work_days, work_from, work_to, time_zone, picture_id, job_title, department, phone, job_title_source, department_source, phone_source, job_key, data) FROM STDIN;
133609379516645376	はな	🌴	休暇中	2027-01-05 16:36:02.558808+00	123	09:00:00	17:30:00	Asia/Tokyo	Tj_AdWcfQ9LjwAbhCtF_Eg	\N	\N	\N	\N	\N	\N	\N	\N
133609382385549312	\N	\N	\N	\N	\N	\N	\N	\N	\N	Gardener	造園部	+81 3 5550 0100	\N	\N	\N	\ngardener\n造園部\n	\N
133609617941856256	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	Sales	\N	\N	scim	\N	\nsales\n	\N
133609618684248064	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
133609623990042625	\N	\N	\N	\N	\N	\N	\N	\N	\N	Accountant	\N	\N	ldap	\N	\N	\naccountant\n	\N
133609689224052736	\N	\N	\N	\N	\N	\N	\N	\N	\N	Florist	\N	555-0142	scim	\N	scim	\nflorist\n	\N
133609734539313152	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"rating":4.8}
133609734539313153	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"rating":4.8}
\.

COPY push_devices (user_id, device_id, kind, address, public_key, secret, language, sign_in, created_at, payload, inserted_at) FROM STDIN;
133609376681295872	phone-0	log	phone-0	\N	\N	en	phone-0	2027-01-04 16:37:26.436263+00	notification	2027-01-04 16:37:26.436475+00
133609379516645376	phone-2	log	phone-2	\N	\N	en	phone-2	2027-01-04 16:37:29.725168+00	notification	2027-01-04 16:37:29.725261+00
133609380946903040	phone-3	webpush	https://push.invalid/kenta	BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4	BTBZMqHH6r4Tts7J_aSIgg	ja	phone-3	2027-01-04 16:37:26.417447+00	notification	2027-01-04 16:37:26.418273+00
133609783541366784	phone-13	log	phone-13	\N	\N	en	phone-13	2027-01-04 16:37:35.22568+00	notification	2027-01-04 16:37:35.225774+00
133609784522833920	phone-14	log	phone-14	\N	\N	en	phone-14	2027-01-04 16:37:35.243501+00	notification	2027-01-04 16:37:35.243756+00
\.

COPY push_log (user_id, room_id, device_id, entries, updated_at) FROM STDIN;
133609376681295872	133609388635062272	phone-0	[["quiet_hours", null, 1799080561985, 3, 1799080646895]]	2027-01-04 16:37:26.895+00
133609783541366784	133609785378471936	phone-13	[["accepted", null, 1799080655258, 1, 1799080655432]]	2027-01-04 16:37:35.432+00
133609784522833920	133609785378471936	phone-14	[["accepted", null, 1799080655258, 1, 1799080655432], ["accepted", null, 1799080655258, 2, 1799080665571]]	2027-01-04 16:37:45.571+00
\.

COPY push_notices (room_id, user_id, device_id, newest_seq, told_seq, since, due_at, attempts, named_seq) FROM STDIN;
133609388635062272	133609376681295872	phone-0	3	0	2027-01-04 16:37:26.478+00	2027-01-04 22:00:00+00	0	\N
133609785378471936	133609784522833920	phone-14	2	2	2027-01-04 16:37:45.573+00	2027-01-04 16:37:55.57+00	0	\N
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
133609396772012032	1	133609376681295872	👍	3	t
133609396772012032	1	133609379516645376	👍	4	t
133609396772012032	1	133609382385549312	:blossom:	7	t
133609396772012032	1	133609382385549312	👍	6	f
133609656646893568	1	133609650728730624	🚀	2	t
133609656646893568	4	133609379516645376	:blossom:	4	t
\.

COPY recovery_codes (user_id, hash) FROM STDIN;
133609471506120704	4oRoSfEn80aOAu-4I52ZU_37cWC9TSWxfzrY9yjYR2Q
133609471506120704	8rpeuYG6i92MJYISQriLptP-s3WO99ebaCheyQS-ScI
133609471506120704	ChCEKAa7It5hcuV6kmB_Re7ozYu6-E7LHWU2V_ZSMzY
133609471506120704	IC1LgbC7Hy8VIDxJeTde0WrTSCjqE70pARTGvGr3bFQ
133609471506120704	PRxinYHrGgbTaAZmMi_KL6-vT1lZuGPKxCUcxyDRM4o
133609471506120704	U-tpk2c1nggaWKZwy94qbQ1wjfAfmgOIG2a7AMN5UVQ
133609471506120704	_wE9RD9KHmgiyXJXodYMqJsLEcgJtbMVy4fwBdFKpIA
133609471506120704	sMUpZajEqDvRQzFiuwLfylcib3bm-E9FSxrhr_RVbhA
133609471506120704	v_I82F1q2v44wRJN9boiqrk15cuKJVfyPGTt0XAcujg
133609471506120704	wj9VXazQPSqUVJlVFNckGcNE0S6enjG2En7la1EnA1k
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network, sign_in_method, authenticated_at, provider, provider_session_id) FROM STDIN;
133609377213972480	133609376681295872	phone-0	2027-01-04 16:35:57.870354+00	\N	Java-http-client/25.0.3	127.0.0.1	two_factor	2027-01-04 16:35:57.832764+00	\N	\N
133609378837168128	133609378761670656	phone-1	2027-01-04 16:35:58.257256+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:35:58.254831+00	\N	\N
133609379608920064	133609379516645376	phone-2	2027-01-04 16:35:58.441704+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:35:58.436627+00	\N	\N
133609381009817600	133609380946903040	phone-3	2027-01-04 16:35:58.775212+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:35:58.7717+00	\N	\N
133609382461046784	133609382385549312	phone-4	2027-01-04 16:35:59.121288+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:35:59.116105+00	\N	\N
133609385774546944	133609382385549312	phone-4	2027-01-04 16:35:59.911375+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:35:59.88534+00	\N	\N
133609386818928640	133609382385549312	borrowed	2027-01-04 16:36:00.160714+00	2027-01-04 16:36:00.19586+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:00.154837+00	\N	\N
133609439054790656	133609438782160896	phone-5	2027-01-04 16:36:12.614892+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:12.588686+00	\N	\N
133609452057133056	133609438782160896	dd8f404b-e463-4662-a261-09d26fa42f79	2027-01-04 16:36:15.714099+00	\N	Java-http-client/25.0.3	127.0.0.1	sso	2027-01-04 16:36:15.397306+00	company	session-of-helper
133609459204227072	133609458969346048	phone-6	2027-01-04 16:36:17.418255+00	2027-01-04 16:36:18.088507+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:17.4152+00	\N	\N
133609462253486080	133609458969346048	4dcc8f7d-6e88-476e-b365-b7a3e81be493	2027-01-04 16:36:18.14511+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:18.131292+00	\N	\N
133609471602589696	133609471506120704	65ed8b9f-f404-4aae-891d-d46962c6b68c	2027-01-04 16:36:20.374349+00	\N	Java-http-client/25.0.3	127.0.0.1	two_factor	2027-01-04 16:36:20.368474+00	\N	\N
133609487331229696	133609487104737280	b09c31e6-b975-48e4-91d0-be594d9ff0b9	2027-01-04 16:36:24.124883+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:24.119797+00	\N	\N
133609489432576000	133609489378050048	3d048426-2777-468a-bec6-dbdf140a595a	2027-01-04 16:36:24.625768+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:24.624066+00	\N	\N
133609498353860608	133609498223837184	b682d292-caff-4a26-8a83-e27241abf782	2027-01-04 16:36:26.752506+00	2027-01-04 16:36:26.80158+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:26.748168+00	\N	\N
133609614531887104	133609614481555456	phone-7	2027-01-04 16:36:54.451853+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:54.451156+00	\N	\N
133609617459511296	133609379516645376	35772bca-40a5-4a94-9588-8329eb5f9b37	2027-01-04 16:36:55.14902+00	\N	Java-http-client/25.0.3	127.0.0.1	sso	2027-01-04 16:36:55.031407+00	company	\N
133609629253894144	133609623990042625	8bb9a37c-2634-46c2-9c76-ab658b854d8e	2027-01-04 16:36:57.961444+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:57.95479+00	\N	\N
133609630575099904	133609623990042626	86308e9e-6db5-4595-b6d3-78ac7491153b	2027-01-04 16:36:58.276835+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:58.262729+00	\N	\N
133609635004284928	133609623990042626	c3ebec9d-9b06-417c-ad5f-13b4bdebef58	2027-01-04 16:36:59.332667+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:36:59.305642+00	\N	\N
133609639890649088	133609639689322496	phone-8	2027-01-04 16:37:00.497671+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:00.486704+00	\N	\N
133609722627489792	133609722551992320	phone-9	2027-01-04 16:37:20.223707+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:20.221487+00	\N	\N
133609723453767680	133609723399241728	phone-10	2027-01-04 16:37:20.420978+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:20.417719+00	\N	\N
133609747382272000	133609747139002368	phone-11	2027-01-04 16:37:26.125131+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:26.108046+00	\N	\N
133609782316630016	133609782253715456	phone-12	2027-01-04 16:37:34.454489+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:34.447803+00	\N	\N
133609783629447168	133609783541366784	phone-13	2027-01-04 16:37:34.767456+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:34.763199+00	\N	\N
133609784581554176	133609784522833920	phone-14	2027-01-04 16:37:34.994655+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:34.993544+00	\N	\N
133609785286197248	133609785147785216	phone-15	2027-01-04 16:37:35.162749+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:35.159199+00	\N	\N
133609787580481536	133609787567898624	phone-16	2027-01-04 16:37:35.709683+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-04 16:37:35.709257+00	\N	\N
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
-6pAAhdL7FaPpOKfwLXlpvjcWTLP8hW5fX0CezMAYe8	133609459204227072	2027-02-03 16:36:17.418255+00	\N
-Gsow4q1kq7MRf7R2-DoEn9VJfmTuK8eVfK_JZysc8Y	133609722627489792	2027-02-03 16:37:20.223707+00	\N
2vvWwhBNpYLYiX3k2tKDud-MVmP-udMNAUsc98qFDYI	133609381009817600	2027-02-03 16:35:58.775212+00	\N
3D5RM4He81qvXSViMRIMz5at1BpmgZ3WFRqdM9VPr-4	133609487331229696	2027-02-03 16:36:24.124883+00	\N
3bHcXOoua90kxnEo_ekfoYW6zeysCtkc38ZI-PLGRGo	133609787580481536	2027-02-03 16:37:35.709683+00	\N
4BuL80N_M3Mdl0c-f3iSMiRKm4wavGJaSHcK0wvaH7g	133609630575099904	2027-02-03 16:36:58.276835+00	\N
4V8uwtDm4Jr9rgpdY9eIKjjRBZq98dDHt8b44Oh1SGc	133609379608920064	2027-02-03 16:35:58.441704+00	2027-01-04 16:36:00.21458+00
5F0dO0pRbDzDwaP7rKIAO_Tlrpg60h-R0pfhiqN_M7M	133609747382272000	2027-02-03 16:37:26.125131+00	\N
DBLEUzoMSGeQcNBlyXhJnv5Kqp4OR9C9-YfTTXM2DRc	133609617459511296	2027-02-03 16:36:55.14902+00	\N
DPg_qkAIC0grmMtx3Wdk4lmObOg7TXItnzoBA92tdhA	133609784581554176	2027-02-03 16:37:34.994655+00	\N
Je1zUumEhEcnnRM5nk8PiP9xKmk2pnDu3ea8QmJSpuo	133609635004284928	2027-02-03 16:36:59.332667+00	\N
LUI_GnSn8oTkZyQXRekRuag9HaAHusFnn2oznxn_Eto	133609462253486080	2027-02-03 16:36:18.14511+00	\N
NzHACmJQFvbwQ8mv4CFGryh47pV63h7Ra_ms2DvkF_I	133609785286197248	2027-02-03 16:37:35.162749+00	\N
OtgZSZQ672SxKyV69XJUu4bHTWUWoT7EDc59Z9Euitw	133609379608920064	2027-02-03 16:36:00.21458+00	\N
TKhXjw83QjoDmhmhZqLm1nhpy91FiEmketZEbaWALh4	133609498353860608	2027-02-03 16:36:26.752506+00	\N
TfAOlkUHg3kbadhtTFSNLTAuOO0VVZ8XRR2S6kuThM0	133609783629447168	2027-02-03 16:37:34.767456+00	\N
a_s4RcSFNdqsj-W8NyCuPJ5pWNeSuXePmIfwuOFc5lM	133609385774546944	2027-02-03 16:35:59.911375+00	\N
b1Q15vEkXcRhWV4H61xipKkrUcXJU-s96EvOuuTV5mI	133609614531887104	2027-02-03 16:36:54.451853+00	\N
gZcEZjdU487sfPjuytZuEFnV8L9F20qez1uYppYkFuc	133609629253894144	2027-02-03 16:36:57.961444+00	\N
hXpRJel7oAjHrnz51b_0opXC5HO4gR1PqNU-hQzaB-Y	133609489432576000	2027-02-03 16:36:24.625768+00	\N
j_Kz7auIjGDWQiOnCJM0ZllYqf_axajOGZ2jFVjrIYw	133609378837168128	2027-02-03 16:35:58.257256+00	\N
lVH0eS6T0Z8ohvSj6sjBHUvjvLqtLQ5T4NilMKZq3cs	133609386818928640	2027-02-03 16:36:00.160714+00	\N
mkdTJR68EDRAaWeEmENVUcBxaIP-iWfCwC2D1brKvrg	133609382461046784	2027-02-03 16:35:59.121288+00	\N
nOH7kUTGArhxCahx2-1r0pJa_MFpAbN_p9La9vxj0OM	133609782316630016	2027-02-03 16:37:34.454489+00	\N
poALWd-bDEQDlWy_Ca3H6J8bAL47rt3OtF_N9_589WE	133609452057133056	2027-02-03 16:36:15.714099+00	\N
wn8Rd2QKXkrq0EhZrH95WlWj3d7hraRmfYk28oJ7jkg	133609439054790656	2027-02-03 16:36:12.614892+00	\N
xFCRAzhEf2k3xJY8J6pXU1QtjtsJwS2OqTRbMVOq0nk	133609377213972480	2027-02-03 16:35:57.870354+00	\N
xiJDjjnx1gRaKmUBhyl7UyrR7UV8hFsEEOk6cxmsbwg	133609639890649088	2027-02-03 16:37:00.497671+00	\N
yTpzjB3GwTcge3Hftd-SuWSSPf12mWH7gjFOsV-rEmU	133609471602589696	2027-02-03 16:36:20.374349+00	\N
ys3ex1NbE3TViNf1sup2oVvS_HPxiB4sxKjmWxLYvJg	133609723453767680	2027-02-03 16:37:20.420978+00	\N
\.

COPY removed_files (file_id, removed_at) FROM STDIN;
133609411162669056	2027-01-04 16:36:06.125233+00
133609752440602624	2027-01-04 16:37:27.587146+00
\.

COPY reply_blocks (room_id, thread_seq, first_seq, covered_seq, seqs, author_ids) FROM STDIN;
133609723537653760	1	0	33	{2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18,19,20,21,22,23,24,25,26,27,28,29,30,31,32,33}	{133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320,133609722551992320}
\.

COPY reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, reason, state, created_at, room_deleted, retention_days, state_changed_at, snapshot) FROM STDIN;
133609602880110592	133609600459997184	1	133609602464874496	133609382385549312	text	Buy now!	2027-01-04 16:36:51.561+00	133609379516645376	Spam	open	2027-01-04 16:36:51.673966+00	f	\N	2027-01-04 16:36:51.68992+00	{"version": 1, "client_id": "ce5b5651-fa2c-459b-9d95-afe01ea818c1"}
133609603173711872	133609600459997184	1	133609602464874496	133609382385549312	text	Buy now!	2027-01-04 16:36:51.561+00	133609378761670656	広告	closed	2027-01-04 16:36:51.743095+00	f	\N	2027-01-04 16:36:51.779188+00	{"version": 1, "client_id": "ce5b5651-fa2c-459b-9d95-afe01ea818c1"}
133609605321195520	133609603819634688	1	133609604708827136	133609382385549312	text	An insult	2027-01-04 16:36:52.101+00	133609376681295872	Rude	open	2027-01-04 16:36:52.25588+00	t	36500	2027-01-04 16:36:52.257603+00	{"version": 1, "client_id": "16051074-4cd9-4930-9775-2b5096e8c75c"}
\.

COPY room_bans (room_id, user_id, until, banned_at) FROM STDIN;
133609600459997184	133609378761670656	2099-01-01 00:00:00+00	2027-01-04 16:36:52.435532+00
\.

COPY room_epochs (room_id, epoch, last_seq, last_rev) FROM STDIN;
133609388635062272	1799080646294930	2	0
133609433887408128	1799080646294930	1	0
133609734686113792	1799080646294930	2	0
133609747524878336	1799080646294930	1	0
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
133609389654278144	1	13	left	133609382385549312	133609376681295872	\N	2027-01-04 16:36:02.497412+00
133609390467973120	1	0	joined	133609378761670656	\N	\N	2027-01-04 16:36:01.168738+00
133609390467973120	2	0	joined	133609379516645376	\N	\N	2027-01-04 16:36:01.283666+00
133609390467973120	3	0	joined	133609382385549312	\N	\N	2027-01-04 16:36:01.339284+00
133609390467973120	4	1	renamed	133609376681295872	\N	General 総合	2027-01-04 16:36:02.386513+00
133609390467973120	5	1	left	133609382385549312	\N	\N	2027-01-04 16:36:02.454793+00
133609396772012032	1	8	joined	133609487104737280	133609376681295872	\N	2027-01-04 16:36:24.070686+00
133609396772012032	2	8	joined	133609500572647424	133609376681295872	\N	2027-01-04 16:36:27.324476+00
133609396772012032	3	9	left	133609500572647424	\N	\N	2027-01-04 16:36:27.438042+00
133609416837562368	1	0	joined	133609419735826432	133609376681295872	\N	2027-01-04 16:36:08.577321+00
133609416837562368	2	1	joined	133609423787524096	133609376681295872	\N	2027-01-04 16:36:08.992715+00
133609416837562368	3	2	joined	133609424311812096	133609376681295872	\N	2027-01-04 16:36:09.146842+00
133609433887408128	1	1	joined	133609382385549312	\N	\N	2027-01-04 16:36:11.840422+00
133609440195641344	1	1	joined	133609458969346048	\N	\N	2027-01-04 16:36:18.188452+00
133609600459997184	1	1	left	133609378761670656	133609376681295872	\N	2027-01-04 16:36:52.435532+00
133609611725897728	1	0	joined	133609614481555456	133609376681295872	\N	2027-01-04 16:36:54.526925+00
133609611725897728	2	0	joined	133609382385549312	\N	\N	2027-01-04 16:36:54.840955+00
133609656646893568	1	0	joined	133609379516645376	133609650728730624	\N	2027-01-04 16:37:04.577995+00
133609656646893568	2	3	joined	133609670177718272	133609379516645376	\N	2027-01-04 16:37:07.784081+00
133609685583396864	1	0	joined	133609684622901248	133609382385549312	\N	2027-01-04 16:37:11.454325+00
133609720983322624	1	0	renamed	133609382385549312	\N	Current name	2027-01-04 16:37:19.875117+00
133609723537653760	1	1	joined	133609723948695552	\N	\N	2027-01-04 16:37:20.611087+00
133609723537653760	2	1	joined	133609723948695553	\N	\N	2027-01-04 16:37:20.65923+00
133609723537653760	3	1	joined	133609723948695554	\N	\N	2027-01-04 16:37:20.711984+00
133609723537653760	4	1	joined	133609723948695555	\N	\N	2027-01-04 16:37:20.784267+00
133609723537653760	5	1	joined	133609723948695556	\N	\N	2027-01-04 16:37:20.833419+00
133609723537653760	6	1	joined	133609723948695557	\N	\N	2027-01-04 16:37:20.885012+00
133609723537653760	7	1	joined	133609723948695558	\N	\N	2027-01-04 16:37:20.936031+00
133609723537653760	8	1	joined	133609723948695559	\N	\N	2027-01-04 16:37:20.978351+00
133609723537653760	9	1	joined	133609723948695560	\N	\N	2027-01-04 16:37:21.030172+00
133609723537653760	10	1	joined	133609723948695561	\N	\N	2027-01-04 16:37:21.07493+00
133609723537653760	11	1	joined	133609723948695562	\N	\N	2027-01-04 16:37:21.123444+00
133609723537653760	12	1	joined	133609723948695563	\N	\N	2027-01-04 16:37:21.166127+00
133609723537653760	13	1	joined	133609723948695564	\N	\N	2027-01-04 16:37:21.199929+00
133609723537653760	14	1	joined	133609723948695565	\N	\N	2027-01-04 16:37:21.212542+00
133609723537653760	15	1	joined	133609723948695566	\N	\N	2027-01-04 16:37:21.233716+00
133609723537653760	16	1	joined	133609723948695567	\N	\N	2027-01-04 16:37:21.284341+00
133609749093548032	1	0	joined	133609419735826432	133609376681295872	\N	2027-01-04 16:37:26.596446+00
133609749093548032	2	13	left	133609378761670656	\N	\N	2027-01-04 16:37:31.542553+00
133609749093548032	3	13	renamed	133609376681295872	\N	Spring planning	2027-01-04 16:37:31.562082+00
133609785378471936	1	1	joined	133609787567898624	\N	\N	2027-01-04 16:37:35.732432+00
133609785378471936	2	2	joined	133609419735826432	133609782253715456	\N	2027-01-04 16:37:44.167326+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
133609388635062272	133609376681295872	member	2027-01-04 16:36:00.593991+00	\N	0	\N	\N	\N	\N	\N	f
133609388635062272	133609378761670656	member	2027-01-04 16:36:00.593991+00	\N	0	\N	\N	\N	\N	\N	f
133609389461340160	133609376681295872	member	2027-01-04 16:36:00.790447+00	\N	0	\N	\N	\N	\N	\N	f
133609389461340160	133609382385549312	member	2027-01-04 16:36:00.790447+00	\N	0	\N	\N	\N	\N	\N	f
133609389654278144	133609376681295872	owner	2027-01-04 16:36:00.836804+00	\N	0	\N	\N	\N	\N	\N	f
133609389654278144	133609378761670656	member	2027-01-04 16:36:00.836804+00	\N	5	none	2099-01-01 00:00:00+00	\N	0	\N	f
133609389654278144	133609379516645376	admin	2027-01-04 16:36:00.836804+00	\N	0	\N	\N	\N	\N	\N	f
133609389654278144	133609380946903040	member	2027-01-04 16:36:00.836804+00	\N	12	\N	\N	\N	0	\N	f
133609389654278144	133609382385549312	member	2027-01-04 16:36:00.836804+00	2027-01-04 16:36:02.497412+00	0	\N	\N	\N	\N	\N	f
133609390186954752	133609379516645376	owner	2027-01-04 16:36:00.963018+00	\N	0	\N	\N	\N	\N	\N	f
133609390186954752	133609380946903040	member	2027-01-04 16:36:00.963018+00	\N	0	\N	\N	\N	\N	\N	f
133609390467973120	133609376681295872	owner	2027-01-04 16:36:01.030052+00	\N	0	\N	\N	\N	\N	\N	f
133609390467973120	133609378761670656	member	2027-01-04 16:36:01.168738+00	\N	0	\N	\N	\N	\N	\N	f
133609390467973120	133609379516645376	member	2027-01-04 16:36:01.283666+00	\N	0	\N	\N	\N	\N	\N	f
133609390467973120	133609382385549312	member	2027-01-04 16:36:01.339284+00	2027-01-04 16:36:02.454793+00	0	\N	\N	\N	\N	\N	f
133609396772012032	133609376681295872	owner	2027-01-04 16:36:02.53309+00	\N	0	\N	\N	\N	\N	\N	f
133609396772012032	133609378761670656	member	2027-01-04 16:36:02.53309+00	\N	0	\N	\N	\N	\N	\N	f
133609396772012032	133609379516645376	member	2027-01-04 16:36:02.53309+00	\N	0	\N	\N	\N	\N	\N	f
133609396772012032	133609382385549312	member	2027-01-04 16:36:02.53309+00	\N	2	\N	\N	5	1	\N	f
133609396772012032	133609487104737280	member	2027-01-04 16:36:24.070686+00	\N	8	\N	\N	\N	\N	\N	f
133609396772012032	133609500572647424	member	2027-01-04 16:36:27.324476+00	2027-01-04 16:36:27.438042+00	8	\N	\N	\N	\N	\N	f
133609412425154560	133609376681295872	owner	2027-01-04 16:36:06.265783+00	\N	0	\N	\N	\N	\N	\N	f
133609412425154560	133609379516645376	member	2027-01-04 16:36:06.265783+00	\N	0	\N	\N	\N	\N	\N	f
133609415231143936	133609379516645376	owner	2027-01-04 16:36:06.934205+00	\N	0	\N	\N	\N	\N	\N	f
133609416837562368	133609376681295872	owner	2027-01-04 16:36:07.317991+00	\N	0	\N	\N	\N	\N	\N	f
133609416837562368	133609379516645376	member	2027-01-04 16:36:07.317991+00	\N	0	\N	\N	\N	\N	\N	f
133609416837562368	133609419735826432	member	2027-01-04 16:36:08.577321+00	\N	0	\N	\N	\N	\N	\N	f
133609416837562368	133609423787524096	member	2027-01-04 16:36:08.992715+00	\N	1	\N	\N	\N	\N	\N	f
133609416837562368	133609424311812096	member	2027-01-04 16:36:09.146842+00	\N	2	\N	\N	\N	\N	\N	f
133609418234265600	133609417252798464	owner	2027-01-04 16:36:07.649866+00	\N	0	\N	\N	\N	\N	\N	f
133609433887408128	133609382385549312	member	2027-01-04 16:36:11.840422+00	\N	1	\N	\N	\N	\N	\N	f
133609433887408128	133609432780111872	owner	2026-05-01 01:46:40+00	\N	1	\N	\N	\N	\N	\N	f
133609440195641344	133609438782160896	owner	2027-01-04 16:36:12.886511+00	\N	0	\N	\N	\N	\N	\N	f
133609440195641344	133609458969346048	member	2027-01-04 16:36:18.188452+00	\N	1	\N	\N	\N	\N	\N	f
133609600459997184	133609376681295872	owner	2027-01-04 16:36:51.096226+00	\N	0	\N	\N	\N	\N	\N	f
133609600459997184	133609378761670656	member	2027-01-04 16:36:51.096226+00	2027-01-04 16:36:52.435532+00	0	\N	\N	\N	\N	\N	f
133609600459997184	133609379516645376	member	2027-01-04 16:36:51.096226+00	\N	0	\N	\N	\N	\N	\N	f
133609600459997184	133609382385549312	member	2027-01-04 16:36:51.096226+00	\N	0	\N	\N	\N	\N	\N	f
133609606579486720	133609378761670656	member	2027-01-04 16:36:52.555841+00	\N	0	\N	\N	\N	\N	\N	f
133609606579486720	133609382385549312	member	2027-01-04 16:36:52.555841+00	\N	0	\N	\N	\N	\N	\N	f
133609608957657088	133609376681295872	owner	2027-01-04 16:36:53.122517+00	\N	0	\N	\N	\N	\N	\N	f
133609608957657088	133609379516645376	member	2027-01-04 16:36:53.122517+00	\N	0	all	\N	\N	\N	\N	f
133609611725897728	133609376681295872	owner	2027-01-04 16:36:53.782826+00	\N	0	\N	\N	\N	\N	\N	f
133609611725897728	133609382385549312	member	2027-01-04 16:36:54.840955+00	\N	0	\N	\N	\N	\N	\N	t
133609611725897728	133609614481555456	member	2027-01-04 16:36:54.526925+00	\N	0	\N	\N	\N	\N	\N	f
133609656424595456	133609650728730624	member	2027-01-04 16:37:04.43996+00	\N	0	\N	\N	\N	\N	\N	f
133609656646893568	133609379516645376	owner	2027-01-04 16:37:04.577995+00	\N	0	\N	\N	\N	\N	\N	f
133609656646893568	133609650728730624	member	2027-01-04 16:37:04.492675+00	\N	0	\N	\N	\N	\N	\N	f
133609656646893568	133609670177718272	member	2027-01-04 16:37:07.784081+00	\N	3	\N	\N	\N	\N	\N	f
133609674841784320	133609379516645376	member	2027-01-04 16:37:08.830343+00	\N	0	\N	\N	\N	\N	\N	f
133609674841784320	133609674405576704	member	2027-01-04 16:37:08.830343+00	\N	0	\N	\N	\N	\N	\N	f
133609685583396864	133609382385549312	owner	2027-01-04 16:37:11.391812+00	\N	0	\N	\N	\N	\N	\N	f
133609685583396864	133609684622901248	member	2027-01-04 16:37:11.454325+00	\N	0	\N	\N	\N	\N	\N	f
133609688120950784	133609382385549312	owner	2027-01-04 16:37:11.996487+00	\N	0	\N	\N	\N	\N	\N	f
133609690343931904	133609379516645376	member	2027-01-04 16:37:12.526811+00	\N	0	\N	\N	\N	\N	\N	f
133609690343931904	133609382385549312	member	2027-01-04 16:37:12.526811+00	\N	0	\N	\N	\N	\N	\N	f
133609690343931904	133609438782160896	member	2027-01-04 16:37:12.526811+00	\N	0	\N	\N	\N	\N	\N	f
133609720983322624	133609382385549312	owner	2027-01-04 16:37:19.831831+00	\N	0	\N	\N	\N	\N	\N	f
133609723537653760	133609722551992320	owner	2027-01-04 16:37:20.440119+00	\N	0	\N	\N	\N	\N	\N	f
133609723537653760	133609723399241728	member	2027-01-04 16:37:20.440119+00	\N	0	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695552	member	2027-01-04 16:37:20.611087+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695553	member	2027-01-04 16:37:20.65923+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695554	member	2027-01-04 16:37:20.711984+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695555	member	2027-01-04 16:37:20.784267+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695556	member	2027-01-04 16:37:20.833419+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695557	member	2027-01-04 16:37:20.885012+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695558	member	2027-01-04 16:37:20.936031+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695559	member	2027-01-04 16:37:20.978351+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695560	member	2027-01-04 16:37:21.030172+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695561	member	2027-01-04 16:37:21.07493+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695562	member	2027-01-04 16:37:21.123444+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695563	member	2027-01-04 16:37:21.166127+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695564	member	2027-01-04 16:37:21.199929+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695565	member	2027-01-04 16:37:21.212542+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695566	member	2027-01-04 16:37:21.233716+00	\N	1	\N	\N	\N	\N	\N	f
133609723537653760	133609723948695567	member	2027-01-04 16:37:21.284341+00	\N	1	\N	\N	\N	\N	\N	f
133609734686113792	133609734539313152	member	2027-01-04 16:37:23.098302+00	\N	0	\N	\N	\N	\N	\N	f
133609734686113792	133609734539313153	member	2027-01-04 16:37:23.098302+00	\N	0	\N	\N	\N	\N	\N	f
133609747524878336	133609747139002368	owner	2027-01-04 16:37:26.159509+00	\N	0	\N	\N	\N	\N	\N	f
133609749093548032	133609376681295872	owner	2027-01-04 16:37:26.533191+00	\N	0	\N	\N	\N	\N	\N	f
133609749093548032	133609378761670656	member	2027-01-04 16:37:26.533191+00	2027-01-04 16:37:31.542553+00	0	\N	\N	\N	\N	\N	f
133609749093548032	133609379516645376	member	2027-01-04 16:37:26.533191+00	\N	0	\N	\N	\N	8	{10}	f
133609749093548032	133609382385549312	member	2027-01-04 16:37:26.533191+00	\N	0	\N	\N	\N	\N	\N	f
133609749093548032	133609419735826432	member	2027-01-04 16:37:26.596446+00	\N	0	\N	\N	\N	\N	\N	f
133609780840235008	133609379516645376	member	2027-01-04 16:37:34.102449+00	\N	0	\N	\N	\N	\N	\N	f
133609785378471936	133609419735826432	member	2027-01-04 16:37:44.167326+00	\N	2	\N	\N	\N	\N	\N	f
133609785378471936	133609782253715456	owner	2027-01-04 16:37:35.184066+00	\N	0	\N	\N	\N	\N	\N	f
133609785378471936	133609783541366784	member	2027-01-04 16:37:35.184066+00	\N	0	\N	\N	\N	\N	\N	f
133609785378471936	133609784522833920	member	2027-01-04 16:37:35.184066+00	\N	0	\N	\N	\N	\N	\N	f
133609785378471936	133609785147785216	member	2027-01-04 16:37:35.184066+00	\N	0	\N	\N	\N	\N	\N	f
133609785378471936	133609787567898624	member	2027-01-04 16:37:35.732432+00	\N	1	\N	\N	\N	\N	\N	t
\.

COPY room_retention (room_id, days) FROM STDIN;
133609412425154560	36500
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only, state_rev, own_unread_until, written_instance, equal_rights, managed, data) FROM STDIN;
133609388635062272	direct	\N	\N	133609376681295872	133609378761670656	2	3	2027-01-04 16:37:26.478+00	2027-01-04 16:36:00.593991+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472697908560876	\N	1172016269662621218	\N	f	\N
133609389461340160	direct	\N	\N	133609376681295872	133609382385549312	2	0	\N	2027-01-04 16:36:00.790447+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472698113033197	\N	1172016269662621219	\N	f	\N
133609389654278144	group	花見 Hanami 🌸	花見 hanami 🌸	\N	\N	4	13	2027-01-04 16:36:01.909+00	2027-01-04 16:36:00.836804+00	\n花見 hanami 🌸\n	0	f	\N	0	\N	\N	0	0		f	1886472699900855309	\N	1172016269662621219	\N	f	\N
133609390186954752	group	\N	\N	\N	\N	2	1	2027-01-04 16:36:02.029+00	2027-01-04 16:36:00.963018+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472698297582575	\N	1172016269662621219	\N	f	\N
133609390467973120	channel	General 総合	general 総合	\N	\N	3	1	2027-01-04 16:36:02.066+00	2027-01-04 16:36:01.030052+00	\ngeneral 総合\n	0	f	\N	0	\N	\N	0	0		f	1886472699859960844	\N	1172016269662621219	\N	f	\N
133609396772012032	group	Design	design	\N	\N	5	10	2027-01-04 16:37:01.163+00	2027-01-04 16:36:02.53309+00	\ndesign\n	10	t	\N	0	admins	\N	0	0		f	1886472726055486734	\N	1172016269662621219	\N	f	\N
133609412425154560	group	Legal	legal	\N	\N	2	1	2027-01-04 16:36:06.568+00	2027-01-04 16:36:06.265783+00	\nlegal\n	4	t	\N	0	\N	\N	0	0		f	1886472703852938298	\N	1172016269662621219	\N	f	\N
133609415231143936	channel	last year	last year	\N	\N	1	1	2027-01-04 16:36:07.093+00	2027-01-04 16:36:06.934205+00	\nlast year\n	0	f	2027-01-04 16:36:07.267107+00	0	\N	\N	0	0		f	1886472704554435658	\N	1172016269662621219	\N	f	\N
133609416837562368	group	Alerts	alerts	\N	\N	5	4	2027-01-04 16:36:09.524+00	2027-01-04 16:36:07.317991+00	\nalerts\n	0	t	\N	0	\N	\N	0	0		f	1886472706873885793	\N	1172016269662621219	\N	f	\N
133609418234265600	group	\N	\N	\N	\N	1	0	\N	2027-01-04 16:36:07.649866+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472705336673362	\N	1172016269662621219	\N	f	\N
133609433887408128	channel	Imported	imported	\N	\N	2	2	2027-01-04 16:37:27.458+00	2026-05-01 01:46:40+00	\nimported\n	1	t	\N	0	\N	\N	0	0		f	1886472709699798151	\N	1172016269662621218	\N	f	\N
133609440195641344	channel	lobby	lobby	\N	\N	2	2	2027-01-04 16:36:18.258+00	2027-01-04 16:36:12.886511+00	\nlobby\n	1	t	\N	0	\N	\N	0	0		f	1886472716356158648	\N	1172016269662621219	\N	f	\N
133609600459997184	channel	town square	town square	\N	\N	3	1	2027-01-04 16:36:51.561+00	2027-01-04 16:36:51.096226+00	\ntown square\n	0	f	\N	0	\N	\N	0	3600		f	1886472752265692464	\N	1172016269662621219	\N	f	\N
133609606579486720	direct	\N	\N	133609378761670656	133609382385549312	2	0	\N	2027-01-04 16:36:52.555841+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472752398861617	\N	1172016269662621219	\N	f	\N
133609608957657088	channel	announcements	announcements	\N	\N	2	0	\N	2027-01-04 16:36:53.122517+00	\nannouncements\n	0	f	\N	0	\N	\N	0	0		t	1886472753519789374	\N	1172016269662621219	\N	f	\N
133609611725897728	group	Partners	partners	\N	\N	3	1	2027-01-04 16:36:54.904+00	2027-01-04 16:36:53.782826+00	\npartners\n	0	t	\N	0	\N	\N	0	0		f	1886472754792760649	\N	1172016269662621219	\N	f	\N
133609656424595456	channel	ownerless	ownerless	\N	\N	1	0	\N	2027-01-04 16:37:04.43996+00	\nownerless\n	0	f	\N	0	\N	\N	0	0		f	1886472764852798878	\N	1172016269662621219	\N	f	\N
133609656646893568	channel	incidents	incidents	\N	\N	3	4	2027-01-04 16:37:07.891+00	2027-01-04 16:37:04.492675+00	\nincidents\n	4	t	\N	0	\N	\N	0	0	Outages	f	1886472768359237084	\N	1172016269662621219	\N	f	\N
133609674841784320	direct	\N	\N	133609379516645376	133609674405576704	2	1	2027-01-04 16:37:08.93+00	2027-01-04 16:37:08.830343+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472769465484783	\N	1172016269662621219	\N	f	\N
133609685583396864	channel	charts	charts	\N	\N	2	1	2027-01-04 16:37:11.767+00	2027-01-04 16:37:11.391812+00	\ncharts\n	0	t	\N	0	\N	\N	0	0		f	1886472772207511074	\N	1172016269662621219	\N	f	\N
133609688120950784	channel	spring sale	spring sale	\N	\N	1	0	\N	2027-01-04 16:37:11.996487+00	\nspring sale\n	0	f	2027-01-04 16:37:12.053995+00	0	\N	\N	0	0		f	1886472772776887853	\N	1172016269662621219	\N	f	\N
133609690343931904	group	\N	\N	\N	\N	3	2	2027-01-04 16:37:18.308+00	2027-01-04 16:37:12.526811+00	\N	0	t	\N	0	\N	\N	0	0		f	1886472773342070334	\N	1172016269662621219	t	f	\N
133609720983322624	group	Current name	current name	\N	\N	1	0	\N	2027-01-04 16:37:19.831831+00	\ncurrent name\n	0	f	\N	0	\N	\N	0	0		f	1886472781037569654	\N	1172016269662621219	\N	f	\N
133609723537653760	channel	questions	questions	\N	\N	18	36	2027-01-04 16:37:23.008+00	2027-01-04 16:37:20.440119+00	\nquestions\n	35	t	\N	0	\N	\N	0	0		f	1886472782515013286	\N	1172016269662621219	\N	f	\N
133609734686113792	group	Order 4711	order 4711	\N	\N	2	3	2027-01-04 16:37:31.601+00	2027-01-04 16:37:23.098302+00	\norder 4711\n	0	t	\N	0	\N	\N	0	0		f	1886472784420275922	\N	1172016269662621218	\N	t	{"state":"paid","lineItems":["花瓶"]}
133609747524878336	group	Notes	notes	\N	\N	1	2	2027-01-04 16:37:26.288+00	2027-01-04 16:37:26.159509+00	\nnotes\n	0	f	\N	0	\N	\N	0	0		f	1886472787628918523	\N	1172016269662621218	\N	f	\N
133609749093548032	group	Spring planning	spring planning	\N	\N	4	15	2027-01-04 16:37:33.924+00	2027-01-04 16:37:26.533191+00	\nspring planning\n	11	t	\N	0	\N	\N	0	0	春の計画	f	1886472793292277622	\N	1172016269662621218	\N	f	\N
133609780840235008	direct	\N	\N	133609379516645376	133609379516645376	1	1	2027-01-04 16:37:34.14+00	2027-01-04 16:37:34.102449+00	\N	0	f	\N	0	\N	\N	0	0		f	1886472795958806423	\N	1172016269662621218	\N	f	\N
133609785378471936	group	Night shift	night shift	\N	\N	6	3	2027-01-04 16:37:44.218+00	2027-01-04 16:37:35.184066+00	\nnight shift\n	0	t	\N	0	\N	\N	0	0		f	1886472806509578228	\N	1172016269662621218	\N	f	\N
\.

COPY runtime_settings (key, value, destination) FROM STDIN;
openid.partner.client-id	kodama	
openid.partner.client-secret	not a real secret	{openid.partner.issuer=https%3A%2F%2Fpartner.invalid}
openid.partner.issuer	https://partner.invalid	
permissions.export-rooms	admins	
sign-in.min-password-length	12	
\.

COPY saved_messages (room_id, seq, user_id, number, remind_at, reminded_at) FROM STDIN;
133609396772012032	1	133609379516645376	1	\N	\N
133609749093548032	10	133609379516645376	3	\N	2027-01-04 16:37:29.755462+00
133609785378471936	1	133609783541366784	4	2027-01-05 16:37:35.291+00	\N
\.

COPY scheduled_messages (scheduled_id, room_id, user_id, client_id, send_at, state, version, body, file_ids, reason, draft, appends, due_at) FROM STDIN;
1	133609720983322624	133609382385549312	f8f8c8d9-9e25-462b-9223-d1f81ed879a9	2027-01-05 16:37:19.906+00	cancelled	0	\N	{}	\N	\N	0	\N
2	133609734686113792	133609734539313152	cc327668-9e5a-4897-8e10-2e57464e061a	2027-01-05 16:37:24.554+00	sent	0	\N	{}	\N	\N	0	\N
3	133609749093548032	133609382385549312	e3a6389c-be1c-4faf-9f42-8dd5bf59bcd0	2027-01-05 16:37:31.473+00	cancelled	0	\N	{}	\N	\N	0	\N
4	133609749093548032	133609382385549312	b1500d88-6435-467a-a36f-712e3a105cbd	2027-01-05 16:37:31.509+00	sent	0	\N	{}	\N	\N	0	\N
5	133609749093548032	133609378761670656	ed59f381-2ac9-467d-b29d-591589372115	2027-01-05 16:37:31.526+00	failed	0	{"content": "Too late", "client_id": "ed59f381-2ac9-467d-b29d-591589372115"}	{}	not_found	\N	0	\N
6	133609785378471936	133609782253715456	4df941e6-fd2d-4ebc-a9b8-ac8c93505abc	2027-01-05 16:37:35.368+00	waiting	1	{"content": "Still waiting", "file_ids": ["133609785940508672"], "client_id": "4df941e6-fd2d-4ebc-a9b8-ac8c93505abc"}	{133609785940508672}	\N	\N	0	2027-01-05 16:37:35.368+00
7	133609785378471936	133609783541366784	79455e73-91b2-4fe1-9619-ff3406c4ca86	2027-01-04 16:37:46.922+00	sending	1	{"content": "Being sent", "client_id": "79455e73-91b2-4fe1-9619-ff3406c4ca86"}	{}	\N	{"roomId":{"value":133609785378471936},"userId":{"value":133609783541366784},"clientId":"79455e73-91b2-4fe1-9619-ff3406c4ca86","messageType":"text","content":"Being sent","acceptedAt":"2027-01-04T16:37:47.012Z","origin":null,"placement":{"quoteSeq":null,"threadSeq":null,"inRoom":false,"quiet":false},"fileIds":[],"buttons":[],"extras":{"groupMentions":[],"poll":null,"confirmations":null,"forwarded":null,"links":[],"linksRemoved":false,"call":null,"stream":null,"source":null,"blocks":null,"data":null},"imported":false,"keepsThreadUnread":false}	0	2027-01-04 16:37:47.013339+00
\.

COPY scim_users (user_id, user_name_key, attributes, search, modified_at, deleted_external_id, copied_version) FROM STDIN;
133609617941856256	aoi@example.com	{"name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "Sales"}}	{"id": "133609617941856256", "name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "sales"}}	2027-01-04 16:36:55.31249+00	\N	2027-01-04 16:36:55.31249+00
133609618684248064	\N	\N	\N	2027-01-04 16:36:55.651722+00	idp-retired	2027-01-04 16:36:55.651722+00
133609689224052736	seasonal@example.com	{"title": "Florist", "userName": "seasonal@example.com", "phoneNumbers": [{"type": "work", "value": "555-0142"}]}	{"id": "133609689224052736", "title": "florist", "userName": "seasonal@example.com", "phoneNumbers": [{"type": "work", "value": "555-0142"}]}	2027-01-04 16:37:12.442244+00	\N	2027-01-04 16:37:12.442244+00
\.

COPY second_steps (user_id, secret, last_code, created_at) FROM STDIN;
133609471506120704	DW6HAMQYWIIM4TT6QRCUD7POBS7VL5KJ	59969352	2027-01-04 16:36:21.267779+00
\.

COPY sending_rule_changes (room_id, version) FROM STDIN;
0	1799080613019608
133609600459997184	1799080611399692
133609606579486720	1799080612645411
133609608957657088	1799080613664602
\.

COPY sidebars (user_id, rev, layout) FROM STDIN;
133609379516645376	1	{"sections":[{"name":"仕事","rooms":[133609749093548032],"collapsed":true}],"favorites":[133609396772012032]}
\.

COPY sign_in_codes (family_id, hash, epoch, expires_at) FROM STDIN;
133609385774546944	71OcdgTTN-2LdoQS3zlPj4lPKZ8KwJuRt70apljkRD4	1	2027-01-04 16:39:01.018766+00
\.

COPY slack_channels (room_id, creator_id, awaits_owner, purpose) FROM STDIN;
133609656424595456	133609650728730624	t	
133609656646893568	133609650728730624	f	Outages
\.

COPY slack_unsupported_methods (user_id, method, calls, last_called_at) FROM STDIN;
133609650728730624	dialog.open	1	2027-01-04 16:37:04.882952+00
\.

COPY slow_mode_posts (room_id, user_id, client_id, accepted_at, stored_at) FROM STDIN;
133609600459997184	133609382385549312	ce5b5651-fa2c-459b-9d95-afe01ea818c1	2027-01-04 16:36:51.561+00	2027-01-04 16:36:51.576611+00
\.

COPY spent_tickets (hash, expires_at) FROM STDIN;
HhE-n__np3iSjEwD7N0W_sdUqHGhBPDpEz7eu_CVpqQ	2027-01-04 16:46:21.287247+00
PHRqcmPv3M886d4Oe406T8VxVuInbvCK3jvi8X37oik	2027-01-04 16:46:54.950549+00
SmLhK-OexHLbR7ZYbGjFp9QCeTFr_Cgaexs_v4qFJdc	2027-01-04 16:46:22.124331+00
a5sXON9iz_7SRpx0jBPDxebvlhDlD_9k12HvEbLFVy4	2027-01-04 16:46:55.146599+00
aJKwF_lbzANu7XiTgeJJjJAMou-XzGUjFbLiZFUfXzc	2027-01-04 16:46:15.047964+00
beLByIZkEoiNJcZ-Dc9qc1VM2qewE727XvNBRlBuQ3c	2027-01-04 16:46:22.793271+00
szgwGd8xgZGiqcrbnr4O5BZsPgIdKoOvQxtcJRDYdH0	2027-01-04 16:46:15.711699+00
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template, audit_retention_days, offline_storage) FROM STDIN;
t	森の Team	open	members	members	86400	50000000	{example.com}	36500	owners	\N	900000000	{jackpot,禁句}	t	https://chat.example.com/meet/{id}	36500	f
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at, last_reply_ms, unread_replies) FROM STDIN;
133609376681295872	133609396772012032	5	t	5	2027-01-04 16:36:03.796208+00	1799080563850	2
133609378761670656	133609396772012032	5	t	7	2027-01-04 16:36:03.851583+00	1799080563850	0
133609379516645376	133609396772012032	5	f	6	2027-01-04 16:36:03.796208+00	\N	0
133609382385549312	133609396772012032	5	t	6	2027-01-04 16:36:03.773894+00	1799080563850	1
133609650728730624	133609656646893568	1	t	2	2027-01-04 16:37:05.285306+00	1799080625282	0
133609722551992320	133609723537653760	1	t	36	2027-01-04 16:37:21.32675+00	1799080643008	0
133609723399241728	133609723537653760	1	t	6	2027-01-04 16:37:20.515263+00	1799080643008	30
133609723948695552	133609723537653760	1	t	1	2027-01-04 16:37:20.636799+00	\N	0
133609723948695553	133609723537653760	1	t	1	2027-01-04 16:37:20.691442+00	\N	0
133609723948695554	133609723537653760	1	t	1	2027-01-04 16:37:20.755232+00	\N	0
133609723948695555	133609723537653760	1	t	1	2027-01-04 16:37:20.812945+00	\N	0
133609723948695556	133609723537653760	1	t	1	2027-01-04 16:37:20.866493+00	\N	0
133609723948695557	133609723537653760	1	t	1	2027-01-04 16:37:20.915+00	\N	0
133609723948695558	133609723537653760	1	t	1	2027-01-04 16:37:20.966016+00	\N	0
133609723948695559	133609723537653760	1	t	1	2027-01-04 16:37:21.010761+00	\N	0
133609723948695560	133609723537653760	1	t	1	2027-01-04 16:37:21.052788+00	\N	0
133609723948695561	133609723537653760	1	t	1	2027-01-04 16:37:21.112687+00	\N	0
133609723948695562	133609723537653760	1	t	1	2027-01-04 16:37:21.139779+00	\N	0
133609723948695563	133609723537653760	1	t	1	2027-01-04 16:37:21.188091+00	\N	0
133609723948695564	133609723537653760	1	t	1	2027-01-04 16:37:21.207458+00	\N	0
133609723948695565	133609723537653760	1	t	1	2027-01-04 16:37:21.223621+00	\N	0
133609723948695566	133609723537653760	1	t	1	2027-01-04 16:37:21.267304+00	\N	0
133609723948695567	133609723537653760	1	t	1	2027-01-04 16:37:21.305159+00	\N	0
\.

COPY untold (listener_id, seq, rev, given_up_at, error, again) FROM STDIN;
133609425838538752	4	0	2027-01-04 16:36:50.969582+00	503 	f
\.

COPY upload_parts (upload_id, first_byte, part) FROM STDIN;
133609412102193152	0	133609412244799488
\.

COPY uploads (upload_id, room_id, user_id, length, metadata, received, turn, file_id, expires_at) FROM STDIN;
133609412102193152	133609396772012032	133609379516645376	11	filename aGFsZi50eHQ=	6	1	\N	2027-01-05 16:36:06.226002+00
\.

COPY usage_cursors (room_id, seq) FROM STDIN;
133609388635062272	3
133609389654278144	13
133609390186954752	1
133609390467973120	1
133609390841266176	1
133609396772012032	10
133609412425154560	1
133609415231143936	1
133609416837562368	4
133609433887408128	2
133609440195641344	2
133609600459997184	1
133609611725897728	1
133609656646893568	4
133609674841784320	1
133609685583396864	1
133609690343931904	2
133609723537653760	36
133609734686113792	3
133609747524878336	2
133609749093548032	15
133609780840235008	1
133609785378471936	1
\.

COPY usage_days (day, active_users, messages, file_bytes, database_bytes) FROM STDIN;
2026-05-01	1	1	\N	\N
2027-01-04	25	106	16658	18244111
\.

COPY user_activity (user_id, days, last_seen_at) FROM STDIN;
133609376681295872	{[2027-01-04,2027-01-05)}	2027-01-04 16:35:57.870354+00
133609378761670656	{[2027-01-04,2027-01-05)}	2027-01-04 16:35:58.257256+00
133609379516645376	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:37.169607+00
133609380946903040	{[2027-01-04,2027-01-05)}	2027-01-04 16:35:58.775212+00
133609382385549312	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:37.169609+00
133609432780111872	{[2026-05-01,2026-05-02)}	\N
133609438782160896	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:15.714099+00
133609458969346048	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:18.14511+00
133609471506120704	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:20.374349+00
133609487104737280	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:24.124883+00
133609489378050048	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:24.625768+00
133609498223837184	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:26.752506+00
133609614481555456	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:54.451853+00
133609623990042625	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:57.961444+00
133609623990042626	{[2027-01-04,2027-01-05)}	2027-01-04 16:36:59.332667+00
133609639689322496	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:00.497671+00
133609722551992320	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:20.223707+00
133609723399241728	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:20.420978+00
133609734539313152	{[2027-01-04,2027-01-05)}	\N
133609734539313153	{[2027-01-04,2027-01-05)}	\N
133609747139002368	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:26.125131+00
133609782253715456	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:34.454489+00
133609783541366784	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:34.767456+00
133609784522833920	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:34.994655+00
133609785147785216	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:35.162749+00
133609787567898624	{[2027-01-04,2027-01-05)}	2027-01-04 16:37:35.709683+00
\.

COPY user_blocks (user_id, blocked_id, created_at) FROM STDIN;
133609378761670656	133609382385549312	2027-01-04 16:36:52.630869+00
\.

COPY user_groups (group_id, handle, handle_key, name, source, external_id, search_key, created_at, is_large) FROM STDIN;
133609615450439680	designers	designers	デザイン	local	\N	\nでざいん\ndesigners\n	2027-01-04 16:36:54.661535+00	f
133609617165910016	research	research	research	openid	company:research	\nresearch\n	2027-01-04 16:36:55.066958+00	f
133609619674103808	sales	sales	Sales	scim	idp-sales	\nsales\n	2027-01-04 16:36:55.6773+00	f
133609624359141376	accounting	accounting	accounting	ldap	d4c143f0-04d8-3b72-86e6-f999dea9d0d7	\naccounting\n	2027-01-04 16:36:56.787148+00	f
133609786657734656	on-call	on-call	On call	local	\N	\non call\non-call\n	2027-01-04 16:37:35.489308+00	f
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at, vote_scope, profile_xid, is_user_manager, self_renamed, deactivated_by, is_managed) FROM STDIN;
133609376681295872	sakura	sakura	桜 Sakura	桜 sakura	$argon2id$v=19$m=19456,t=2,p=1$83blv41jz0jEl0IKDuRfFw$Quxebjj5PdrWhnM5vunFSBVLmLMkSdmacOIYo+SS7Wc	t	2027-01-04 16:35:57.74345+00	\N	f	f	\N	\n桜 sakura\nsakura\n	2027-01-04 16:36:00.483196+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	1003	f	f	\N	f
133609378761670656	Ren.Ito	ren.ito	Ren Itō	ren itō	$argon2id$v=19$m=19456,t=2,p=1$xuiOB47eOykbJkwTgBa0jQ$j3EGXgL6Kz696wCj75Yyoeei+TqaMnl4WGqzzDtYLA8	f	2027-01-04 16:35:58.239701+00	\N	f	f	\N	\nren ito\nren.ito\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609379516645376	hana	hana	花	花	$argon2id$v=19$m=19456,t=2,p=1$EFGaRUKp/4lbScPfNRFANw$OYoo5ThjeRBJGQKARdTMti6eWDx0DH1JhNcxlUDnpJQ	f	2027-01-04 16:35:58.419878+00	hana@example.com	f	f	\N	\n花\nhana\nはな\n	2027-01-04 16:36:02.838691+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	1040	f	f	\N	f
133609380946903040	健太	健太	健太	健太	$argon2id$v=19$m=19456,t=2,p=1$fu1d2//X21cxV9OxauSxBw$VXhY2AMHpKUzkW+lAFZ8CTLBpprDYktygiZlVP2hDHU	f	2027-01-04 16:35:58.760081+00	\N	f	f	\N	\n健太\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609382385549312	ken	ken	ken	ken	$argon2id$v=19$m=19456,t=2,p=1$7c4I8PIQ7QiHCjdzg2/34g$dUJzXnImE+OTF7Vcq6tGhfKLvx7Z/8byS9TfWQtXYPY	f	2027-01-04 16:35:59.103915+00	\N	f	f	2027-01-04 16:35:59.614827+00	\nken\n	2027-01-04 16:37:12.206628+00	f	1	133609382461046784	f	\N	00000000-0000-0000-0000-000000000000	1592	f	f	\N	f
133609417252798464	customer	customer	customer	customer	\N	f	2027-01-04 16:36:07.415932+00	\N	f	f	\N	\ncustomer\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609419735826432	deployer	deployer	Deployer	deployer	\N	f	2027-01-04 16:36:08.008723+00	\N	f	f	\N	\ndeployer\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1107	f	f	\N	f
133609423787524096	CI-133609423787524096	ci-133609423787524096	CI	ci	\N	f	2027-01-04 16:36:08.974998+00	\N	f	f	\N	\nci\nci-133609423787524096\nci 133609423787524096\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609424311812096	Grafana-133609424311812096	grafana-133609424311812096	Grafana	grafana	\N	f	2027-01-04 16:36:09.099557+00	\N	f	f	\N	\ngrafana\ngrafana-133609424311812096\ngrafana 133609424311812096\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609432780111872	yuzu	yuzu	yuzu	yuzu	\N	f	2027-01-04 16:36:11.11889+00	\N	f	f	\N	\nyuzu\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609438782160896	helpdesk	helpdesk	helper	helper	$argon2id$v=19$m=19456,t=2,p=1$I2afanMNlbLM+OcFkm/bTw$FrdHl7fAiNZBRJCaZ62/t+/GJa+8qRXKmPswG3PdtRI	f	2027-01-04 16:36:12.549088+00	\N	f	f	2027-01-04 16:36:12.76167+00	\nhelper\nhelpdesk\n	2027-01-04 16:36:13.048791+00	f	0	0	f	\N	\N	1169	t	t	\N	f
133609458969346048	voter	voter	voter	voter	$argon2id$v=19$m=19456,t=2,p=1$oUhLAIJI/bPYlAp76r9N6Q$LUGdo0fDHH5idUJpJgbmN7RWEaV3xWtsXuLo2dlP8dA	f	2027-01-04 16:36:17.362385+00	\N	f	f	2027-01-04 16:36:18.101089+00	\nvoter\n	\N	f	1	0	f	\N	774a6df6-b379-4a04-bdd5-6fc94243d2df	\N	f	f	\N	f
133609471506120704	careful	careful	careful	careful	$argon2id$v=19$m=19456,t=2,p=1$55hfkI+P6rZyCN1GgwM36Q$p9oo59IuBEWnZ8Mld8mCTx+MPb+dibwWpoZ88hhiTVU	f	2027-01-04 16:36:20.351601+00	\N	f	f	\N	\ncareful\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609487104737280	invited	invited	invited	invited	$argon2id$v=19$m=19456,t=2,p=1$SA0MalNVj4AzSi3wv/okCQ$8C1YDZoI1C4WSScXPXMZaVjA/1xZTo5K3Ctnv9WFYm8	f	2027-01-04 16:36:24.070686+00	invited@example.com	f	f	\N	\ninvited\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609489378050048	forgetful	forgetful	forgetful	forgetful	$argon2id$v=19$m=19456,t=2,p=1$5SQFbn4ThizuQMGIqq6BKw$diRI3mL42TizirWdV2qlAZnn7Lu9k0Vib6RW33rUVb8	f	2027-01-04 16:36:24.612288+00	\N	f	f	\N	\nforgetful\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609498223837184	deactivated	deactivated	deactivated	deactivated	$argon2id$v=19$m=19456,t=2,p=1$ni1Cq/NopLjWgo2mQoG+OA$y+B2LwLTaiDgKkm2RMWUDV+Z6dYKgmrneROk+pUkb5Q	f	2027-01-04 16:36:26.7213+00	\N	t	f	2027-01-04 16:36:26.826498+00	\ndeactivated\n	2027-01-04 16:36:26.819464+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1283	f	f	{admin}	f
133609500572647424		􏿿133609500572647424	—	􏿿	\N	f	2027-01-04 16:36:27.28129+00	\N	t	t	2027-01-04 16:36:27.596461+00	\N	2027-01-04 16:36:27.596331+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1294	f	f	\N	f
133609614481555456	partner	partner	partner	partner	$argon2id$v=19$m=19456,t=2,p=1$C8I+dEeSZqlECRsxE4IH6w$CDiMK7zGndAQkzIp9KjkpbmNAEPyLk8yoHlQobaDKQs	f	2027-01-04 16:36:54.439157+00	\N	f	f	2027-01-04 16:36:54.482387+00	\npartner\n	2027-01-04 16:36:54.482387+00	f	0	0	t	2099-01-01 00:00:00+00	00000000-0000-0000-0000-000000000000	1348	f	f	\N	f
133609617941856256	aoi	aoi	aoi 森	aoi 森	\N	f	2027-01-04 16:36:55.264287+00	\N	f	f	\N	\naoi 森\naoi\n	2027-01-04 16:36:55.349269+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	1361	f	f	\N	f
133609618684248064	retired	retired	retired 森	retired 森	\N	f	2027-01-04 16:36:55.441785+00	\N	t	f	2027-01-04 16:36:55.600422+00	\nretired 森\nretired\n	2027-01-04 16:36:55.639399+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1363	f	f	{scim}	f
133609623990042624	absent	absent	absent	absent	\N	f	2027-01-04 16:36:56.706254+00	\N	t	f	2027-01-04 16:36:57.062339+00	\nabsent\n	2027-01-04 16:36:57.06031+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1383	f	f	{ldap}	f
133609623990042625	noriko	noriko	noriko	noriko	\N	f	2027-01-04 16:36:56.706254+00	noriko@example.com	f	f	\N	\nnoriko\n	2027-01-04 16:36:56.74971+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	1377	f	f	\N	f
133609623990042626	operator	operator	operator	operator	\N	t	2027-01-04 16:36:56.706254+00	\N	f	f	2027-01-04 16:36:58.316875+00	\noperator\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609639689322496	wary	wary	wary	wary	$argon2id$v=19$m=19456,t=2,p=1$Pb0OEODr4ysU+cioYli8iQ$Z2NCL4Wg+g00s/CJJnr4ZLRmlk+TyZ9IFwwBe92Rzoc	f	2027-01-04 16:37:00.449489+00	\N	f	f	2027-01-04 16:37:00.634174+00	\nwary\n	\N	f	1	133609639890649088	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609650728730624	ops	ops	Ops	ops	\N	f	2027-01-04 16:37:03.081277+00	\N	f	f	\N	\nops\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1435	f	f	\N	f
133609670177718272	socket	socket	Socket	socket	\N	f	2027-01-04 16:37:07.718059+00	\N	f	f	\N	\nsocket\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1499	f	f	\N	f
133609674405576704	tickets	tickets	tickets	tickets	\N	f	2027-01-04 16:37:08.726633+00	\N	f	f	\N	\ntickets\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1518	f	f	\N	f
133609684622901248	janitor	janitor	janitor	janitor	\N	f	2027-01-04 16:37:11.162503+00	\N	f	f	\N	\njanitor\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1562	f	f	\N	f
133609689224052736	seasonal	seasonal	seasonal	seasonal	\N	f	2027-01-04 16:37:12.25971+00	\N	t	f	2027-01-04 16:37:12.376973+00	\nseasonal\n	2027-01-04 16:37:12.373804+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1595	f	f	{admin,scim}	f
133609722551992320	host	host	host	host	$argon2id$v=19$m=19456,t=2,p=1$AYfyogPnQ2lybnahzN6YEw$ct7Y+QBD4/h6WVZEJdjAwrr8fbUhaQFlkh9uzY1ANGI	f	2027-01-04 16:37:20.205429+00	\N	f	f	\N	\nhost\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723399241728	follower	follower	follower	follower	$argon2id$v=19$m=19456,t=2,p=1$l9sUTb9HKhJj6f++DibtlQ$1v3VUHgWED13gN3J5xYOI5euuBf3nIa/Gjp/Sw1yMFY	f	2027-01-04 16:37:20.407812+00	\N	f	f	\N	\nfollower\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695552	listener-0	listener-0	listener-0	listener-0	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-0\nlistener 0\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695553	listener-1	listener-1	listener-1	listener-1	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-1\nlistener 1\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695554	listener-2	listener-2	listener-2	listener-2	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-2\nlistener 2\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695555	listener-3	listener-3	listener-3	listener-3	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-3\nlistener 3\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695556	listener-4	listener-4	listener-4	listener-4	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-4\nlistener 4\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695557	listener-5	listener-5	listener-5	listener-5	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-5\nlistener 5\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695558	listener-6	listener-6	listener-6	listener-6	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-6\nlistener 6\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695559	listener-7	listener-7	listener-7	listener-7	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-7\nlistener 7\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695560	listener-8	listener-8	listener-8	listener-8	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-8\nlistener 8\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695561	listener-9	listener-9	listener-9	listener-9	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-9\nlistener 9\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695562	listener-10	listener-10	listener-10	listener-10	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-10\nlistener 10\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695563	listener-11	listener-11	listener-11	listener-11	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-11\nlistener 11\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695564	listener-12	listener-12	listener-12	listener-12	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-12\nlistener 12\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695565	listener-13	listener-13	listener-13	listener-13	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-13\nlistener 13\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695566	listener-14	listener-14	listener-14	listener-14	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-14\nlistener 14\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609723948695567	listener-15	listener-15	listener-15	listener-15	\N	f	2027-01-04 16:37:20.53807+00	\N	f	f	\N	\nlistener-15\nlistener 15\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609734539313152	user-133609734539313152	user-133609734539313152	Buyer	buyer	\N	f	2027-01-04 16:37:23.063639+00	\N	f	f	\N	\nbuyer\nuser-133609734539313152\nuser 133609734539313152\n	2027-01-04 16:37:23.084462+00	f	0	0	t	\N	00000000-0000-0000-0000-000000000000	1744	f	f	\N	t
133609734539313153	user-133609734539313153	user-133609734539313153	Shop	shop	\N	f	2027-01-04 16:37:23.063639+00	\N	f	f	\N	\nshop\nuser-133609734539313153\nuser 133609734539313153\n	2027-01-04 16:37:23.085408+00	f	0	0	t	\N	00000000-0000-0000-0000-000000000000	1744	f	f	\N	t
133609747139002368	traveling	traveling	traveling	traveling	$argon2id$v=19$m=19456,t=2,p=1$7YoJTw/aQ97UwjbDLukZbQ$OB4f14ypT4gn/+nYgm6xz/+O5h//Q2P5SQMYZoCmJrM	f	2027-01-04 16:37:26.067698+00	\N	f	f	\N	\ntraveling\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609782253715456	mio	mio	mio	mio	$argon2id$v=19$m=19456,t=2,p=1$IfowdsOrEH4jiFVWgz7Gig$ub2e7/VmSOwxUwYZj3RPhJuL8U2sTQP9zR4ymmnFkb8	f	2027-01-04 16:37:34.439465+00	\N	f	f	\N	\nmio\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609783541366784	taro	taro	taro	taro	$argon2id$v=19$m=19456,t=2,p=1$89yvXzCT57gPJeEXnHUTcQ$u9KcVuvBTTozqVWLH9LQqZT/+rSnLDbCh+hh+RAeZ7w	f	2027-01-04 16:37:34.74659+00	\N	f	f	\N	\ntaro\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609784522833920	jiro	jiro	jiro	jiro	$argon2id$v=19$m=19456,t=2,p=1$ghd/vT59Ae34xsyBeb7S3Q$gemhNhoIBLhf53tZo/pAkdUTGOxZ/NAp2niPjxMab+o	f	2027-01-04 16:37:34.980091+00	jiro@example.com	f	f	\N	\njiro\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609785147785216	busy	busy	busy	busy	$argon2id$v=19$m=19456,t=2,p=1$Re5J7/xQPFfe+aUoo3GHbQ$KBbCY4MrIbz24NqFDNPIjp+Cc9G7bkKDK7i63hGhn/Q	f	2027-01-04 16:37:35.129393+00	\N	f	f	\N	\nbusy\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
133609787567898624	leaving	leaving	leaving	leaving	$argon2id$v=19$m=19456,t=2,p=1$KiAy3X+Zc4xi9p/6dGFamQ$MpHRu1m2DZCApjlWTAC5xtOexVKCZJW43eGvw02mwEU	f	2027-01-04 16:37:35.706531+00	\N	f	f	\N	\nleaving\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f	\N	f
\.

COPY webhook_writers (webhook_id, name, user_id) FROM STDIN;
133609422730559488	CI	133609423787524096
133609422730559488	Grafana	133609424311812096
\.

COPY webhooks (webhook_id, hash, room_id, name, made_by, created_at, used_at, url, secret) FROM STDIN;
133609422730559488	EL-c6Kvw5YR-YCUpPk5DGEJ8KSE8WCD_mVsY7O7JDHI	133609416837562368	CI	133609376681295872	2027-01-04 16:36:08.722693+00	2027-01-04 16:36:08.762354+00	\N	\N
\.

RESET session_replication_role;
