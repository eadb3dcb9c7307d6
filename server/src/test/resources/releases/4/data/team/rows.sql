SET session_replication_role = replica;
TRUNCATE agent_threads, api_keys, arriving_files, assistant_tokens, audit_log, audit_log_queue, block_image_key, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bot_views, bots, call_participants, calls, change_log, code_uses, codes, default_channels, deleted_rooms, device_cursors, direct_pushes, drafts, email_changes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, files, flyway_schema_history, followers, former_room_names, former_usernames, group_members, group_room_grants, group_rooms, group_sync_queue, health_findings, health_incidents, health_notifications, held_files, held_members, held_messages, held_people, held_responses, identities, import_runs, imported, imported_files, imported_messages, installation, issued_tokens, job_attempts, job_leases, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_options, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reports, room_bans, room_events, room_members, room_retention, rooms, runtime_settings, saved_messages, scheduled_messages, scim_users, search_replicas, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, thumbnail_jobs, untold, upload_parts, uploads, usage_cursors, usage_days, user_activity, user_blocks, user_erasures, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 6);
SELECT setval('audit_log_number_seq', 230);
SELECT setval('audit_log_queue_id_seq', 231);
SELECT setval('bot_events_event_id_seq', 21);
SELECT setval('bot_subscriptions_subscription_id_seq', 12);
SELECT setval('bot_views_position_seq', 3);
SELECT setval('codes_code_id_seq', 3);
SELECT setval('direct_pushes_push_id_seq', 3);
SELECT setval('file_moves_number_seq', 17);
SELECT setval('group_sync_queue_entry_id_seq', 4);
SELECT setval('held_messages_number_seq', 2);
SELECT setval('held_responses_number_seq', 1);
SELECT setval('legal_holds_hold_id_seq', 4);
SELECT setval('letters_letter_id_seq', 5);
SELECT setval('link_preview_jobs_job_id_seq', 3);
SELECT setval('missed_messages_missed_id_seq', 6);
SELECT setval('saved_messages_number_seq', 4);
SELECT setval('scheduled_messages_scheduled_id_seq', 5);

COPY agent_threads (room_id, thread_seq, user_id, title, status, status_at, prompts) FROM STDIN;
132587628825411584	1	132587628179488768	Printer	suspended	2027-01-01 20:55:54.878989+00	{"items": [{"title": "Status", "message": "Any news?"}], "after_seq": 1}
\.

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id, expires_at) FROM STDIN;
4hw2YiPG-E-Xum3QvJbebbxysAfGeEa3QRnVQEU2j9A	read	2027-01-01 20:55:31.841+00	\N	{read}	4	\N
MbB2DYjnfs_6IyUIoioOVEkvj64UgtgCnuAhSFHFC6I	backend	2027-01-01 20:54:57.393+00	\N	{read,write,manage}	1	\N
hPi34DHGM0rPTUYm3gpiWPf3K1e9fkHi14Fw5ewGCx0	former	2027-01-01 20:55:02.429+00	2027-01-01 20:56:14.41861+00	{read,write,manage}	2	\N
m0sT8Jm1tuiv54VnHUzSiQ1f4kX5J4Dyrl2mgq26HkE	manage	2027-01-01 20:55:42.863+00	\N	{manage}	6	\N
vjga_vL4OJ-C_PQZW7eb568SrJaDDjkvAgHAFJ46ZMw	write	2027-01-01 20:55:36.544+00	\N	{write}	5	\N
zEmbkUKICO_eEMo22K9APWIxdGLJOj14cLELN3dVhG8	temporary	2027-01-01 20:55:19.072+00	\N	{read,write,manage}	3	2027-04-01 20:55:19.072+00
\.

COPY assistant_tokens (token_id, hash, user_id, name, created_at, used_at, issuer, expires_at, scope, redirect_uri, sign_in_method, authenticated_at) FROM STDIN;
132587466833002496	QweE_A1GvaxLOfHUbg1VXHDMPWTPMKwL_-rXEVCVwk4	132587424483115008	Laptop	2027-01-01 20:55:15.449321+00	\N		\N	write	\N	password	2027-01-01 20:55:05.364892+00
132587611821703168	jymw24Z7eNZ1-fu9cuPoJ9OafyrqpIpBGo__Br9Y4kE	132587422889279488	Kiosk	2027-01-01 20:55:50.017692+00	\N	k6	2027-01-31 20:55:49+00	write	\N	application	2027-01-01 20:55:49.979791+00
132587616502546432	HWgLWMhmSKhu6BFvJBcTOkauWZMK3HZJ1WF-I8P-6hg	132587424483115008	confidential client	2027-01-01 20:55:51.133113+00	\N		2027-04-01 20:55:51.222807+00	write	https://assistant.example/callback	password	2027-01-01 20:55:05.364892+00
132587617005862912	NJMQbPML8FGjLRJD0E58tTzuIFVRm3bVTXgy1E_yPxY	132587422889279488	public client	2027-01-01 20:55:51.253974+00	\N	k6	2027-01-31 20:55:49+00	read	https://assistant.example/callback	application	2027-01-01 20:55:49.979791+00
132587617454653440	Ob86Mzu8ePoT1YU2ornZagHMEZ0DAHYOMTDyT-5kXuM	132587428195074048	public client	2027-01-01 20:55:51.360732+00	\N		2027-01-01 21:05:51.360061+00	write	https://assistant.example/callback	password	2027-01-01 20:55:07.390827+00
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail, operation, issuer_id, room_ids, changes, repeats, last_repeated_at) FROM STDIN;
1	2027-01-01 20:54:57.393+00	\N	kodama	api_key_made	backend		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
2	2027-01-01 20:55:02.429+00	\N	kodama	api_key_made	former		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
3	2027-01-01 20:55:04.373559+00	132587420372697088	\N	user_registered	132587420372697088	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
4	2027-01-01 20:55:04.439611+00	132587420372697088	\N	signed_in	132587420372697088	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
5	2027-01-01 20:55:04.972874+00	132587422889279488	\N	user_registered	132587422889279488	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
6	2027-01-01 20:55:05.000008+00	132587422889279488	\N	signed_in	132587422889279488	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
7	2027-01-01 20:55:05.352802+00	132587424483115008	\N	user_registered	132587424483115008	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
8	2027-01-01 20:55:05.369966+00	132587424483115008	\N	signed_in	132587424483115008	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
9	2027-01-01 20:55:05.778457+00	132587426269888512	\N	user_registered	132587426269888512	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
10	2027-01-01 20:55:05.802697+00	132587426269888512	\N	signed_in	132587426269888512	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
11	2027-01-01 20:55:06.23706+00	132587428195074048	\N	user_registered	132587428195074048	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
12	2027-01-01 20:55:06.249293+00	132587428195074048	\N	signed_in	132587428195074048	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
13	2027-01-01 20:55:07.038425+00	132587428195074048	\N	password_changed	132587428195074048	127.0.0.1	\N	PUT /auth/password	\N	{}	\N	0	\N
14	2027-01-01 20:55:07.400236+00	132587428195074048	\N	signed_in	132587428195074048	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
15	2027-01-01 20:55:07.804829+00	132587428195074048	\N	signed_in	132587428195074048	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
16	2027-01-01 20:55:07.847674+00	132587428195074048	\N	signed_out	132587428195074048	127.0.0.1	\N	POST /auth/logout	\N	{}	\N	0	\N
17	2027-01-01 20:55:08.318284+00	132587420372697088	\N	room_created	132587436923420672	127.0.0.1	\N	POST /rooms	\N	{132587436923420672}	[{"after": "花見 Hanami 🌸", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587422889279488, 132587424483115008, 132587426269888512, 132587428195074048", "field": "member_ids"}]	0	\N
18	2027-01-01 20:55:08.399079+00	132587424483115008	\N	room_created	132587437263159296	127.0.0.1	\N	POST /rooms	\N	{132587437263159296}	[{"after": "group", "field": "room_type"}, {"after": "132587424483115008", "field": "owner_id"}, {"after": "132587424483115008, 132587426269888512", "field": "member_ids"}]	0	\N
19	2027-01-01 20:55:08.442354+00	132587420372697088	\N	room_created	132587437443514368	127.0.0.1	\N	POST /rooms	\N	{132587437443514368}	[{"after": "general", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088", "field": "member_ids"}]	0	\N
20	2027-01-01 20:55:08.483627+00	132587428195074048	\N	room_created	132587437615480832	127.0.0.1	\N	POST /rooms	\N	{132587437615480832}	[{"after": "old news", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587428195074048", "field": "owner_id"}, {"after": "132587428195074048", "field": "member_ids"}]	0	\N
21	2027-01-01 20:55:08.526453+00	132587422889279488	\N	member_added	132587422889279488	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587437443514368}	[{"after": "member", "field": "role"}]	0	\N
22	2027-01-01 20:55:08.586747+00	132587424483115008	\N	member_added	132587424483115008	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587437443514368}	[{"after": "member", "field": "role"}]	0	\N
23	2027-01-01 20:55:08.626565+00	132587428195074048	\N	member_added	132587428195074048	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587437443514368}	[{"after": "member", "field": "role"}]	0	\N
24	2027-01-01 20:55:09.427251+00	132587420372697088	\N	member_role_changed	132587424483115008	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587436923420672}	[{"after": "admin", "field": "role", "before": "member"}]	0	\N
25	2027-01-01 20:55:09.482843+00	132587420372697088	\N	room_changed	132587437443514368	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132587437443514368}	[{"after": "General 総合", "field": "name", "before": "general"}]	0	\N
26	2027-01-01 20:55:09.530712+00	132587428195074048	\N	member_removed	132587428195074048	127.0.0.1	\N	POST /rooms/:room_id/leave	\N	{132587437443514368}	[{"field": "role", "before": "member"}]	0	\N
27	2027-01-01 20:55:09.554449+00	132587420372697088	\N	member_removed	132587428195074048	127.0.0.1	\N	DELETE /rooms/:room_id/members/:user_id	\N	{132587436923420672}	[{"field": "role", "before": "member"}]	0	\N
28	2027-01-01 20:55:09.585302+00	132587420372697088	\N	room_created	132587442237603840	127.0.0.1	\N	POST /rooms	\N	{132587442237603840}	[{"after": "Design", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587422889279488, 132587424483115008, 132587428195074048", "field": "member_ids"}]	0	\N
29	2027-01-01 20:55:10.006805+00	132587420372697088	\N	emoji_saved	blossom	127.0.0.1	\N	PUT /emoji/:name	\N	{}	\N	0	\N
30	2027-01-01 20:55:11.139141+00	132587420372697088	\N	room_changed	132587442237603840	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132587442237603840}	[{"after": "admins", "field": "events_from", "before": "members"}]	0	\N
31	2027-01-01 20:55:12.997183+00	132587420372697088	\N	room_created	132587456548569088	127.0.0.1	\N	POST /rooms	\N	{132587456548569088}	[{"after": "Legal", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587424483115008", "field": "member_ids"}]	0	\N
32	2027-01-01 20:55:13.049153+00	132587420372697088	\N	retention_changed	132587456548569088	127.0.0.1	days: 36500	PUT /rooms/:room_id/retention	\N	{132587456548569088}	[{"after": "36500", "field": "retention_days"}]	0	\N
33	2027-01-01 20:55:13.083971+00	132587420372697088	\N	hold_made	132587456548569088	127.0.0.1	Case 1	POST /admin/holds	\N	{}	\N	0	\N
34	2027-01-01 20:55:13.286396+00	132587420372697088	\N	room_created	132587457760722944	127.0.0.1	\N	POST /rooms	\N	{132587457760722944}	[{"after": "Evidence", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587424483115008", "field": "member_ids"}]	0	\N
35	2027-01-01 20:55:13.30951+00	132587420372697088	\N	hold_made	132587457760722944	127.0.0.1	Case 4	POST /admin/holds	\N	{}	\N	0	\N
36	2027-01-01 20:55:13.625483+00	132587420372697088	\N	room_deleted	132587457760722944	127.0.0.1	Evidence	DELETE /rooms/:room_id	\N	{}	\N	0	\N
37	2027-01-01 20:55:13.703234+00	132587420372697088	\N	hold_made	132587428195074048	127.0.0.1	Case 2	POST /admin/holds	\N	{}	\N	0	\N
38	2027-01-01 20:55:13.763644+00	132587420372697088	\N	hold_released	132587428195074048	127.0.0.1	\N	DELETE /admin/holds/:hold_id	\N	{}	\N	0	\N
39	2027-01-01 20:55:13.856896+00	132587424483115008	\N	room_created	132587460151476224	127.0.0.1	\N	POST /rooms	\N	{132587460151476224}	[{"after": "last year", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587424483115008", "field": "owner_id"}, {"after": "132587424483115008", "field": "member_ids"}]	0	\N
40	2027-01-01 20:55:14.030591+00	132587424483115008	\N	room_archived	132587460151476224	127.0.0.1	last year	PATCH /rooms/:room_id	\N	{}	\N	0	\N
41	2027-01-01 20:55:14.071088+00	132587420372697088	\N	room_created	132587461053251584	127.0.0.1	\N	POST /rooms	\N	{132587461053251584}	[{"after": "Alerts", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587424483115008", "field": "member_ids"}]	0	\N
42	2027-01-01 20:55:14.130199+00	132587420372697088	\N	user_created	132587461300715520	127.0.0.1	\N	POST /admin/users	\N	{}	\N	0	\N
43	2027-01-01 20:55:14.217565+00	132587420372697088	\N	room_created	132587461665619968	127.0.0.1	\N	POST /admin/rooms	\N	{132587461665619968}	[{"after": "group", "field": "room_type"}, {"after": "132587461300715520", "field": "owner_id"}, {"after": "132587461300715520", "field": "member_ids"}]	0	\N
44	2027-01-01 20:55:14.345512+00	132587420372697088	\N	bot_added	132587462202490880	127.0.0.1	deployer	POST /admin/bots	\N	{}	[{"after": "read, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}]	0	\N
45	2027-01-01 20:55:14.473337+00	132587420372697088	\N	bot_renewed	132587462202490880	127.0.0.1	\N	POST /admin/bots/:user_id/token	\N	{}	\N	0	\N
46	2027-01-01 20:55:14.512339+00	132587420372697088	\N	member_added	132587462202490880	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587461053251584}	[{"after": "member", "field": "role"}]	0	\N
47	2027-01-01 20:55:14.59677+00	132587420372697088	\N	webhook_made	132587461053251584	127.0.0.1	CI	POST /rooms/:room_id/webhooks	\N	{132587461053251584}	\N	0	\N
48	2027-01-01 20:55:14.667597+00	132587420372697088	\N	member_added	132587463527890944	127.0.0.1	\N	POST /webhooks/:secret	\N	{132587461053251584}	[{"after": "member", "field": "role"}]	0	\N
49	2027-01-01 20:55:14.706647+00	132587420372697088	\N	member_added	132587463695663104	127.0.0.1	\N	POST /webhooks/:secret	\N	{132587461053251584}	[{"after": "member", "field": "role"}]	0	\N
50	2027-01-01 20:55:14.728479+00	132587420372697088	\N	webhook_made	132587461053251584	127.0.0.1	Old	POST /rooms/:room_id/webhooks	\N	{132587461053251584}	\N	0	\N
51	2027-01-01 20:55:14.743069+00	132587420372697088	\N	webhook_ended	132587461053251584	127.0.0.1	Old	DELETE /rooms/:room_id/webhooks/:webhook_id	\N	{132587461053251584}	\N	0	\N
52	2027-01-01 20:55:14.760974+00	132587420372697088	\N	listener_added	132587461053251584	127.0.0.1	http://receiver.invalid/events	POST /rooms/:room_id/listeners	\N	{132587461053251584}	\N	0	\N
53	2027-01-01 20:55:14.791262+00	132587420372697088	\N	listener_added	132587461053251584	127.0.0.1	http://receiver.invalid/failing	POST /rooms/:room_id/listeners	\N	{132587461053251584}	\N	0	\N
54	2027-01-01 20:55:15.449321+00	132587424483115008	\N	assistant_added	132587424483115008	127.0.0.1	Laptop	POST /auth/assistants	\N	{}	\N	0	\N
55	2027-01-01 20:55:15.51042+00	132587424483115008	\N	assistant_added	132587424483115008	127.0.0.1	Old	POST /auth/assistants	\N	{}	\N	0	\N
56	2027-01-01 20:55:15.532714+00	132587424483115008	\N	assistant_removed	132587424483115008	127.0.0.1	\N	DELETE /auth/assistants/:assistant_id	\N	{}	\N	0	\N
57	2027-01-01 20:55:15.573517+00	132587420372697088	\N	import_started	132587467319541760	127.0.0.1	\N	POST /admin/imports	\N	{}	\N	0	\N
58	2027-01-01 20:55:16.271443+00	132587428195074048	\N	member_added	132587428195074048	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587469173424128}	[{"after": "member", "field": "role"}]	0	\N
59	2027-01-01 20:55:16.567114+00	132587471522234368	\N	user_registered	132587471522234368	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
60	2027-01-01 20:55:16.577049+00	132587471522234368	\N	signed_in	132587471522234368	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
61	2027-01-01 20:55:16.601839+00	132587420372697088	\N	user_manager_granted	132587471522234368	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
62	2027-01-01 20:55:16.666219+00	132587471522234368	\N	room_created	132587471937470464	127.0.0.1	\N	POST /rooms	\N	{132587471937470464}	[{"after": "lobby", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587471522234368", "field": "owner_id"}, {"after": "132587471522234368", "field": "member_ids"}]	0	\N
63	2027-01-01 20:55:16.737348+00	132587471522234368	\N	user_changed	132587471522234368	127.0.0.1	username: helpdesk	PATCH /users/me	\N	{}	[{"after": "helpdesk", "field": "username", "before": "helper"}]	0	\N
64	2027-01-01 20:55:17.579856+00	132587420372697088	\N	identity_linked	132587471522234368	127.0.0.1	company	POST /admin/users/:user_id/identities	\N	{}	\N	0	\N
65	2027-01-01 20:55:18.103469+00	\N	company	identity_linked	132587471522234368		company	POST /auth/providers/:provider_id/identity	\N	{}	\N	0	\N
66	2027-01-01 20:55:18.162862+00	132587471522234368	\N	signed_in	132587471522234368	127.0.0.1	\N	POST /auth/identity	\N	{}	\N	0	\N
67	2027-01-01 20:55:18.754164+00	132587420372697088	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"after": "127.0.0.1:18025", "field": "uploads.clamd"}]	0	\N
68	2027-01-01 20:55:19.02228+00	132587420372697088	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"field": "uploads.clamd", "before": "127.0.0.1:18025"}]	0	\N
69	2027-01-01 20:55:19.072+00	132587420372697088	\N	api_key_made	temporary	127.0.0.1	\N	POST /admin/api-keys	\N	{}	[{"after": "manage, read, write", "field": "rights"}, {"after": "2027-04-01T20:55:19.072Z", "field": "expires_at"}]	0	\N
70	2027-01-01 20:55:19.37514+00	132587483299840000	\N	user_registered	132587483299840000	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
71	2027-01-01 20:55:19.384876+00	132587483299840000	\N	signed_in	132587483299840000	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
72	2027-01-01 20:55:19.399468+00	132587420372697088	\N	reset_made	132587483299840000	127.0.0.1	\N	POST /admin/users/:user_id/reset	\N	{}	\N	0	\N
73	2027-01-01 20:55:19.624495+00	132587483299840000	\N	password_reset	132587483299840000	127.0.0.1	\N	POST /auth/reset	\N	{}	\N	0	\N
74	2027-01-01 20:55:19.645898+00	132587483299840000	\N	signed_in	132587483299840000	127.0.0.1	\N	POST /auth/reset	\N	{}	\N	0	\N
75	2027-01-01 20:55:19.670789+00	132587483299840000	\N	member_added	132587483299840000	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132587471937470464}	[{"after": "member", "field": "role"}]	0	\N
76	2027-01-01 20:55:19.798268+00	132587420372697088	\N	token_issued	132587483299840000	127.0.0.1	expires at 2027-01-01T21:55:19.798268346Z	POST /admin/tokens	\N	{}	\N	0	\N
77	2027-01-01 20:55:19.827108+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
78	2027-01-01 20:55:20.034146+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
79	2027-01-01 20:55:20.06248+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
80	2027-01-01 20:55:20.090567+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
81	2027-01-01 20:55:20.12962+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
82	2027-01-01 20:55:20.15747+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
83	2027-01-01 20:55:20.18989+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
84	2027-01-01 20:55:20.216652+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
85	2027-01-01 20:55:20.245593+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	0	\N
86	2027-01-01 20:55:20.26611+00	132587483299840000	\N	room_exported	132587471937470464	127.0.0.1	\N	GET /rooms/:room_id/export	132587420372697088	{132587471937470464}	[{"after": "html", "field": "format"}]	1	2027-01-01 20:55:20.287332+00
87	2027-01-01 20:55:20.582603+00	132587488362364928	\N	user_registered	132587488362364928	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
88	2027-01-01 20:55:20.59176+00	132587488362364928	\N	signed_in	132587488362364928	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
89	2027-01-01 20:55:21.099172+00	132587488362364928	\N	second_step_on	132587488362364928	127.0.0.1	\N	PUT /auth/second-step	\N	{}	\N	0	\N
90	2027-01-01 20:55:23.197331+00	132587420372697088	\N	passkey_added	132587420372697088	127.0.0.1	\N	POST /auth/passkeys	\N	{}	\N	0	\N
91	2027-01-01 20:55:23.721162+00	132587424483115008	\N	identity_linked	132587424483115008	127.0.0.1	company	POST /auth/identities	\N	{}	\N	0	\N
92	2027-01-01 20:55:23.770272+00	132587420372697088	\N	identity_linked	132587428195074048	127.0.0.1	company	POST /admin/users/:user_id/identities	\N	{}	\N	0	\N
93	2027-01-01 20:55:23.813104+00	132587420372697088	\N	invite_made	132587501914161152	127.0.0.1	\N	POST /invites	\N	{132587442237603840}	[{"after": "132587420372697088", "field": "inviter_id"}, {"after": "3", "field": "max_uses"}, {"after": "2027-01-08T20:55:23.813103567Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
94	2027-01-01 20:55:24.314493+00	132587420372697088	\N	member_added	132587504015507456	127.0.0.1	\N	POST /auth/register	\N	{132587442237603840}	[{"after": "member", "field": "role"}]	0	\N
95	2027-01-01 20:55:24.314493+00	132587504015507456	\N	user_registered	132587504015507456	127.0.0.1	invitation 132587501914161152	POST /auth/register	\N	{}	\N	0	\N
96	2027-01-01 20:55:24.355598+00	132587504015507456	\N	signed_in	132587504015507456	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
97	2027-01-01 20:55:24.377834+00	132587424483115008	\N	invite_made	132587504279748608	127.0.0.1	\N	POST /invites	\N	{}	[{"after": "132587424483115008", "field": "inviter_id"}, {"after": "2027-01-08T20:55:24.377833672Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
98	2027-01-01 20:55:24.393406+00	132587420372697088	\N	invite_made	132587504346857472	127.0.0.1	\N	POST /invites	\N	{}	[{"after": "132587420372697088", "field": "inviter_id"}, {"after": "2027-01-08T20:55:24.393406343Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
99	2027-01-01 20:55:24.413632+00	132587420372697088	\N	invite_ended	132587504346857472	127.0.0.1	\N	DELETE /invites/:invite	\N	{}	\N	0	\N
100	2027-01-01 20:55:24.924225+00	132587506574032896	\N	user_registered	132587506574032896	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
101	2027-01-01 20:55:24.939733+00	132587506574032896	\N	signed_in	132587506574032896	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
102	2027-01-01 20:55:24.970815+00	132587420372697088	\N	reset_made	132587506574032896	127.0.0.1	\N	POST /admin/users/:user_id/reset	\N	{}	\N	0	\N
103	2027-01-01 20:55:24.994464+00	132587420372697088	\N	user_changed	132587504015507456	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "invited@example.com", "field": "email"}]	0	\N
104	2027-01-01 20:55:25.269061+00	\N	mail	reset_made	132587504015507456		\N	\N	\N	{}	\N	0	\N
105	2027-01-01 20:55:25.434514+00	132587420372697088	\N	invite_made	132587508713127936	127.0.0.1	\N	POST /invites/letters	\N	{}	[{"after": "132587420372697088", "field": "inviter_id"}, {"after": "sent@example.com", "field": "email"}, {"after": "1", "field": "max_uses"}, {"after": "2027-01-08T20:55:25.434513859Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
106	2027-01-01 20:55:26.53645+00	132587420372697088	\N	invite_made	132587513335250944	127.0.0.1	\N	POST /invites/letters	\N	{}	[{"after": "132587420372697088", "field": "inviter_id"}, {"after": "queued@example.com", "field": "email"}, {"after": "1", "field": "max_uses"}, {"after": "2027-01-08T20:55:26.536449670Z", "field": "expires_at"}, {"after": "false", "field": "guest"}]	0	\N
107	2027-01-01 20:55:26.561175+00	132587420372697088	\N	user_changed	132587424483115008	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "hana@example.com", "field": "email"}]	0	\N
108	2027-01-01 20:55:26.857599+00	132587514681622528	\N	user_registered	132587514681622528	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
109	2027-01-01 20:55:26.862826+00	132587514681622528	\N	signed_in	132587514681622528	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
110	2027-01-01 20:55:26.881221+00	132587420372697088	\N	user_deactivated	132587514681622528	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
111	2027-01-01 20:55:27.268142+00	132587516405481472	\N	user_registered	132587516405481472		\N	POST /auth/register	\N	{}	\N	0	\N
112	2027-01-01 20:55:27.275145+00	132587516405481472	\N	signed_in	132587516405481472		\N	POST /auth/register	\N	{}	\N	0	\N
113	2027-01-01 20:55:27.304741+00	132587420372697088	\N	member_added	132587516405481472	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587442237603840}	[{"after": "member", "field": "role"}]	0	\N
114	2027-01-01 20:55:27.353325+00	132587420372697088	\N	hold_made	132587516405481472	127.0.0.1	Case 3	POST /admin/holds	\N	{}	\N	0	\N
115	2027-01-01 20:55:27.363434+00	132587420372697088	\N	member_removed	132587516405481472	127.0.0.1	\N	DELETE /admin/users/:user_id	\N	{132587442237603840}	[{"field": "role", "before": "member"}]	0	\N
116	2027-01-01 20:55:27.363434+00	132587420372697088	\N	user_removed	132587516405481472	127.0.0.1	\N	DELETE /admin/users/:user_id	\N	{}	\N	0	\N
117	2027-01-01 20:55:31.841+00	\N	kodama	api_key_made	read		\N	kodama apikey create	\N	{}	[{"after": "read", "field": "rights"}]	0	\N
118	2027-01-01 20:55:36.544+00	\N	kodama	api_key_made	write		\N	kodama apikey create	\N	{}	[{"after": "write", "field": "rights"}]	0	\N
119	2027-01-01 20:55:42.863+00	\N	kodama	api_key_made	manage		\N	kodama apikey create	\N	{}	[{"after": "manage", "field": "rights"}]	0	\N
120	2027-01-01 20:55:45.448938+00	132587420372697088	\N	room_created	132587592657928192	127.0.0.1	\N	POST /rooms	\N	{132587592657928192}	[{"after": "town square", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587422889279488, 132587424483115008, 132587428195074048", "field": "member_ids"}]	0	\N
121	2027-01-01 20:55:45.502833+00	132587420372697088	\N	slow_mode_changed	132587592657928192	127.0.0.1	3600	PATCH /rooms/:room_id	\N	{132587592657928192}	[{"after": "3600", "field": "slow_mode_s", "before": "0"}]	0	\N
122	2027-01-01 20:55:45.643934+00	132587424483115008	\N	message_reported	132587593475817472	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
123	2027-01-01 20:55:45.701149+00	132587422889279488	\N	message_reported	132587593719087104	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
124	2027-01-01 20:55:45.733469+00	132587420372697088	\N	report_closed	132587593719087104	127.0.0.1	\N	PATCH /admin/reports/:report_id	\N	{}	\N	0	\N
125	2027-01-01 20:55:45.783658+00	132587420372697088	\N	room_created	132587594063020032	127.0.0.1	\N	POST /rooms	\N	{132587594063020032}	[{"after": "Short-lived", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587428195074048", "field": "member_ids"}]	0	\N
126	2027-01-01 20:55:45.803241+00	132587420372697088	\N	retention_changed	132587594063020032	127.0.0.1	days: 36500	PUT /rooms/:room_id/retention	\N	{132587594063020032}	[{"after": "36500", "field": "retention_days"}]	0	\N
127	2027-01-01 20:55:45.867648+00	132587420372697088	\N	message_reported	132587594415341568	127.0.0.1	\N	POST /rooms/:room_id/messages/:seq/report	\N	{}	\N	0	\N
128	2027-01-01 20:55:45.883978+00	132587420372697088	\N	room_deleted	132587594063020032	127.0.0.1	Short-lived	DELETE /rooms/:room_id	\N	{}	\N	0	\N
129	2027-01-01 20:55:45.917628+00	132587420372697088	\N	user_banned	132587422889279488	127.0.0.1	132587592657928192	PUT /rooms/:room_id/bans/:user_id	\N	{132587592657928192}	[{"after": "2099-01-01T00:00:00Z", "field": "expires_at"}]	0	\N
130	2027-01-01 20:55:45.917628+00	132587420372697088	\N	member_removed	132587422889279488	127.0.0.1	\N	PUT /rooms/:room_id/bans/:user_id	\N	{132587592657928192}	[{"field": "role", "before": "member"}]	0	\N
131	2027-01-01 20:55:46.004185+00	132587422889279488	\N	user_blocked	132587428195074048	127.0.0.1	\N	PUT /blocks/:user_id	\N	{}	\N	0	\N
132	2027-01-01 20:55:46.05262+00	132587422889279488	\N	user_blocked	132587424483115008	127.0.0.1	\N	PUT /blocks/:user_id	\N	{}	\N	0	\N
133	2027-01-01 20:55:46.087943+00	132587422889279488	\N	user_unblocked	132587424483115008	127.0.0.1	\N	DELETE /blocks/:user_id	\N	{}	\N	0	\N
134	2027-01-01 20:55:46.155203+00	132587420372697088	\N	settings_changed		127.0.0.1	blocked_words: 2	PATCH /admin/settings	\N	{}	[{"after": "2", "field": "blocked_words", "before": "0"}, {"after": "jackpot, 禁句", "field": "added_words"}]	0	\N
135	2027-01-01 20:55:46.229175+00	132587420372697088	\N	room_created	132587595933679616	127.0.0.1	\N	POST /rooms	\N	{132587595933679616}	[{"after": "announcements", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587424483115008", "field": "member_ids"}]	0	\N
136	2027-01-01 20:55:46.260956+00	132587420372697088	\N	room_changed	132587595933679616	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132587595933679616}	[{"after": "admins", "field": "posts_from", "before": "members"}]	0	\N
137	2027-01-01 20:55:46.324964+00	132587420372697088	\N	member_role_changed	132587424483115008	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587595933679616}	[{"after": "admin", "field": "role", "before": "member"}]	0	\N
138	2027-01-01 20:55:46.378476+00	132587424483115008	\N	listener_added	132587595933679616	127.0.0.1	http://receiver.invalid/paused	POST /rooms/:room_id/outgoing-webhooks	\N	{132587595933679616}	\N	0	\N
139	2027-01-01 20:55:46.623707+00	132587424483115008	\N	listener_added	132587595933679616	127.0.0.1	http://receiver.invalid/resumed	POST /rooms/:room_id/outgoing-webhooks	\N	{132587595933679616}	\N	0	\N
140	2027-01-01 20:55:46.819162+00	132587420372697088	\N	member_role_changed	132587424483115008	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587595933679616}	[{"after": "member", "field": "role", "before": "admin"}]	0	\N
141	2027-01-01 20:55:46.847183+00	132587420372697088	\N	listener_confirmed	132587595933679616	127.0.0.1	http://receiver.invalid/resumed	POST /rooms/:room_id/outgoing-webhooks/:listener_id/confirm	\N	{132587595933679616}	\N	0	\N
142	2027-01-01 20:55:46.912144+00	132587420372697088	\N	room_created	132587598798389248	127.0.0.1	\N	POST /rooms	\N	{132587598798389248}	[{"after": "Partners", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088", "field": "member_ids"}]	0	\N
143	2027-01-01 20:55:47.139234+00	132587599750496256	\N	user_registered	132587599750496256	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
144	2027-01-01 20:55:47.150896+00	132587599750496256	\N	signed_in	132587599750496256	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
145	2027-01-01 20:55:47.163943+00	132587420372697088	\N	user_changed	132587599750496256	127.0.0.1	guest: true	PATCH /admin/users/:user_id	\N	{}	[{"after": "true", "field": "guest", "before": "false"}]	0	\N
146	2027-01-01 20:55:47.163943+00	132587420372697088	\N	user_changed	132587599750496256	127.0.0.1	expires_at: 2099-01-01T00:00:00Z	PATCH /admin/users/:user_id	\N	{}	[{"after": "2099-01-01T00:00:00Z", "field": "expires_at"}]	0	\N
147	2027-01-01 20:55:47.19581+00	132587420372697088	\N	member_added	132587599750496256	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587598798389248}	[{"after": "member", "field": "role"}]	0	\N
148	2027-01-01 20:55:47.218398+00	132587420372697088	\N	invite_made	132587600081846272	127.0.0.1	\N	POST /invites	\N	{132587598798389248}	[{"after": "132587420372697088", "field": "inviter_id"}, {"after": "2027-01-08T20:55:47.218397964Z", "field": "expires_at"}, {"after": "true", "field": "guest"}, {"after": "86400", "field": "guest_expires_in"}]	0	\N
149	2027-01-01 20:55:47.253457+00	132587420372697088	\N	group_created	132587600241229824	127.0.0.1	designers	POST /admin/groups	\N	{}	[{"after": "デザイン", "field": "name"}]	0	\N
150	2027-01-01 20:55:47.253457+00	132587420372697088	\N	group_changed	132587600241229824	127.0.0.1	designers	POST /admin/groups	\N	{132587598798389248}	[{"after": "132587598798389248", "field": "linked_room_ids"}]	0	\N
151	2027-01-01 20:55:47.290619+00	132587420372697088	\N	group_member_added	132587428195074048	127.0.0.1	designers	PUT /admin/groups/:group_id/members/:user_id	\N	{132587598798389248}	\N	0	\N
152	2027-01-01 20:55:47.433674+00	\N	company	group_created	132587601017176064	127.0.0.1	research	POST /auth/providers/:provider_id/identity	\N	{}	[{"after": "research", "field": "name"}]	0	\N
153	2027-01-01 20:55:47.433674+00	\N	company	group_member_added	132587424483115008	127.0.0.1	research	POST /auth/providers/:provider_id/identity	\N	{}	\N	0	\N
154	2027-01-01 20:55:47.478845+00	132587424483115008	\N	signed_in	132587424483115008	127.0.0.1	\N	POST /auth/identity	\N	{}	\N	0	\N
155	2027-01-01 20:55:47.531911+00	\N	manage	user_created	132587601394663424	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
156	2027-01-01 20:55:47.599805+00	\N	manage	user_created	132587601679876096	127.0.0.1	\N	POST /Users	\N	{}	\N	0	\N
157	2027-01-01 20:55:47.641472+00	\N	manage	user_deactivated	132587601679876096	127.0.0.1	\N	DELETE /Users/:id	\N	{}	\N	0	\N
158	2027-01-01 20:55:47.692659+00	\N	manage	group_created	132587602069946368	127.0.0.1	sales	POST /Groups	\N	{}	[{"after": "Sales", "field": "name"}, {"after": "132587601394663424", "field": "member_ids"}]	0	\N
159	2027-01-01 20:55:48.337384+00	132587420372697088	\N	user_created	132587604733329408	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
160	2027-01-01 20:55:48.337384+00	132587420372697088	\N	user_created	132587604733329409	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
161	2027-01-01 20:55:48.337384+00	132587420372697088	\N	user_created	132587604733329410	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
162	2027-01-01 20:55:48.348118+00	132587420372697088	\N	group_created	132587604838187008	127.0.0.1	accounting	\N	\N	{}	[{"after": "accounting", "field": "name"}, {"after": "132587604733329409", "field": "member_ids"}]	0	\N
163	2027-01-01 20:55:48.37103+00	132587420372697088	\N	directory_synced		127.0.0.1	Users: 3 created, 0 updated, 0 deactivated, 0 reactivated. Groups: 1 created, 0 updated, 0 deleted. Problems: 0.	\N	\N	{}	\N	0	\N
164	2027-01-01 20:55:48.482002+00	132587420372697088	\N	user_deactivated	132587604733329408	127.0.0.1	ldap	\N	\N	{}	\N	0	\N
165	2027-01-01 20:55:48.49789+00	132587420372697088	\N	directory_synced		127.0.0.1	Users: 0 created, 0 updated, 1 deactivated, 0 reactivated. Groups: 0 created, 0 updated, 0 deleted. Problems: 0.	\N	\N	{}	\N	0	\N
166	2027-01-01 20:55:48.823014+00	132587604733329409	\N	signed_in	132587604733329409	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
167	2027-01-01 20:55:49.367664+00	132587604733329410	\N	signed_in	132587604733329410	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
168	2027-01-01 20:55:49.382513+00	132587420372697088	\N	admin_named	132587604733329410	127.0.0.1	\N	PATCH /admin/users/:user_id	\N	{}	\N	0	\N
169	2027-01-01 20:55:49.87256+00	132587604733329410	\N	signed_in	132587604733329410	127.0.0.1	\N	POST /auth/login	\N	{}	\N	0	\N
170	2027-01-01 20:55:49.888576+00	132587420372697088	\N	token_issued	132587422889279488	127.0.0.1	expires at 2027-01-31T20:55:49.888575509Z	POST /admin/tokens	\N	{}	\N	0	\N
171	2027-01-01 20:55:49.931915+00	132587420372697088	\N	credential_revoked	132587422889279488	127.0.0.1	132587611280637952	DELETE /admin/users/:user_id/credentials/:credential_id	\N	{}	\N	0	\N
172	2027-01-01 20:55:49.954178+00	132587420372697088	\N	token_issued	132587422889279488	127.0.0.1	expires at 2027-01-31T20:55:49.954177609Z	POST /admin/tokens	\N	{}	\N	0	\N
173	2027-01-01 20:55:49.979791+00	\N	manage	token_issued	132587422889279488	127.0.0.1	expires at 2027-01-31T20:55:49.979791333Z	POST /admin/tokens	\N	{}	\N	0	\N
174	2027-01-01 20:55:49.994683+00	\N	former	token_issued	132587422889279488	127.0.0.1	expires at 2027-01-31T20:55:49.994682815Z	POST /admin/tokens	\N	{}	\N	0	\N
175	2027-01-01 20:55:50.017692+00	132587422889279488	manage	assistant_added	132587422889279488	127.0.0.1	Kiosk	POST /auth/assistants	\N	{}	\N	0	\N
176	2027-01-01 20:55:50.382349+00	132587613352624128	\N	user_registered	132587613352624128	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
177	2027-01-01 20:55:50.394976+00	132587613352624128	\N	signed_in	132587613352624128	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
178	2027-01-01 20:55:50.407547+00	\N	manage	token_issued	132587613352624128	127.0.0.1	expires at 2027-01-31T20:55:50.407547267Z	POST /admin/tokens	\N	{}	\N	0	\N
179	2027-01-01 20:55:50.42134+00	132587613352624128	\N	sign_in_ended	132587613352624128	127.0.0.1	\N	DELETE /auth/sign-ins	\N	{}	\N	0	\N
180	2027-01-01 20:55:50.697112+00	132587428195074048	\N	sign_in_code_created	132587428195074048	127.0.0.1	\N	POST /auth/qr-code	\N	{}	\N	0	\N
181	2027-01-01 20:55:50.806844+00	132587420372697088	\N	rooms_exported		127.0.0.1	\N	POST /admin/exports	\N	{}	[{"after": "132587615097454592", "field": "export_id"}, {"after": "kodama", "field": "format"}]	0	\N
182	2027-01-01 20:55:50.822266+00	132587420372697088	\N	export_downloaded		127.0.0.1	\N	GET /exports/:export_id	\N	{}	[{"after": "132587615097454592", "field": "export_id"}]	0	\N
183	2027-01-01 20:55:51.074273+00	132587420372697088	\N	rooms_exported		127.0.0.1	\N	POST /admin/exports	\N	{}	[{"after": "132587616246693888", "field": "export_id"}, {"after": "kodama", "field": "format"}]	0	\N
184	2027-01-01 20:55:51.133113+00	132587424483115008	\N	assistant_added	132587424483115008	127.0.0.1	confidential client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
185	2027-01-01 20:55:51.253974+00	132587422889279488	manage	assistant_added	132587422889279488	127.0.0.1	public client (OAuth, read, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
186	2027-01-01 20:55:51.295054+00	132587424483115008	\N	assistant_added	132587424483115008	127.0.0.1	public client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
187	2027-01-01 20:55:51.339318+00	\N	\N	assistant_removed	132587424483115008	127.0.0.1	public client (OAuth, write, assistant.example): revoked by the client	POST /revoke	\N	{}	\N	0	\N
188	2027-01-01 20:55:51.360732+00	132587428195074048	\N	assistant_added	132587428195074048	127.0.0.1	public client (OAuth, write, assistant.example)	POST /auth/consents/:request	\N	{}	\N	0	\N
189	2027-01-01 20:55:51.390921+00	132587420372697088	\N	bot_added	132587617580482560	127.0.0.1	ops; rights: read, write, users, rooms; protocol: slack	POST /admin/bots	\N	{}	[{"after": "read, rooms, users, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}]	0	\N
190	2027-01-01 20:55:52.023564+00	132587617580482560	\N	room_created	132587620235476992	127.0.0.1	\N	conversations.create	\N	{132587620235476992}	[{"after": "ownerless", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587617580482560", "field": "owner_id"}, {"after": "132587617580482560", "field": "member_ids"}]	0	\N
191	2027-01-01 20:55:52.066505+00	132587617580482560	\N	room_created	132587620415832064	127.0.0.1	\N	conversations.create	\N	{132587620415832064}	[{"after": "incidents", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132587617580482560", "field": "owner_id"}, {"after": "132587617580482560", "field": "member_ids"}]	0	\N
192	2027-01-01 20:55:52.108266+00	132587617580482560	\N	member_added	132587424483115008	127.0.0.1	\N	conversations.invite	\N	{132587620415832064}	[{"after": "member", "field": "role"}]	0	\N
193	2027-01-01 20:55:52.1301+00	132587617580482560	\N	room_handed_over	132587424483115008	127.0.0.1	incidents (132587620415832064)	conversations.invite	\N	{132587620415832064}	[{"after": "132587424483115008", "field": "owner_id"}]	0	\N
194	2027-01-01 20:55:52.195914+00	132587617580482560	\N	room_changed	132587620415832064	127.0.0.1	\N	conversations.setPurpose	\N	{132587620415832064}	[{"field": "topic"}]	0	\N
195	2027-01-01 20:55:53.43511+00	132587420372697088	\N	bot_added	132587626157834240	127.0.0.1	socket	POST /admin/bots	\N	{}	[{"after": "read, write", "field": "rights"}]	0	\N
196	2027-01-01 20:55:53.467844+00	132587424483115008	\N	member_added	132587626157834240	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587620415832064}	[{"after": "member", "field": "role"}]	0	\N
197	2027-01-01 20:55:53.917823+00	132587420372697088	\N	bot_added	132587628179488768	127.0.0.1	tickets; rights: read, write, list_channels; protocol: slack	POST /admin/bots	\N	{}	[{"after": "list_channels, read, write", "field": "rights"}, {"after": "127.0.0.1", "field": "host"}, {"after": "channel_created", "field": "subscriptions", "before": "*"}, {"after": "file, global_commands, home_tab", "field": "features"}]	0	\N
198	2027-01-01 20:55:55.306151+00	132587420372697088	\N	room_created	132587634005377024	127.0.0.1	\N	POST /rooms	\N	{132587634005377024}	[{"after": "Planning", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587420372697088", "field": "owner_id"}, {"after": "132587420372697088, 132587422889279488, 132587424483115008, 132587428195074048", "field": "member_ids"}]	0	\N
199	2027-01-01 20:55:55.328333+00	132587420372697088	\N	room_changed	132587634005377024	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132587634005377024}	[{"field": "topic"}]	0	\N
200	2027-01-01 20:55:55.379231+00	132587420372697088	\N	member_added	132587462202490880	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587634005377024}	[{"after": "member", "field": "role"}]	0	\N
201	2027-01-01 20:55:56.553397+00	132587420372697088	\N	settings_changed		127.0.0.1	link_previews: true	PATCH /admin/settings	\N	{}	[{"after": "true", "field": "link_previews", "before": "false"}]	0	\N
202	2027-01-01 20:56:00.222391+00	132587422889279488	\N	member_removed	132587422889279488	127.0.0.1	\N	POST /rooms/:room_id/leave	\N	{132587634005377024}	[{"field": "role", "before": "member"}]	0	\N
203	2027-01-01 20:56:00.244519+00	132587420372697088	\N	room_changed	132587634005377024	127.0.0.1	\N	PATCH /rooms/:room_id	\N	{132587634005377024}	[{"after": "Spring planning", "field": "name", "before": "Planning"}]	0	\N
204	2027-01-01 20:56:03.284902+00	132587667467534336	\N	user_registered	132587667467534336	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
205	2027-01-01 20:56:03.300937+00	132587667467534336	\N	signed_in	132587667467534336	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
206	2027-01-01 20:56:03.604681+00	132587668809711616	\N	user_registered	132587668809711616	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
207	2027-01-01 20:56:03.620892+00	132587668809711616	\N	signed_in	132587668809711616	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
208	2027-01-01 20:56:04.09589+00	132587670869114880	\N	user_registered	132587670869114880	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
209	2027-01-01 20:56:04.114533+00	132587670869114880	\N	signed_in	132587670869114880	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
210	2027-01-01 20:56:04.416645+00	132587672215486464	\N	user_registered	132587672215486464	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
211	2027-01-01 20:56:04.438305+00	132587672215486464	\N	signed_in	132587672215486464	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
212	2027-01-01 20:56:04.452714+00	132587667467534336	\N	room_created	132587672366481408	127.0.0.1	\N	POST /rooms	\N	{132587672366481408}	[{"after": "Night shift", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132587667467534336", "field": "owner_id"}, {"after": "132587667467534336, 132587668809711616, 132587670869114880, 132587672215486464", "field": "member_ids"}]	0	\N
213	2027-01-01 20:56:04.473934+00	132587420372697088	\N	user_changed	132587670869114880	127.0.0.1	email	PATCH /admin/users/:user_id	\N	{}	[{"after": "jiro@example.com", "field": "email"}]	0	\N
214	2027-01-01 20:56:04.71272+00	132587420372697088	\N	group_created	132587673457000448	127.0.0.1	on-call	POST /admin/groups	\N	{}	[{"after": "On call", "field": "name"}]	0	\N
215	2027-01-01 20:56:04.71272+00	132587420372697088	\N	group_changed	132587673457000448	127.0.0.1	on-call	POST /admin/groups	\N	{132587672366481408}	[{"after": "132587672366481408", "field": "linked_room_ids"}]	0	\N
216	2027-01-01 20:56:05.186518+00	132587675445100544	\N	user_registered	132587675445100544	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
217	2027-01-01 20:56:05.205095+00	132587675445100544	\N	signed_in	132587675445100544	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
218	2027-01-01 20:56:05.219428+00	132587420372697088	\N	group_member_added	132587675445100544	127.0.0.1	on-call	PUT /admin/groups/:group_id/members/:user_id	\N	{132587672366481408}	\N	0	\N
219	2027-01-01 20:56:05.256389+00	132587667467534336	\N	listener_added	132587672366481408	127.0.0.1	http://receiver.invalid/streams	POST /rooms/:room_id/outgoing-webhooks	\N	{132587672366481408}	\N	0	\N
220	2027-01-01 20:56:07.2965+00	132587420372697088	\N	settings_changed		127.0.0.1	name: 森の Team, registration: open, invites: members, emoji: members, edit_window_s: 86400, max_file_size: 50000000, retention_days: 36500, room_retention: owners, email_domains: [example.com], file_quota_per_person: 900000000	PATCH /admin/settings	\N	{}	[{"after": "森の Team", "field": "name", "before": "Kodama"}, {"after": "86400", "field": "edit_window_s", "before": "0"}, {"after": "50000000", "field": "max_file_size", "before": "104857600"}, {"after": "36500", "field": "retention_days", "before": "0"}, {"after": "owners", "field": "room_retention", "before": "admins"}, {"after": "example.com", "field": "email_domains"}, {"after": "900000000", "field": "file_quota_per_person", "before": "0"}]	0	\N
221	2027-01-01 20:56:07.342505+00	132587420372697088	\N	settings_changed		127.0.0.1	\N	PUT /admin/default-channels	\N	{}	[{"after": "132587471937470464", "field": "default_channels"}]	0	\N
222	2027-01-01 20:56:07.362944+00	132587420372697088	\N	settings_changed		127.0.0.1	\N	PATCH /admin/settings	\N	{}	[{"after": "36500", "field": "audit_retention_days", "before": "0"}]	0	\N
223	2027-01-01 20:56:07.369347+00	132587420372697088	\N	settings_changed		127.0.0.1	offline_storage: false	PATCH /admin/settings	\N	{}	[{"after": "false", "field": "offline_storage", "before": "true"}]	0	\N
224	2027-01-01 20:56:07.435754+00	132587420372697088	\N	settings_changed		127.0.0.1	\N	PATCH /admin/config	\N	{}	[{"after": "kodama", "field": "openid.partner.client-id"}, {"field": "openid.partner.client-secret"}, {"after": "https://partner.invalid", "field": "openid.partner.issuer"}, {"after": "admins", "field": "permissions.export-rooms", "before": "everyone"}, {"after": "12", "field": "sign-in.min-password-length", "before": "8"}]	0	\N
225	2027-01-01 20:56:14.41861+00	\N	kodama	api_key_revoked	former		\N	kodama apikey revoke	\N	{}	\N	0	\N
226	2027-01-01 20:56:14.952369+00	132587428195074048	\N	room_deleted	132587437615480832	127.0.0.1	old news	DELETE /rooms/:room_id	\N	{}	\N	0	\N
227	2027-01-01 20:56:14.971324+00	132587420372697088	\N	settings_changed		127.0.0.1	meeting_url_template: https://chat.example.com/meet/{id}	PATCH /admin/settings	\N	{}	[{"after": "https://chat.example.com/meet/{id}", "field": "meeting_url_template"}]	0	\N
228	2027-01-01 20:56:15.139968+00	132587667467534336	\N	member_added	132587462202490880	127.0.0.1	\N	PUT /rooms/:room_id/members/:user_id	\N	{132587672366481408}	[{"after": "member", "field": "role"}]	0	\N
229	2027-01-01 20:56:17.908424+00	132587420372697088	\N	group_member_removed	132587675445100544	127.0.0.1	on-call	DELETE /admin/groups/:group_id/members/:user_id	\N	{132587672366481408}	\N	0	\N
230	2027-01-01 20:56:17.940874+00	132587420372697088	\N	group_member_added	132587613352624128	127.0.0.1	on-call	PUT /admin/groups/:group_id/members/:user_id	\N	{132587672366481408}	\N	0	\N
\.

COPY audit_log_queue (id, number, queued_at) FROM STDIN;
1	1	2027-01-01 20:54:57.425593+00
2	2	2027-01-01 20:55:02.447787+00
3	3	2027-01-01 20:55:04.377838+00
4	4	2027-01-01 20:55:04.444456+00
5	5	2027-01-01 20:55:04.973091+00
6	6	2027-01-01 20:55:05.000369+00
7	7	2027-01-01 20:55:05.353+00
8	8	2027-01-01 20:55:05.37095+00
9	9	2027-01-01 20:55:05.77873+00
10	10	2027-01-01 20:55:05.803196+00
11	11	2027-01-01 20:55:06.237346+00
12	12	2027-01-01 20:55:06.249651+00
13	13	2027-01-01 20:55:07.050557+00
14	14	2027-01-01 20:55:07.400545+00
15	15	2027-01-01 20:55:07.806094+00
16	16	2027-01-01 20:55:07.850067+00
17	17	2027-01-01 20:55:08.318571+00
18	18	2027-01-01 20:55:08.399278+00
19	19	2027-01-01 20:55:08.44267+00
20	20	2027-01-01 20:55:08.48382+00
21	21	2027-01-01 20:55:08.530079+00
22	22	2027-01-01 20:55:08.586847+00
23	23	2027-01-01 20:55:08.626664+00
24	24	2027-01-01 20:55:09.427795+00
25	25	2027-01-01 20:55:09.482843+00
26	26	2027-01-01 20:55:09.532053+00
27	27	2027-01-01 20:55:09.55458+00
28	28	2027-01-01 20:55:09.585496+00
29	29	2027-01-01 20:55:10.007527+00
30	30	2027-01-01 20:55:11.139141+00
31	31	2027-01-01 20:55:12.999449+00
32	32	2027-01-01 20:55:13.050566+00
33	33	2027-01-01 20:55:13.085211+00
34	34	2027-01-01 20:55:13.28658+00
35	35	2027-01-01 20:55:13.310039+00
36	36	2027-01-01 20:55:13.626219+00
37	37	2027-01-01 20:55:13.704131+00
38	38	2027-01-01 20:55:13.789465+00
39	39	2027-01-01 20:55:13.857089+00
40	40	2027-01-01 20:55:14.032986+00
41	41	2027-01-01 20:55:14.071345+00
42	42	2027-01-01 20:55:14.14387+00
43	43	2027-01-01 20:55:14.235185+00
44	44	2027-01-01 20:55:14.351989+00
45	45	2027-01-01 20:55:14.474104+00
46	46	2027-01-01 20:55:14.513144+00
47	47	2027-01-01 20:55:14.597635+00
48	48	2027-01-01 20:55:14.667732+00
49	49	2027-01-01 20:55:14.706756+00
50	50	2027-01-01 20:55:14.728727+00
51	51	2027-01-01 20:55:14.744885+00
52	52	2027-01-01 20:55:14.763158+00
53	53	2027-01-01 20:55:14.7925+00
54	54	2027-01-01 20:55:15.453248+00
55	55	2027-01-01 20:55:15.510794+00
56	56	2027-01-01 20:55:15.535918+00
57	57	2027-01-01 20:55:15.574614+00
58	58	2027-01-01 20:55:16.271554+00
59	59	2027-01-01 20:55:16.567293+00
60	60	2027-01-01 20:55:16.577331+00
61	61	2027-01-01 20:55:16.603989+00
62	62	2027-01-01 20:55:16.666523+00
63	63	2027-01-01 20:55:16.715751+00
64	64	2027-01-01 20:55:17.580736+00
65	65	2027-01-01 20:55:18.106058+00
66	66	2027-01-01 20:55:18.16313+00
67	67	2027-01-01 20:55:18.755334+00
68	68	2027-01-01 20:55:19.022503+00
69	69	2027-01-01 20:55:19.074087+00
70	70	2027-01-01 20:55:19.375371+00
71	71	2027-01-01 20:55:19.385112+00
72	72	2027-01-01 20:55:19.400545+00
73	73	2027-01-01 20:55:19.625144+00
74	74	2027-01-01 20:55:19.646173+00
75	75	2027-01-01 20:55:19.670904+00
76	76	2027-01-01 20:55:19.799624+00
77	77	2027-01-01 20:55:19.830335+00
78	78	2027-01-01 20:55:20.034938+00
79	79	2027-01-01 20:55:20.06393+00
80	80	2027-01-01 20:55:20.091106+00
81	81	2027-01-01 20:55:20.130662+00
82	82	2027-01-01 20:55:20.159665+00
83	83	2027-01-01 20:55:20.1904+00
84	84	2027-01-01 20:55:20.217122+00
85	85	2027-01-01 20:55:20.246416+00
86	86	2027-01-01 20:55:20.266645+00
87	86	2027-01-01 20:55:20.290377+00
88	87	2027-01-01 20:55:20.582805+00
89	88	2027-01-01 20:55:20.591968+00
90	89	2027-01-01 20:55:21.118853+00
91	90	2027-01-01 20:55:23.200831+00
92	91	2027-01-01 20:55:23.721983+00
93	92	2027-01-01 20:55:23.77053+00
94	93	2027-01-01 20:55:23.816553+00
95	94	2027-01-01 20:55:24.315362+00
96	95	2027-01-01 20:55:24.315362+00
97	96	2027-01-01 20:55:24.355918+00
98	97	2027-01-01 20:55:24.378354+00
99	98	2027-01-01 20:55:24.393772+00
100	99	2027-01-01 20:55:24.421753+00
101	100	2027-01-01 20:55:24.925908+00
102	101	2027-01-01 20:55:24.939967+00
103	102	2027-01-01 20:55:24.971181+00
104	103	2027-01-01 20:55:24.994629+00
105	104	2027-01-01 20:55:25.269477+00
106	105	2027-01-01 20:55:25.435665+00
107	106	2027-01-01 20:55:26.537135+00
108	107	2027-01-01 20:55:26.561341+00
109	108	2027-01-01 20:55:26.857813+00
110	109	2027-01-01 20:55:26.863084+00
111	110	2027-01-01 20:55:26.883275+00
112	111	2027-01-01 20:55:27.268298+00
113	112	2027-01-01 20:55:27.275573+00
114	113	2027-01-01 20:55:27.30483+00
115	114	2027-01-01 20:55:27.353851+00
116	115	2027-01-01 20:55:27.364279+00
117	116	2027-01-01 20:55:27.364279+00
118	117	2027-01-01 20:55:31.881677+00
119	118	2027-01-01 20:55:36.595034+00
120	119	2027-01-01 20:55:42.949252+00
121	120	2027-01-01 20:55:45.450146+00
122	121	2027-01-01 20:55:45.502833+00
123	122	2027-01-01 20:55:45.654742+00
124	123	2027-01-01 20:55:45.704333+00
125	124	2027-01-01 20:55:45.738028+00
126	125	2027-01-01 20:55:45.7848+00
127	126	2027-01-01 20:55:45.803309+00
128	127	2027-01-01 20:55:45.86776+00
129	128	2027-01-01 20:55:45.884057+00
130	129	2027-01-01 20:55:45.919483+00
131	130	2027-01-01 20:55:45.919483+00
132	131	2027-01-01 20:55:46.006487+00
133	132	2027-01-01 20:55:46.052735+00
134	133	2027-01-01 20:55:46.088234+00
135	134	2027-01-01 20:55:46.155838+00
136	135	2027-01-01 20:55:46.230265+00
137	136	2027-01-01 20:55:46.260956+00
138	137	2027-01-01 20:55:46.325094+00
139	138	2027-01-01 20:55:46.37884+00
140	139	2027-01-01 20:55:46.623966+00
141	140	2027-01-01 20:55:46.823225+00
142	141	2027-01-01 20:55:46.882479+00
143	142	2027-01-01 20:55:46.912263+00
144	143	2027-01-01 20:55:47.13947+00
145	144	2027-01-01 20:55:47.151355+00
146	145	2027-01-01 20:55:47.164139+00
147	146	2027-01-01 20:55:47.164139+00
148	147	2027-01-01 20:55:47.195892+00
149	148	2027-01-01 20:55:47.218661+00
150	149	2027-01-01 20:55:47.256622+00
151	150	2027-01-01 20:55:47.256622+00
152	151	2027-01-01 20:55:47.291285+00
153	152	2027-01-01 20:55:47.43497+00
154	153	2027-01-01 20:55:47.43497+00
155	154	2027-01-01 20:55:47.479004+00
156	155	2027-01-01 20:55:47.516539+00
157	156	2027-01-01 20:55:47.595837+00
158	157	2027-01-01 20:55:47.638101+00
159	158	2027-01-01 20:55:47.69939+00
160	159	2027-01-01 20:55:48.310255+00
161	160	2027-01-01 20:55:48.310255+00
162	161	2027-01-01 20:55:48.310255+00
163	162	2027-01-01 20:55:48.348674+00
164	163	2027-01-01 20:55:48.379189+00
165	164	2027-01-01 20:55:48.482225+00
166	165	2027-01-01 20:55:48.499655+00
167	166	2027-01-01 20:55:48.823233+00
168	167	2027-01-01 20:55:49.36784+00
169	168	2027-01-01 20:55:49.382661+00
170	169	2027-01-01 20:55:49.872763+00
171	170	2027-01-01 20:55:49.889129+00
172	171	2027-01-01 20:55:49.934128+00
173	172	2027-01-01 20:55:49.954357+00
174	173	2027-01-01 20:55:49.981006+00
175	174	2027-01-01 20:55:49.996175+00
176	175	2027-01-01 20:55:50.018026+00
177	176	2027-01-01 20:55:50.384215+00
178	177	2027-01-01 20:55:50.395385+00
179	178	2027-01-01 20:55:50.408155+00
180	179	2027-01-01 20:55:50.422582+00
181	180	2027-01-01 20:55:50.697969+00
182	181	2027-01-01 20:55:50.807597+00
183	182	2027-01-01 20:55:50.822647+00
184	183	2027-01-01 20:55:51.07482+00
185	184	2027-01-01 20:55:51.137093+00
186	185	2027-01-01 20:55:51.255662+00
187	186	2027-01-01 20:55:51.295411+00
188	187	2027-01-01 20:55:51.339495+00
189	188	2027-01-01 20:55:51.360944+00
190	189	2027-01-01 20:55:51.391488+00
191	190	2027-01-01 20:55:52.02378+00
192	191	2027-01-01 20:55:52.066663+00
193	192	2027-01-01 20:55:52.10841+00
194	193	2027-01-01 20:55:52.131014+00
195	194	2027-01-01 20:55:52.195914+00
196	195	2027-01-01 20:55:53.43554+00
197	196	2027-01-01 20:55:53.467966+00
198	197	2027-01-01 20:55:53.918474+00
199	198	2027-01-01 20:55:55.30652+00
200	199	2027-01-01 20:55:55.328333+00
201	200	2027-01-01 20:55:55.379324+00
202	201	2027-01-01 20:55:56.554546+00
203	202	2027-01-01 20:56:00.2225+00
204	203	2027-01-01 20:56:00.244519+00
205	204	2027-01-01 20:56:03.285187+00
206	205	2027-01-01 20:56:03.301249+00
207	206	2027-01-01 20:56:03.604876+00
208	207	2027-01-01 20:56:03.621178+00
209	208	2027-01-01 20:56:04.096141+00
210	209	2027-01-01 20:56:04.114796+00
211	210	2027-01-01 20:56:04.416818+00
212	211	2027-01-01 20:56:04.438527+00
213	212	2027-01-01 20:56:04.452877+00
214	213	2027-01-01 20:56:04.475113+00
215	214	2027-01-01 20:56:04.712867+00
216	215	2027-01-01 20:56:04.712867+00
217	216	2027-01-01 20:56:05.186672+00
218	217	2027-01-01 20:56:05.205647+00
219	218	2027-01-01 20:56:05.219591+00
220	219	2027-01-01 20:56:05.256739+00
221	220	2027-01-01 20:56:07.296687+00
222	221	2027-01-01 20:56:07.346097+00
223	222	2027-01-01 20:56:07.364058+00
224	223	2027-01-01 20:56:07.369423+00
225	224	2027-01-01 20:56:07.436043+00
226	225	2027-01-01 20:56:14.426294+00
227	226	2027-01-01 20:56:14.952466+00
228	227	2027-01-01 20:56:14.972463+00
229	228	2027-01-01 20:56:15.140057+00
230	229	2027-01-01 20:56:17.908548+00
231	230	2027-01-01 20:56:17.941932+00
\.

COPY block_image_key (only_row, secret) FROM STDIN;
t	VKMyrsi8oG6oIaALqTilPWQDM6P9TTTGcvYDQh9dEEk
\.

COPY bot_events (event_id, subscription_id, after_seq, kind, seq, user_id, detail, happened_at, attempts, retry_reason, due_at) FROM STDIN;
9	1	0	user_changed	\N	132587626157834240	joined	2027-01-01 20:55:53.436725+00	5	http_error	1970-01-01 00:00:00+00
10	4	3	joined	\N	132587626157834240	132587424483115008	2027-01-01 20:55:53.47766+00	5	http_error	1970-01-01 00:00:00+00
11	6	3	joined	\N	132587626157834240	132587424483115008	2027-01-01 20:55:53.47768+00	0		-infinity
12	4	4	reaction_added	4	132587424483115008	:blossom:	2027-01-01 20:55:53.609779+00	0		-infinity
13	6	4	reaction_added	4	132587424483115008	:blossom:	2027-01-01 20:55:53.609966+00	0		-infinity
14	1	0	user_changed	\N	132587628179488768	joined	2027-01-01 20:55:53.92748+00	0		-infinity
16	1	0	user_changed	\N	132587667467534336	joined	2027-01-01 20:56:03.288314+00	0		-infinity
17	1	0	user_changed	\N	132587668809711616	joined	2027-01-01 20:56:03.607624+00	0		-infinity
18	1	0	user_changed	\N	132587670869114880	joined	2027-01-01 20:56:04.099153+00	0		-infinity
19	1	0	user_changed	\N	132587672215486464	joined	2027-01-01 20:56:04.421673+00	0		-infinity
20	1	0	user_changed	\N	132587670869114880	\N	2027-01-01 20:56:04.484375+00	0		-infinity
21	1	0	user_changed	\N	132587675445100544	joined	2027-01-01 20:56:05.191518+00	0		-infinity
\.

COPY bot_socket_tickets (hash, token_id, expires_at) FROM STDIN;
xXz55l_XvVd2H_fJpCQMw4wKIWH_jZ26uSxY3q__haw	132587626157834241	2027-01-01 20:56:53.497631+00
\.

COPY bot_subscriptions (subscription_id, user_id, room_id, queued_seq, due_at, user_events) FROM STDIN;
1	132587617580482560	\N	0	2027-01-01 20:56:25.171404+00	t
3	132587617580482560	132587620235476992	0	2027-01-01 20:55:52.113064+00	t
4	132587617580482560	132587620415832064	3	2027-01-01 20:56:25.17038+00	t
5	132587626157834240	\N	0	-infinity	f
6	132587626157834240	132587620415832064	3	-infinity	t
9	132587628179488768	\N	0	-infinity	f
10	132587628179488768	132587628825411584	1	2027-01-01 20:55:54.187647+00	t
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
132587462223462400	0u9v7WG4Cr2DxE5YcpnrmzJH2nbjtcJU-VbW0Ez_2fg	132587462202490880	2027-01-01 20:55:14.473337+00
132587462739361792	d9pWFqZHPCn_VLvCPZ5pcEZJ1IlzyOZLQLm8mh0Hd4A	132587462202490880	\N
132587617584676864	0SplTZWR4GU7MSIbTvTJkpCoMMmz1MWCcgW0RUynmYQ	132587617580482560	\N
132587626157834241	r5KyM42UfuB3EFY_vlYJ4fQPxel1mJGEJol5GGSNtE4	132587626157834240	\N
132587628179488769	hRH2eED2DTi5ppRoB99ALSDV-O3J_brE8YuUQFvLVEU	132587628179488768	\N
\.

COPY bot_views (view_id, bot_id, user_id, root_id, previous_id, position, tab_id, room_id, trigger_id, external_id, version, source, content, submitting_until, expires_at) FROM STDIN;
132587630087897088	132587628179488768	132587424483115008	132587630087897088	\N	1	first	132587628825411584	132587629676855296	first	1	{"type":"modal","callback_id":"","external_id":"first","private_metadata":"ticket-17","clear_on_close":false,"notify_on_close":false,"title":{"type":"plain_text","text":"first","emoji":true},"submit":{"type":"plain_text","text":"Send","emoji":true},"close":null,"blocks":[{"type":"actions","elements":[{"type":"button","text":{"text":"More","type":"plain_text"},"action_id":"more"}],"block_id":"e7831c771e35"}]}	{"blocks":[{"type":"actions","elements":[{"type":"button","id":"a8154099cc61","dispatch":true,"label":"More"}]}],"title":"first","submit":"Send"}	-infinity	2027-01-08 20:55:54.384396+00
132587631891447808	132587628179488768	132587424483115008	132587630087897088	132587630087897088	2	first	132587628825411584	132587630587019264	second	2	{"type":"modal","callback_id":"","external_id":"second","private_metadata":"ticket-17","clear_on_close":false,"notify_on_close":false,"title":{"type":"plain_text","text":"second","emoji":true},"submit":{"type":"plain_text","text":"Send","emoji":true},"close":null,"blocks":[{"type":"input","label":{"text":"Floor","type":"plain_text"},"element":{"type":"plain_text_input","action_id":"66eae251fa5d"},"block_id":"6d5012934222"}]}	{"blocks":[{"type":"input","element":{"type":"text_input","id":"1c0a45f5b540"},"label":"Floor"}],"title":"second","submit":"Send"}	-infinity	2027-01-08 20:55:54.803056+00
132587633145544704	132587628179488768	132587424483115008	132587633145544704	\N	3	\N	\N	\N	\N	1	{"type":"home","callback_id":"","external_id":"","private_metadata":"","clear_on_close":false,"notify_on_close":false,"title":null,"submit":null,"close":null,"blocks":[{"type":"image","slack_file":{"id":"F109IE5I1JPC1"},"alt_text":"Logo","block_id":"c1c2be9357b1"},{"type":"image","image_url":"http://receiver.invalid/image","alt_text":"Chart","block_id":"c7d308b96381"}]}	{"blocks":[{"type":"image","element":{"type":"image","alt":"Logo","url":"/api/v1/block-images/5fsUY_gErmNHBkBylqBKX05QMTMyNTg3NjI4MTc5NDg4NzY4LzEzMjU4NzYzMjUwMzgxNjE5Mw","file_id":"132587632503816193"}},{"type":"image","element":{"type":"image","alt":"Chart","url":"/api/v1/block-images/EKhF_3YdwZZjYRLDxVxkrX4jaHR0cDovLzEyNy4wLjAuMTozNjcxOS9pbWFnZQ"}}]}	-infinity	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants, features) FROM STDIN;
132587462202490880	http://receiver.invalid/bot	whsec_dd6CMKEzKDJW2Lc4cQu1B5IdhBLjvc6T	{read,write}	[["deploy", "version", "Deploys"]]	2027-01-01 20:55:14.345512+00	2027-01-01 20:55:14.537811+00	kodama	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
132587617580482560	http://receiver.invalid/slack	whsec_ipfdXB+Q1QsFgO/r+/dmf2P2bpgQQWfY	{read,write}	[["ship", "", ""]]	2027-01-01 20:55:51.390921+00	2027-01-01 20:55:51.425288+00	slack	{users,rooms}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
132587626157834240	\N	\N	{read,write}	[]	2027-01-01 20:55:53.43511+00	2027-01-01 20:55:53.489288+00	slack	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
132587628179488768	http://receiver.invalid/slack-app	whsec_tKrPpzg0F84pP3rZhFXJXKa5qq6qFaVy	{read,write}	[]	2027-01-01 20:55:53.917823+00	2027-01-01 20:55:54.333724+00	slack	{list_channels}	{"events": ["channel_created"], "home_tab": true, "shortcuts": [{"name": "File a ticket", "type": "message", "callback_id": "file", "description": "From this message"}], "request_urls": [], "global_commands": true, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
\.

COPY call_participants (call_id, user_id, device_id, session_id, position, member_since, seen_at) FROM STDIN;
132587716641554432	132587667467534336	phone-9	kodama-1-9e6eb162:4	0	2027-01-01 20:56:04.452714+00	2027-01-01 20:56:15.007001+00
132587716641554432	132587668809711616	phone-10	kodama-1-9e6eb162:5	1	2027-01-01 20:56:04.452714+00	2027-01-01 20:56:15.043347+00
\.

COPY calls (call_id, room_id, version, starter_id, user_ids, ringing_ids, meeting_url, client_id, started_at, active_at, ended_at, posted_at, declined_ids) FROM STDIN;
132587648597360640	132587634005377024	1	132587424483115008	{132587424483115008}	{132587422889279488,132587428195074048,132587462202490880}	\N	76f7600f-2c4b-4599-9a54-947b5f484aea	2027-01-01 20:55:58.77595+00	\N	2027-01-01 20:55:58.869856+00	2027-01-01 20:55:58.929495+00	{}
132587649335558144	132587634005377024	3	132587424483115008	{132587424483115008,132587428195074048}	{132587422889279488,132587462202490880}	\N	fde5a2ee-8a16-4696-a096-ae0fd42af2b9	2027-01-01 20:55:58.959003+00	2027-01-01 20:55:58.985867+00	2027-01-01 20:56:00.024524+00	2027-01-01 20:56:00.059602+00	{}
132587716641554432	132587672366481408	3	132587667467534336	{132587667467534336,132587668809711616}	{132587675445100544,132587670869114880}	https://chat.example.com/meet/ahk0cwthopf7u8vldzqf9nngj4j8ver	a3248bed-2baa-4922-8168-7bc43c85febd	2027-01-01 20:56:15.007001+00	2027-01-01 20:56:15.043347+00	\N	\N	{132587672215486464}
\.

COPY change_log (xid, topic, ids) FROM STDIN;
856	audit	\N
856	credentials	\N
857	audit	\N
857	credentials	\N
858	audit	\N
858	permission_holders	\N
859	audit	\N
860	audit	\N
861	audit	\N
862	audit	\N
863	audit	\N
864	audit	\N
865	audit	\N
866	audit	\N
867	audit	\N
868	audit	\N
868	credentials	\N
869	audit	\N
870	audit	\N
871	audit	\N
871	credentials	\N
873	profiles	\N
874	rooms	{132587436155863040}
875	rooms	{132587436738871296}
876	audit	\N
876	rooms	{132587436923420672}
877	audit	\N
877	rooms	{132587437263159296}
878	audit	\N
878	rooms	{132587437443514368}
879	audit	\N
879	rooms	{132587437615480832}
880	audit	\N
880	rooms	{132587437443514368}
880	rooms	{132587437443514368}
881	audit	\N
881	rooms	{132587437443514368}
881	rooms	{132587437443514368}
882	audit	\N
882	rooms	{132587437443514368}
882	rooms	{132587437443514368}
883	rooms	{132587436923420672}
884	rooms	{132587436923420672}
885	rooms	{132587436923420672}
886	rooms	{132587436923420672}
887	rooms	{132587436923420672}
888	rooms	{132587436923420672}
889	rooms	{132587436923420672}
890	rooms	{132587436923420672}
891	rooms	{132587436923420672}
892	rooms	{132587436923420672}
893	rooms	{132587436923420672}
894	rooms	{132587436923420672}
895	rooms	{132587436923420672}
896	rooms	{132587436155863040}
897	rooms	{132587436155863040}
898	rooms	{132587437263159296}
899	rooms	{132587437443514368}
900	rooms	{132587437615480832}
903	audit	\N
903	rooms	{132587436923420672}
904	audit	\N
904	rooms	{132587437443514368}
904	rooms	{132587437443514368}
905	audit	\N
905	room_access	\N
905	rooms	{132587437443514368}
905	rooms	{132587437443514368}
906	audit	\N
906	room_access	\N
906	rooms	{132587436923420672}
906	rooms	{132587436923420672}
907	audit	\N
907	rooms	{132587442237603840}
909	profiles	\N
910	profiles	\N
911	audit	\N
913	rooms	{132587442237603840}
913	rooms	{132587442237603840}
914	rooms	{132587442237603840}
915	rooms	{132587442237603840}
916	rooms	{132587442237603840}
917	rooms	{132587442237603840}
918	rooms	{132587442237603840}
919	rooms	{132587442237603840}
920	rooms	{132587442237603840}
921	rooms	{132587442237603840}
923	rooms	{132587442237603840}
924	saved_messages	\N
925	rooms	{132587442237603840}
926	rooms	{132587442237603840}
927	rooms	{132587442237603840}
929	rooms	{132587442237603840}
929	rooms	{132587442237603840}
930	rooms	{132587442237603840}
930	rooms	{132587442237603840}
936	audit	\N
936	rooms	{132587442237603840}
939	storage_usage	\N
941	storage_usage	\N
943	storage_usage	\N
944	rooms	{132587442237603840}
945	storage_usage	\N
949	audit	\N
949	rooms	{132587456548569088}
950	audit	\N
951	audit	\N
953	storage_usage	\N
954	rooms	{132587456548569088}
954	rooms	{132587456548569088}
955	rooms	{132587456548569088}
956	rooms	{132587456548569088}
957	rooms	{132587456548569088}
958	rooms	{132587456548569088}
958	storage_usage	\N
959	audit	\N
959	rooms	{132587457760722944}
960	audit	\N
962	audit	\N
962	room_access	{132587457760722944}
962	rooms	{132587457760722944}
964	audit	\N
965	audit	\N
966	audit	\N
966	rooms	{132587460151476224}
967	rooms	{132587460151476224}
968	audit	\N
968	room_access	{132587460151476224}
968	rooms	{132587460151476224}
969	audit	\N
969	rooms	{132587461053251584}
970	audit	\N
973	audit	\N
973	rooms	{132587461665619968}
974	audit	\N
974	credentials	\N
975	audit	\N
975	credentials	\N
976	audit	\N
976	rooms	{132587461053251584}
976	rooms	{132587461053251584}
978	rooms	{132587461053251584}
978	rooms	{132587461053251584}
979	audit	\N
982	audit	\N
982	rooms	{132587461053251584}
982	rooms	{132587461053251584}
983	rooms	{132587461053251584}
986	audit	\N
986	rooms	{132587461053251584}
986	rooms	{132587461053251584}
987	rooms	{132587461053251584}
988	audit	\N
989	audit	\N
990	audit	\N
991	audit	\N
992	rooms	{132587461053251584}
1003	audit	\N
1004	audit	\N
1005	audit	\N
1007	audit	\N
1013	rooms	{132587469173424128}
1016	storage_usage	\N
1018	rooms	{132587469173424128}
1018	rooms	{132587469173424128}
1020	rooms	{132587469173424128}
1020	rooms	{132587469173424128}
1022	audit	\N
1022	rooms	{132587469173424128}
1022	rooms	{132587469173424128}
1023	audit	\N
1024	audit	\N
1025	audit	\N
1025	credentials	\N
1025	permission_holders	\N
1026	audit	\N
1026	rooms	{132587471937470464}
1027	audit	\N
1027	credentials	\N
1027	profiles	\N
1030	letters	\N
1031	letters	\N
1034	letters	\N
1036	audit	\N
1038	audit	\N
1038	credentials	\N
1040	audit	\N
1044	audit	\N
1044	runtime_settings	\N
1046	storage_usage	\N
1047	rooms	{132587471937470464}
1047	rooms	{132587471937470464}
1048	audit	\N
1048	runtime_settings	\N
1049	audit	\N
1049	credentials	\N
1050	audit	\N
1051	audit	\N
1052	audit	\N
1053	audit	\N
1053	credentials	\N
1054	audit	\N
1055	audit	\N
1055	rooms	{132587471937470464}
1055	rooms	{132587471937470464}
1056	rooms	{132587471937470464}
1057	rooms	{132587471937470464}
1059	audit	\N
1060	audit	\N
1061	audit	\N
1062	audit	\N
1063	audit	\N
1064	audit	\N
1065	audit	\N
1066	audit	\N
1067	audit	\N
1068	audit	\N
1069	audit	\N
1070	audit	\N
1076	audit	\N
1077	audit	\N
1081	audit	\N
1084	audit	\N
1087	audit	\N
1088	audit	\N
1089	audit	\N
1090	audit	\N
1090	rooms	{132587442237603840}
1090	rooms	{132587442237603840}
1091	audit	\N
1092	audit	\N
1093	audit	\N
1094	audit	\N
1095	audit	\N
1096	audit	\N
1097	audit	\N
1098	audit	\N
1099	letters	\N
1100	letters	\N
1102	letters	\N
1104	letters	\N
1107	audit	\N
1109	letters	\N
1111	audit	\N
1111	letters	\N
1112	letters	\N
1115	letters	\N
1117	audit	\N
1117	letters	\N
1118	audit	\N
1119	audit	\N
1120	audit	\N
1121	audit	\N
1121	credentials	\N
1121	permission_holders	\N
1121	profiles	\N
1122	audit	\N
1123	audit	\N
1124	audit	\N
1124	rooms	{132587442237603840}
1124	rooms	{132587442237603840}
1125	rooms	{132587442237603840}
1126	audit	\N
1127	audit	\N
1127	credentials	\N
1127	permission_holders	\N
1127	profiles	\N
1127	room_access	\N
1127	rooms	{132587442237603840}
1127	rooms	{132587442237603840}
1128	letters	\N
1131	letters	\N
1139	audit	\N
1139	credentials	\N
1140	audit	\N
1140	credentials	\N
1141	letters	\N
1144	letters	\N
1146	audit	\N
1146	credentials	\N
1154	audit	\N
1154	rooms	{132587592657928192}
1155	audit	\N
1155	rooms	{132587592657928192}
1155	sending_rules	\N
1156	rooms	{132587592657928192}
1156	sending_rules	\N
1157	audit	\N
1158	audit	\N
1159	audit	\N
1160	audit	\N
1160	rooms	{132587594063020032}
1161	audit	\N
1162	rooms	{132587594063020032}
1163	audit	\N
1164	audit	\N
1164	room_access	{132587594063020032}
1164	rooms	{132587594063020032}
1166	audit	\N
1166	room_access	\N
1166	rooms	{132587592657928192}
1166	rooms	{132587592657928192}
1168	rooms	{132587594771857408}
1170	audit	\N
1170	sending_rules	\N
1176	audit	\N
1179	audit	\N
1186	audit	\N
1186	sending_rules	\N
1186	storage_usage	\N
1187	audit	\N
1187	rooms	{132587595933679616}
1188	audit	\N
1188	rooms	{132587595933679616}
1188	sending_rules	\N
1191	audit	\N
1191	rooms	{132587595933679616}
1191	sending_rules	\N
1192	audit	\N
1193	audit	\N
1194	audit	\N
1194	rooms	{132587595933679616}
1194	sending_rules	\N
1195	audit	\N
1196	audit	\N
1196	rooms	{132587598798389248}
1197	audit	\N
1198	audit	\N
1199	account_expiry	\N
1199	audit	\N
1199	credentials	\N
1199	permission_holders	\N
1199	profiles	\N
1200	audit	\N
1200	rooms	{132587598798389248}
1200	rooms	{132587598798389248}
1201	audit	\N
1202	audit	\N
1202	sending_rules	\N
1203	audit	\N
1203	group_sync_queue	\N
1203	permission_holders	\N
1204	group_sync_queue	\N
1204	rooms	{132587598798389248}
1204	rooms	{132587598798389248}
1205	rooms	{132587598798389248}
1205	rooms	{132587598798389248}
1207	audit	\N
1207	permission_holders	\N
1207	sending_rules	\N
1209	audit	\N
1212	audit	\N
1213	audit	\N
1214	audit	\N
1214	credentials	\N
1214	permission_holders	\N
1214	profiles	\N
1215	audit	\N
1215	permission_holders	\N
1215	sending_rules	\N
1221	audit	\N
1223	audit	\N
1223	permission_holders	\N
1223	sending_rules	\N
1224	audit	\N
1227	audit	\N
1227	credentials	\N
1227	profiles	\N
1229	audit	\N
1230	audit	\N
1231	audit	\N
1232	audit	\N
1232	credentials	\N
1232	permission_holders	\N
1234	audit	\N
1235	audit	\N
1236	audit	\N
1236	credentials	\N
1237	audit	\N
1238	audit	\N
1239	audit	\N
1240	audit	\N
1241	audit	\N
1242	audit	\N
1243	audit	\N
1244	audit	\N
1244	credentials	\N
1245	audit	\N
1247	storage_usage	\N
1248	rooms	{132587442237603840}
1250	audit	\N
1251	audit	\N
1256	audit	\N
1258	audit	\N
1268	audit	\N
1271	audit	\N
1274	audit	\N
1275	audit	\N
1276	audit	\N
1276	credentials	\N
1279	audit	\N
1279	rooms	{132587620235476992}
1283	audit	\N
1283	rooms	{132587620415832064}
1285	audit	\N
1285	rooms	{132587620415832064}
1285	rooms	{132587620415832064}
1292	audit	\N
1292	rooms	{132587620415832064}
1297	audit	\N
1297	rooms	{132587620415832064}
1300	rooms	{132587620415832064}
1300	rooms	{132587620415832064}
1301	rooms	{132587620415832064}
1301	rooms	{132587620415832064}
1305	rooms	{132587620415832064}
1307	rooms	{132587620415832064}
1318	storage_usage	\N
1321	rooms	{132587620415832064}
1329	audit	\N
1329	credentials	\N
1330	audit	\N
1330	rooms	{132587620415832064}
1330	rooms	{132587620415832064}
1333	rooms	{132587620415832064}
1339	rooms	{132587620415832064}
1345	audit	\N
1345	credentials	\N
1346	rooms	{132587628825411584}
1350	rooms	{132587628825411584}
1377	storage_usage	\N
1386	rooms	{132587436155863040}
1387	audit	\N
1387	rooms	{132587634005377024}
1388	audit	\N
1388	rooms	{132587634005377024}
1389	audit	\N
1389	rooms	{132587634005377024}
1389	rooms	{132587634005377024}
1391	rooms	{132587634005377024}
1391	rooms	{132587634005377024}
1392	push_notices	\N
1394	push_notices	\N
1396	rooms	{132587634005377024}
1398	push_notices	\N
1400	rooms	{132587634005377024}
1401	rooms	{132587634005377024}
1402	rooms	{132587634005377024}
1403	rooms	{132587634005377024}
1404	rooms	{132587634005377024}
1407	rooms	{132587634005377024}
1408	rooms	{132587634005377024}
1411	rooms	{132587634005377024}
1412	rooms	{132587634005377024}
1413	rooms	{132587634005377024}
1414	rooms	{132587634005377024}
1417	storage_usage	\N
1418	rooms	{132587469173424128}
1419	rooms	{132587634005377024}
1419	storage_usage	\N
1420	rooms	{132587469173424128}
1420	storage_usage	\N
1421	audit	\N
1421	storage_usage	\N
1423	link_preview_jobs	\N
1423	rooms	{132587634005377024}
1424	rooms	{132587634005377024}
1425	link_preview_jobs	\N
1425	rooms	{132587634005377024}
1427	link_preview_jobs	\N
1429	link_preview_jobs	\N
1431	link_preview_jobs	\N
1447	rooms	{132587634005377024}
1448	link_preview_jobs	\N
1451	rooms	{132587634005377024}
1452	rooms	{132587634005377024}
1456	saved_messages	\N
1457	saved_messages	\N
1459	direct_pushes	\N
1459	saved_messages	\N
1460	direct_pushes	\N
1462	rooms	{132587634005377024}
1463	direct_pushes	\N
1465	calls	\N
1468	calls	\N
1469	rooms	{132587634005377024}
1470	calls	\N
1471	calls	\N
1472	calls	\N
1477	calls	\N
1478	calls	\N
1479	rooms	{132587634005377024}
1480	calls	\N
1483	scheduled_messages	\N
1484	scheduled_messages	\N
1485	scheduled_messages	\N
1486	scheduled_messages	\N
1487	audit	\N
1487	room_access	\N
1487	rooms	{132587634005377024}
1487	rooms	{132587634005377024}
1488	audit	\N
1488	rooms	{132587634005377024}
1488	rooms	{132587634005377024}
1489	scheduled_messages	\N
1492	scheduled_messages	\N
1495	rooms	{132587634005377024}
1496	scheduled_messages	\N
1515	rooms	{132587634005377024}
1520	scheduled_messages	\N
1523	storage_usage	\N
1525	keywords	\N
1526	rooms	{132587634005377024}
1538	rooms	{132587665622040576}
1539	rooms	{132587665622040576}
1544	audit	\N
1546	audit	\N
1547	audit	\N
1548	audit	\N
1549	audit	\N
1550	audit	\N
1551	audit	\N
1552	audit	\N
1553	audit	\N
1553	rooms	{132587672366481408}
1554	audit	\N
1557	rooms	{132587672366481408}
1557	rooms	{132587672366481408}
1558	saved_messages	\N
1560	storage_usage	\N
1561	scheduled_messages	\N
1562	scheduled_messages	\N
1563	scheduled_messages	\N
1564	audit	\N
1564	sending_rules	\N
1566	push_notices	\N
1568	push_notices	\N
1571	push_notices	\N
1573	audit	\N
1574	audit	\N
1575	audit	\N
1575	group_sync_queue	\N
1575	permission_holders	\N
1576	group_sync_queue	\N
1576	rooms	{132587672366481408}
1576	rooms	{132587672366481408}
1577	audit	\N
1583	audit	\N
1583	storage_usage	\N
1584	audit	\N
1585	audit	\N
1585	storage_usage	\N
1586	audit	\N
1586	storage_usage	\N
1587	audit	\N
1587	runtime_settings	\N
1602	letters	\N
1605	letters	\N
1607	audit	\N
1607	credentials	\N
1608	audit	\N
1608	room_access	{132587437615480832}
1608	rooms	{132587437615480832}
1610	audit	\N
1610	storage_usage	\N
1612	calls	\N
1612	direct_pushes	\N
1613	calls	\N
1613	direct_pushes	\N
1614	push_notices	\N
1615	calls	\N
1616	link_preview_jobs	\N
1616	rooms	{132587672366481408}
1617	link_preview_jobs	\N
1620	push_notices	\N
1622	direct_pushes	\N
1624	direct_pushes	\N
1626	audit	\N
1626	rooms	{132587672366481408}
1626	rooms	{132587672366481408}
1627	rooms	{132587672366481408}
1628	push_notices	\N
1631	push_notices	\N
1643	scheduled_messages	\N
1656	scheduled_messages	\N
1659	audit	\N
1659	group_sync_queue	\N
1659	permission_holders	\N
1660	audit	\N
1660	group_sync_queue	\N
1660	permission_holders	\N
\.

COPY code_uses (code_id, user_id) FROM STDIN;
132587501914161152	132587504015507456
\.

COPY codes (code_id, kind, hash, user_id, room_ids, uses_left, created_at, expires_at, email, undeliverable, issuer, for_guests, guest_seconds) FROM STDIN;
2	reset	gK9vrXd7qlGRwgVtEHTKGgGdSk6f3e0diGXSA8u8HEU	132587506574032896	{}	1	2027-01-01 20:55:24.970815+00	2027-01-02 20:55:24.970815+00	\N	\N	i132587420372697088_0_132587420653715456	f	\N
3	reset	3mbTSYbtjyZNXRA-jZNCw-8FlNnma8jArJPpB1r6QOw	132587504015507456	{}	1	2027-01-01 20:55:25.269061+00	2027-01-02 20:55:25.269061+00	\N	\N		f	\N
132587501914161152	invite	J1yDRVkTnu31XMT-RKWvXpY08EB62m3q0x-SeAkV0SQ	132587420372697088	{132587442237603840}	2	2027-01-01 20:55:23.813104+00	2027-01-08 20:55:23.813104+00	\N	\N		f	\N
132587504279748608	invite	Zdcgr2rz3mMD6shh8hDF-2S5T0tQSXc6fdYbt2nambw	132587424483115008	{}	\N	2027-01-01 20:55:24.377834+00	2027-01-08 20:55:24.377834+00	\N	\N		f	\N
132587504346857472	invite	LIi4xLRMSnphHihSlPz-dRfe4Pc0C1waz4SW7wgHH3c	132587420372697088	{}	\N	2027-01-01 20:55:24.393406+00	2027-01-01 20:55:24.413632+00	\N	\N		f	\N
132587508713127936	invite	Io4XzFTj7jNdGiNX8w5vv8T-PMdujEeYRXQ7zLzz7fQ	132587420372697088	{}	1	2027-01-01 20:55:25.434514+00	2027-01-08 20:55:25.434514+00	sent@example.com	\N		f	\N
132587513335250944	invite	pm_UEymlLtYx1CC1Ki03B8nXWX_KDwHdUQylaJmH7i8	132587420372697088	{}	1	2027-01-01 20:55:26.53645+00	2027-01-08 20:55:26.53645+00	queued@example.com	\N		f	\N
132587600081846272	invite	LsAVhG7wF5k5O--MNk6qmVjZTC9akRQVFBcLMBhdOZQ	132587420372697088	{132587598798389248}	\N	2027-01-01 20:55:47.218398+00	2027-01-08 20:55:47.218398+00	\N	\N		t	86400
\.

COPY default_channels (room_id) FROM STDIN;
132587471937470464
\.

COPY deleted_rooms (room_id, deleted_at, last_seq, held_seq, last_rev) FROM STDIN;
132587437615480832	2027-01-01 20:56:14.952466+00	1	0	0
\.

COPY device_cursors (user_id, device_id, room_id, last_seq, updated_at) FROM STDIN;
132587422889279488	phone-1	132587436155863040	1	2027-01-01 20:55:55.149935+00
132587422889279488	phone-1	132587436923420672	7	2027-01-01 20:55:55.149935+00
\.

COPY direct_pushes (push_id, user_id, device_id, room_id, seq, created_at, due_at, attempts, outcome, detail, call_id, caller_id, stop_reason, is_leased) FROM STDIN;
1	132587424483115008	phone-2	132587634005377024	10	2027-01-01 20:55:58.602936+00	\N	1	accepted	\N	\N	\N	\N	f
2	132587668809711616	phone-10	132587672366481408	\N	2027-01-01 20:56:15.006889+00	\N	0	pending	\N	132587716641554432	132587667467534336	answered	f
3	132587670869114880	phone-11	132587672366481408	\N	2027-01-01 20:56:15.006889+00	2027-01-01 20:57:00.006889+00	1	accepted	\N	132587716641554432	132587667467534336	\N	f
\.

COPY drafts (user_id, room_id, thread_seq, rev, body, files, file_ids, device_ids, write_seqs) FROM STDIN;
132587424483115008	132587634005377024	1	1	{"content":"書きかけ","inRoom":false,"confirm":false}	[[132587664149839872,"a.bin","application/octet-stream",1,0,0,0]]	{132587664149839872}	{laptop}	{1}
\.

COPY email_changes (user_id, email, language, code_hash, expires_at) FROM STDIN;
132587471522234368	helpdesk@example.com	en	8y_I8zWqtxd7ODhqO4GSQ-eijYlb64Sc7b0iMg2KS1Y	2027-01-02 20:55:16.983479+00
\.

COPY email_recipients (user_id, enabled, language, unsubscribe_token, next_at, time_zone) FROM STDIN;
132587422889279488	f	ja	a09ba059-a03b-4c91-8906-77ede7652720	1970-01-01 00:00:00+00	\N
132587424483115008	t	\N	356c1064-b868-4910-9092-d90731ae1764	2027-01-01 21:01:01.084+00	\N
132587428195074048	t	pt-BR	9409beaa-90bb-4060-8927-a6b055c6e5b4	1970-01-01 00:00:00+00	America/Sao_Paulo
132587670869114880	t	\N	6c4fa4ef-d895-4cc1-bcc5-4b9473bf064b	2027-01-01 21:01:07.244+00	\N
\.

COPY email_usage (user_id, kind, expires_at) FROM STDIN;
132587471522234368	verify	2027-01-01 21:55:16.983479+00
132587504015507456	reset	2027-01-01 21:55:25.246357+00
\.

COPY emoji (name, picture_id, content_type, picture, user_id, created_at) FROM STDIN;
blossom	WfwkK807AURNT9JJsmVwRw	image/png	\\x89504e470d0a1a0a0000000d4948445200000020000000200806000000737a7af4000000a749444154785ea5cc2112c0300cc0b03e7d3fef8263a42b90a1cffdee7d715eeda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50eda1ca50dd73ee8bf36a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a3254d34c45866a9aa9c8504d331519aa69a6224335cd5464a8a6998a0cd5345391a19a662a32443fb980f87955a887bc0000000049454e44ae426082	132587420372697088	2027-01-01 20:55:10.006805+00
\.

COPY expected_identities (identity_id, provider, subject, email, user_id, created_at) FROM STDIN;
132587501733806080	company	subject-of-ken	\N	132587428195074048	2027-01-01 20:55:23.770272+00
\.

COPY export_runs (export_id, format, state, claimed, rooms, all_rooms, messages, updated_at) FROM STDIN;
132587615097454592	kodama	done	t	17	17	39	2027-01-01 20:55:51.063512+00
132587616246693888	kodama	running	f	0	0	0	2027-01-01 20:55:51.072274+00
\.

COPY external_ids (kind, external_id, id) FROM STDIN;
room	ticket:7	132587461665619968
user	crm:42	132587461300715520
\.

COPY file_copies (file_id, blob_id) FROM STDIN;
132587638942072832	132587638036103168
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	11	11096
person	132587424483115008	4	6965
person	132587428195074048	2	3917
person	132587468728827904	1	8
person	132587471522234368	1	1
person	132587617580482560	1	3
person	132587628179488768	1	196
person	132587667467534336	1	6
room	132587442237603840	3	6964
room	132587456548569088	1	6
room	132587469173424128	1	8
room	132587471937470464	1	1
room	132587622483623936	1	3
room	132587632503816193	1	196
room	132587634005377024	2	3912
room	132587672366481408	1	6
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title, is_clean, embedded_at) FROM STDIN;
132587449724436480	132587442237603840	132587424483115008	8	桜.png	image/png	6948	\\x3a65d5cc03c06427af7de006270dc821815abaa286a693ba61c23e9b7bffa28e	900	900	\N	{360}	2027-01-01 20:55:12.73+00	\N	\N	\N
132587455508381696	132587442237603840	132587424483115008	8	notes.txt	text/plain	10	\\xf05b80fc09f14f600c158f9a3c7fc2fdd48e3e51008d0d75e5ea38a0c4476c79	\N	\N	\N	{}	2027-01-01 20:55:12.76+00	\N	\N	\N
132587469349584896	132587469173424128	132587468728827904	1	plan.txt	text/plain	8	\\xaab8f06fecd1c041e9a3d5a86114f9e522b546918db8503a045fe4a423b3642a	\N	\N	\N	{}	2027-01-01 20:55:16.076+00	\N	\N	\N
132587481005555712	132587471937470464	132587471522234368	1	clean.bin	application/octet-stream	1	\\x4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a	\N	\N	\N	{}	2027-01-01 20:55:18.94+00	\N	t	\N
132587614749327360	132587442237603840	132587428195074048	10	linked.txt	text/plain	6	\\x2272bea616a05ae194c58b63752b39924a7beed67597c20dcb5586d1ee517290	\N	\N	\N	{}	2027-01-01 20:55:50.725+00	\N	\N	\N
132587622483623936	132587620415832064	132587617580482560	3	log.txt	text/plain	3	\\x836ff184e7b41b1e13cb5fd89fa1de98dbbab99e9d2918913ff43b86a5c7c213	\N	\N	\N	{}	2027-01-01 20:55:52.61+00	Build log	\N	\N
132587632503816193	132587632503816193	132587628179488768	\N	logo.png	image/png	196	\\xc90fd87d2f5d134e2838871f63a6cad7a4152bee658bfcde1acf179fc261a08e	32	32	\N	{}	2027-01-01 20:55:55.007+00	\N	\N	2027-01-01 20:55:55.06972+00
132587638942072832	132587634005377024	132587428195074048	6	map.png	image/png	3911	\\x3de987ccd2a101a30c170dc81a77bdb6ff5b4b5f8d3df3b8bf1bf457fc49cc64	600	600	\N	{360}	2027-01-01 20:55:56.473811+00	\N	\N	\N
132587664149839872	132587634005377024	132587424483115008	\N	a.bin	application/octet-stream	1	\\x4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459a	\N	\N	\N	{}	infinity	\N	\N	\N
132587672991432704	132587672366481408	132587667467534336	\N	agenda.txt	text/plain	6	\\xdf71fb0bd94cb72795bae4dce7bb6bd33efa6f7aa7ad11d78bfd6f734ca30e0b	\N	\N	\N	{}	infinity	\N	\N	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2027-01-01 20:54:48.182802	36	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2027-01-01 20:54:48.182802	2	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2027-01-01 20:54:48.182802	37	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2027-01-01 20:54:48.182802	4	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2027-01-01 20:54:48.182802	2	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2027-01-01 20:54:48.182802	4	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2027-01-01 20:54:48.182802	18	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2027-01-01 20:54:48.182802	6	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2027-01-01 20:54:48.182802	17	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2027-01-01 20:54:48.182802	5	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2027-01-01 20:54:48.182802	1	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2027-01-01 20:54:48.182802	16	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2027-01-01 20:54:48.182802	20	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2027-01-01 20:54:48.182802	9	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2027-01-01 20:54:48.182802	11	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2027-01-01 20:54:48.182802	8	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2027-01-01 20:54:48.182802	3	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2027-01-01 20:54:48.182802	9	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2027-01-01 20:54:48.182802	11	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2027-01-01 20:54:48.182802	6	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2027-01-01 20:54:48.182802	9	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2027-01-01 20:54:48.182802	6	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2027-01-01 20:54:48.182802	10	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2027-01-01 20:54:48.182802	26	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2027-01-01 20:54:48.182802	1	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2027-01-01 20:54:48.182802	25	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2027-01-01 20:54:48.182802	12	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2027-01-01 20:54:48.182802	13	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2027-01-01 20:54:48.182802	6	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2027-01-01 20:54:48.182802	13	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2027-01-01 20:54:48.182802	8	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2027-01-01 20:54:48.182802	9	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2027-01-01 20:54:48.182802	5	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2027-01-01 20:54:48.182802	12	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2027-01-01 20:54:48.182802	3	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2027-01-01 20:54:48.182802	12	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2027-01-01 20:54:48.182802	6	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2027-01-01 20:54:48.182802	2	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2027-01-01 20:54:48.182802	9	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2027-01-01 20:54:48.182802	2	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2027-01-01 20:54:48.182802	12	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2027-01-01 20:54:48.182802	3	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2027-01-01 20:54:48.182802	11	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2027-01-01 20:54:48.182802	11	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2027-01-01 20:54:48.182802	6	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2027-01-01 20:54:48.182802	3	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2027-01-01 20:54:48.182802	4	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2027-01-01 20:54:48.182802	4	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2027-01-01 20:54:48.182802	6	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2027-01-01 20:54:48.182802	9	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2027-01-01 20:54:48.182802	24	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2027-01-01 20:54:48.182802	30	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2027-01-01 20:54:48.182802	28	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2027-01-01 20:54:48.182802	7	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2027-01-01 20:54:48.182802	4	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2027-01-01 20:54:48.182802	7	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2027-01-01 20:54:48.182802	11	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2027-01-01 20:54:48.182802	8	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2027-01-01 20:54:48.182802	14	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2027-01-01 20:54:48.182802	34	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2027-01-01 20:54:48.182802	5	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2027-01-01 20:54:48.182802	11	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2027-01-01 20:54:48.182802	11	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2027-01-01 20:54:48.182802	5	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2027-01-01 20:54:48.182802	6	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2027-01-01 20:54:48.182802	1	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2027-01-01 20:54:48.182802	26	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2027-01-01 20:54:48.182802	3	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2027-01-01 20:54:48.182802	3	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2027-01-01 20:54:48.182802	11	t
71	75	job attempts	SQL	V75__job_attempts.sql	1076684342	kodama	2027-01-01 20:54:48.182802	5	t
72	76	full backup archives	SQL	V76__full_backup_archives.sql	612113740	kodama	2027-01-01 20:54:48.182802	1	t
73	77	health	SQL	V77__health.sql	-2114997139	kodama	2027-01-01 20:54:48.182802	8	t
74	78	thumbnail jobs	SQL	V78__thumbnail_jobs.sql	-162194255	kodama	2027-01-01 20:54:48.182802	3	t
75	79	comments	SQL	V79__comments.sql	-749111893	kodama	2027-01-01 20:54:48.182802	37	t
76	80	erasure and expiry	SQL	V80__erasure_and_expiry.sql	-718895954	kodama	2027-01-01 20:54:48.182802	6	t
77	81	membership sources	SQL	V81__membership_sources.sql	450118647	kodama	2027-01-01 20:54:48.182802	5	t
78	82	anonymous vote origin	SQL	V82__anonymous_vote_origin.sql	-514297681	kodama	2027-01-01 20:54:48.182802	6	t
79	83	message records	SQL	V83__message_records.sql	-914752536	kodama	2027-01-01 20:54:48.182802	41	t
80	84	audit changes	SQL	V84__audit_changes.sql	-891738240	kodama	2027-01-01 20:54:48.182802	5	t
81	85	room state rev	SQL	V85__room_state_rev.sql	1932857378	kodama	2027-01-01 20:54:48.182802	10	t
82	89	followed thread state	SQL	V89__followed_thread_state.sql	-1373180736	kodama	2027-01-01 20:54:48.182802	5	t
83	90	mention lists	SQL	V90__mention_lists.sql	-285079020	kodama	2027-01-01 20:54:48.182802	3	t
84	91	profile changes	SQL	V91__profile_changes.sql	2051733653	kodama	2027-01-01 20:54:48.182802	3	t
85	92	offline storage	SQL	V92__offline_storage.sql	-1468700066	kodama	2027-01-01 20:54:48.182802	2	t
86	92.1	backfill procedure	SQL	V92_1__backfill_procedure.sql	1654976970	kodama	2027-01-01 20:54:48.182802	2	t
87	92.2	backfills and indexes	SQL	V92_2__backfills_and_indexes.sql	1606558948	kodama	2027-01-01 20:54:49.680365	124	t
88	94	change log	SQL	V94__change_log.sql	796736969	kodama	2027-01-01 20:54:49.698565	43	t
89	95	job leases	SQL	V95__job_leases.sql	486270933	kodama	2027-01-01 20:54:49.753916	13	t
90	96	search replicas	SQL	V96__search_replicas.sql	324940555	kodama	2027-01-01 20:54:49.790094	20	t
91	97	own messages	SQL	V97__own_messages.sql	-560376629	kodama	2027-01-01 20:54:49.835868	21	t
92	103	open channels	SQL	V103__open_channels.sql	-798265076	kodama	2027-01-01 20:54:49.866266	11	t
93	104	validate room pairs	SQL	V104__validate_room_pairs.sql	98425788	kodama	2027-01-01 20:54:49.913851	13	t
94	107	drafts	SQL	V107__drafts.sql	412478013	kodama	2027-01-01 20:54:49.932864	34	t
95	109	notification options	SQL	V109__notification_options.sql	-1938241008	kodama	2027-01-01 20:54:50.006437	50	t
96	110	keyword mentions	SQL	V110__keyword_mentions.sql	1552975060	kodama	2027-01-01 20:54:50.080263	17	t
97	111	declined calls	SQL	V111__declined_calls.sql	-1992749013	kodama	2027-01-01 20:54:50.118929	11	t
98	113	mention times	SQL	V113__mention_times.sql	-26676692	kodama	2027-01-01 20:54:50.142785	12	t
99	114	mention time indexes	SQL	V114__mention_time_indexes.sql	486349744	kodama	2027-01-01 20:54:50.233749	61	t
100	115	runtime settings	SQL	V115__runtime_settings.sql	-1680345558	kodama	2027-01-01 20:54:50.248488	27	t
101	116	sign in policy	SQL	V116__sign_in_policy.sql	1413444715	kodama	2027-01-01 20:54:50.295271	40	t
102	117	api key expiry	SQL	V117__api_key_expiry.sql	1182610874	kodama	2027-01-01 20:54:50.344961	6	t
103	118	audit log queue	SQL	V118__audit_log_queue.sql	1368315758	kodama	2027-01-01 20:54:50.361352	11	t
104	119	provider session index	SQL	V119__provider_session_index.sql	-560861295	kodama	2027-01-01 20:54:50.391187	8	t
105	120	user managers	SQL	V120__user_managers.sql	-370214497	kodama	2027-01-01 20:54:50.396894	6	t
106	121	permission holders	SQL	V121__permission_holders.sql	1027760204	kodama	2027-01-01 20:54:50.410709	13	t
107	122	file scans	SQL	V122__file_scans.sql	619663491	kodama	2027-01-01 20:54:50.433315	6	t
108	123	account changes	SQL	V123__account_changes.sql	-1646587127	kodama	2027-01-01 20:54:50.451656	30	t
109	124	usage statistics	SQL	V124__usage_statistics.sql	1697595813	kodama	2027-01-01 20:54:50.490629	14	t
110	125	refresh token use index	SQL	V125__refresh_token_use_index.sql	572581095	kodama	2027-01-01 20:54:50.534705	13	t
111	128	bot views	SQL	V128__bot_views.sql	-2077375584	kodama	2027-01-01 20:54:50.543112	21	t
112	129	bot features	SQL	V129__bot_features.sql	-769760381	kodama	2027-01-01 20:54:50.576188	11	t
113	130	bot subscriptions	SQL	V130__bot_subscriptions.sql	1917874548	kodama	2027-01-01 20:54:50.605331	8	t
114	131	slack directory	SQL	V131__slack_directory.sql	1866102435	kodama	2027-01-01 20:54:50.716395	18	t
115	134	block images	SQL	V134__block_images.sql	2012111107	kodama	2027-01-01 20:54:50.745337	7	t
116	135	agent threads	SQL	V135__agent_threads.sql	1511114078	kodama	2027-01-01 20:54:50.761224	13	t
117	137	group search keys	SQL	V137__group_search_keys.sql	1055847790	kodama	2027-01-01 20:54:50.795745	9	t
\.

COPY followers (room_id, seq, taken_until, name, rev) FROM STDIN;
132587436155863040	3	\N	push	0
132587436738871296	0	\N	keywords	0
132587436738871296	0	\N	push	0
132587436923420672	13	\N	push	0
132587437263159296	1	\N	push	0
132587437443514368	1	\N	push	0
132587442237603840	10	\N	keywords	10
132587442237603840	10	\N	push	10
132587456548569088	1	\N	push	4
132587460151476224	1	\N	push	0
132587461053251584	4	\N	push	0
132587469173424128	2	\N	keywords	1
132587592657928192	1	\N	keywords	0
132587592657928192	1	\N	push	0
132587594771857408	0	\N	keywords	0
132587595933679616	0	\N	push	0
132587598798389248	1	\N	keywords	0
132587598798389248	1	\N	push	0
132587620415832064	4	\N	push	4
132587628825411584	1	\N	push	0
132587634005377024	13	\N	push	11
132587634005377024	15	\N	keywords	11
132587665622040576	1	\N	push	0
132587672366481408	1	\N	push	0
\.

COPY former_room_names (room_id, user_id, left_at, name) FROM STDIN;
132587634005377024	132587422889279488	2027-01-01 20:56:00.222391+00	Planning
\.

COPY former_usernames (username_key, user_id, replaced_at) FROM STDIN;
helper	132587471522234368	2027-01-01 20:55:16.715751+00
\.

COPY group_members (group_id, user_id) FROM STDIN;
132587600241229824	132587428195074048
132587601017176064	132587424483115008
132587602069946368	132587601394663424
132587604838187008	132587604733329409
132587673457000448	132587613352624128
\.

COPY group_room_grants (room_id, user_id) FROM STDIN;
132587598798389248	132587428195074048
132587672366481408	132587675445100544
\.

COPY group_rooms (group_id, room_id) FROM STDIN;
132587600241229824	132587598798389248
132587673457000448	132587672366481408
\.

COPY group_sync_queue (room_id, entry_id, user_id, revoked, queued_at) FROM STDIN;
132587672366481408	3	132587675445100544	t	2027-01-01 20:56:17.908548+00
132587672366481408	4	132587613352624128	f	2027-01-01 20:56:17.941932+00
\.

COPY held_files (file_id, room_id, user_id, name, content_type, size, width, height, duration_ms, previews) FROM STDIN;
132587457077051392	132587456548569088	132587424483115008	contract.txt	text/plain	6	\N	\N	\N	{}
\.

COPY held_members (room_id, user_id) FROM STDIN;
132587457760722944	132587420372697088
132587457760722944	132587424483115008
\.

COPY held_messages (number, room_id, seq, message_id, user_id, message_type, content, accepted_at, replaced_at, snapshot) FROM STDIN;
1	132587456548569088	1	132587457274183680	132587424483115008	text	original wording	2027-01-01 20:55:13.167+00	2027-01-01 20:55:13.217977+00	{"details": {"seq": 1, "files": [[132587457077051392, "contract.txt", "text/plain", 6, 0, 0, 0]], "quiet": false, "deleted": false, "in_room": false, "room_id": 132587456548569088}, "version": 1, "client_id": "5336e0ce-b10d-40cd-8a60-2ab3ea7997ad"}
2	132587456548569088	1	132587457274183680	132587424483115008	text	later wording	2027-01-01 20:55:13.167+00	2027-01-01 20:55:13.269609+00	{"details": {"rev": 3, "seq": 1, "files": [[132587457077051392, "contract.txt", "text/plain", 6, 0, 0, 0]], "quiet": false, "deleted": false, "in_room": false, "room_id": 132587456548569088, "edited_at": "2027-01-01T20:55:13.217+00:00", "changed_at": "2027-01-01T20:55:13.260116+00:00"}, "version": 1, "client_id": "5336e0ce-b10d-40cd-8a60-2ab3ea7997ad"}
\.

COPY held_people (user_id, username, display_name, email) FROM STDIN;
132587516405481472	former	former	\N
\.

COPY held_responses (number, room_id, seq, author_id, user_id, kind, choices, rev, ended_at) FROM STDIN;
1	132587456548569088	1	132587424483115008	132587420372697088	ok	1	2	2027-01-01 20:55:13.256164+00
\.

COPY identities (identity_id, issuer, subject, user_id, provider, label, created_at, last_used_at, room_ids, gave_admin) FROM STDIN;
132587477964685312	http://provider.invalid	subject-of-helper	132587471522234368	company	subject-of-helper	2027-01-01 20:55:18.103469+00	2027-01-01 20:55:18.180078+00	{}	f
132587501528285184	http://provider.invalid	subject-of-hana	132587424483115008	company	subject-of-hana	2027-01-01 20:55:23.721162+00	2027-01-01 20:55:47.485663+00	{}	f
\.

COPY import_runs (run_id, state, told, report, updated_at) FROM STDIN;
132587467319541760	done		{"counted":{"people":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"guests":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"rooms":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"messages":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"files":{"read":1,"imported":1,"there_already":0,"left_out":0,"failed":0},"emoji":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"replies":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"reactions":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"edited":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"pinned":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0},"other":{"read":0,"imported":0,"there_already":0,"left_out":0,"failed":0}},"named":[]}	2027-01-01 20:55:16.175679+00
\.

COPY imported (kind, external_id, id, is_open) FROM STDIN;
room	mattermost:a/old	132587469173424128	t
user	mattermost:yuzu	132587468728827904	t
\.

COPY imported_files (file_id, source_id) FROM STDIN;
132587469349584896	04ec28cd-4c34-3d67-a8c2-7893cce7e944
\.

COPY imported_messages (room_id, client_id, seq) FROM STDIN;
132587469173424128	f3f64260-d016-30ff-a98f-99cca6b9a9a5	1
\.

COPY installation (key, value) FROM STDIN;
files.link-key	55AaDrkON5HcFsBzuPG+7fgyc5hK3/8Oo/uXfdw7PRY=
ingest.partitions	8
mail.missed-since	2027-01-01T20:54:51.820728651Z
push.reports-since	2027-01-01T20:54:53.529567857Z
push.vapid-key	OqAY9XoTfZEjmvdr6Cj2Zs3kiISzvGnrjA8VK4urDDw.BOg-nSpCAwHKOd1nua34oJcr2SF0kEOb1ZAe0JJEDDDAkDB3HghEUCIo98-08IBbFzHJUfdfGq7dSQYRHM_FQIM
slack.ts-cutover	1970-01-01T00:00:00Z
\.

COPY issued_tokens (token_id, user_id, issuer, created_at, expires_at, revoked, sign_in_method, authenticated_at) FROM STDIN;
132587485048864768	132587483299840000	i132587420372697088_0_132587420653715456	2027-01-01 20:55:19.798268+00	2027-01-01 21:55:19.798268+00	f	password	2027-01-01 20:55:04.42494+00
132587611280637952	132587422889279488	i132587420372697088_0_132587420653715456	2027-01-01 20:55:49.888576+00	2027-01-31 20:55:49.888576+00	t	two_factor	2027-01-01 20:55:04.42494+00
132587611553267712	132587422889279488	i132587420372697088_0_132587420653715456	2027-01-01 20:55:49.954178+00	2027-01-31 20:55:49.954178+00	f	two_factor	2027-01-01 20:55:04.42494+00
132587611662319616	132587422889279488	k6	2027-01-01 20:55:49.979791+00	2027-01-31 20:55:49.979791+00	f	application	\N
132587611725234176	132587422889279488	k2	2027-01-01 20:55:49.994683+00	2027-01-31 20:55:49.994683+00	f	application	\N
\.

COPY job_attempts (job, item, attempts, started_at) FROM STDIN;
link-previews	3	1	2027-01-01 20:56:15.111683+00
scheduled-messages	132587672366481408/132587668809711616	1	2027-01-01 20:56:17.895113+00
\.

COPY ldap_sync (singleton, lease_owner, lease_until, synced_at, last_sync, last_dry_run) FROM STDIN;
t	\N	\N	2027-01-01 20:55:48.49789+00	{"state":"done","finished_at":"2027-01-01T20:55:48.497Z","users":{"created":0,"updated":0,"deactivated":1,"reactivated":0},"groups":{"created":0,"updated":0,"deleted":0},"changes":["Deactivate user absent"],"problems":[],"problems_count":0}	{"state":"done","finished_at":"2027-01-01T20:55:48.120Z","users":{"created":3,"updated":0,"deactivated":0,"reactivated":0},"groups":{"created":1,"updated":0,"deleted":0},"changes":["Create user absent","Create user noriko","Create user operator","Create group accounting"],"problems":[],"problems_count":0}
\.

COPY ldap_users (user_id, external_id, login, suspended, fallback_hash, has_email) FROM STDIN;
132587604733329408	e5671794-bf87-3bab-aa0d-5e0ded530e68	absent	t	\N	f
132587604733329409	59ac338f-5f5a-3e81-82f6-ba942c4c2137	noriko	f	\N	t
132587604733329410	4b583376-b276-3b92-bc3e-1da60d10de59	operator	f	$argon2id$v=19$m=19456,t=2,p=1$CkS9c1r1fLA8MRpdcRcyew$7ejxkFOiFsj9dKvQN0gWE9sCTVJSdsijXkrhmrYRj4I	f
\.

COPY legal_holds (hold_id, room_id, user_id, name, reason, created_at, released_at) FROM STDIN;
1	132587456548569088	\N	Legal	Case 1	2027-01-01 20:55:13.083971+00	\N
2	132587457760722944	\N	Evidence	Case 4	2027-01-01 20:55:13.30951+00	\N
4	\N	132587516405481472	former (@former)	Case 3	2027-01-01 20:55:27.353325+00	\N
\.

COPY letters (letter_id, kind, typed, user_id, code_id, language, attempts, created_at, due_at) FROM STDIN;
5	invite	\N	\N	132587513335250944	en	3	2027-01-01 20:55:26.53645+00	2027-01-01 20:57:12.793124+00
\.

COPY link_images (token, room_id, seq, jpeg) FROM STDIN;
f9dfd3fd-0fe3-40e1-8f13-e69672a5f26e	132587634005377024	8	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00fffe00116372633332633d3866653065396163ffd9
\.

COPY link_preview_jobs (job_id, room_id, seq, queued_at, due_at) FROM STDIN;
3	132587672366481408	2	2027-01-01 20:56:15.086876+00	2027-01-01 20:58:14.102424+00
\.

COPY listeners (listener_id, room_id, url, secret, made_by, created_at, done_seq, done_rev, due_at, attempts, error, paused, resumed_at, streaming_seqs) FROM STDIN;
132587463943127040	132587461053251584	http://receiver.invalid/events	whsec_S1rhqdFOqiz+WkELzn2UjzuC8i3o5uV+	132587420372697088	2027-01-01 20:55:14.760974+00	4	0	2027-01-01 20:55:15.416379+00	0	\N	\N	\N	{}
132587464073150464	132587461053251584	http://receiver.invalid/failing	whsec_9S65rrh3unITzdAKL3bMZqfL11MPyzOh	132587420372697088	2027-01-01 20:55:14.791262+00	4	0	2027-01-01 20:55:44.651932+00	0	\N	\N	\N	{}
132587596558630912	132587595933679616	http://receiver.invalid/paused	whsec_OSQoVK5ZcadM+vzHGgqYBTbhysiH7LtO	132587424483115008	2027-01-01 20:55:46.378476+00	0	0	infinity	0	\N	owner_lost_access	\N	{}
132587597586235392	132587595933679616	http://receiver.invalid/resumed	whsec_OQS7yjnZXJZO0sAJUxlhkpNhpqa3i8y6	132587420372697088	2027-01-01 20:55:46.623707+00	0	0	2027-01-01 20:55:46.847183+00	0	\N	\N	2027-01-01 20:55:46.847183+00	{}
132587675738701824	132587672366481408	http://receiver.invalid/streams	whsec_M4EQYy03m0ds8KAC/qXmuJzZMz/gJQ4t	132587667467534336	2027-01-01 20:56:05.256389+00	3	0	2027-01-01 20:56:15.762074+00	0	\N	\N	\N	{3}
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups, sent_at, via_keyword) FROM STDIN;
132587442237603840	1	132587424483115008	132587444301201408	\N	f	2	132587422889279488	\N	2027-01-01 20:55:10.07+00	f
132587442237603840	1	132587428195074048	132587444301201408	1	t	2	132587422889279488	\N	2027-01-01 20:55:10.07+00	f
132587442237603840	3	132587424483115008	132587446947807232	\N	t	\N	132587420372697088	\N	2027-01-01 20:55:10.706+00	f
132587598798389248	1	132587428195074048	132587600639688704	\N	t	\N	132587420372697088	{132587600241229824}	2027-01-01 20:55:47.35+00	f
132587634005377024	9	132587424483115008	132587646454071296	\N	t	\N	132587428195074048	\N	2027-01-01 20:55:58.271+00	f
132587634005377024	10	132587424483115008	132587646563123200	\N	t	\N	132587428195074048	\N	2027-01-01 20:55:58.299+00	f
132587634005377024	11	132587424483115008	132587648249233408	\N	t	\N	132587420372697088	{0}	2027-01-01 20:55:58.697+00	f
132587634005377024	11	132587428195074048	132587648249233408	\N	t	\N	132587420372697088	{0}	2027-01-01 20:55:58.697+00	f
132587634005377024	15	132587428195074048	132587664724459520	\N	t	\N	132587420372697088	\N	2027-01-01 20:56:02.629+00	t
132587672366481408	1	132587670869114880	132587672731385856	\N	t	\N	132587667467534336	\N	2027-01-01 20:56:04.538+00	f
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
132587442237603840	1	8	2027-01-01 20:55:10.219+00	2027-01-01 20:55:10.618+00	f	[["👍", 2, 132587424483115008, 132587420372697088], [":blossom:", 1, 132587428195074048]]	\N	\N	f	f	{20,24,132587428195074048}	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:10.618+00	\N
132587442237603840	2	2	\N	\N	t	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:10.408556+00	\N
132587442237603840	3	\N	\N	\N	f	\N	1	\N	f	f	{0,5,132587424483115008}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132587442237603840	4	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	\N
132587442237603840	5	10	\N	\N	f	\N	\N	\N	\N	\N	\N	{2,7,1798836910961,132587422889279488,132587424483115008}	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:10.978238+00	\N
132587442237603840	6	\N	\N	\N	f	\N	\N	5	f	f	\N	\N	2	5	\N	\N	\N	\N	\N	\N
132587442237603840	7	\N	\N	\N	f	\N	\N	5	t	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
132587442237603840	8	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132587449724436480, "桜.png", "image/png", 6948, 900, 900, 0, 360], [132587455508381696, "notes.txt", "text/plain", 10, 0, 0, 0]]	\N	\N	\N	\N	\N
132587442237603840	10	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132587614749327360, "linked.txt", "text/plain", 6, 0, 0, 0]]	\N	\N	\N	\N	\N
132587456548569088	1	4	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:13.271987+00	\N
132587461053251584	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	[["approve", "Approve", "primary"]]	\N	\N	\N	\N
132587469173424128	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132587469349584896, "plan.txt", "text/plain", 8, 0, 0, 0]]	\N	\N	\N	\N	\N
132587469173424128	2	1	\N	\N	t	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:56.522664+00	\N
132587471937470464	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132587481005555712, "clean.bin", "application/octet-stream", 1, 0, 0, 0]]	\N	\N	\N	\N	\N
132587471937470464	2	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:19.764411+00	{"poll": {"closed": false, "options": [["Yes", 0, []], ["No", 1, []]], "multiple": false, "anonymous": true}}
132587598798389248	1	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[9, 19, 132587600241229824]]}
132587620415832064	1	3	\N	2027-01-01 20:55:52.474+00	f	[["🚀", 1, 132587617580482560]]	\N	\N	f	f	\N	{1,2,1798836952339,132587617580482560}	\N	\N	\N	[["ship", "Ship", ""]]	\N	\N	2027-01-01 20:55:52.474+00	{"blocks": "[{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"**Ship** it?\\",\\"markdown\\":true}},{\\"type\\":\\"actions\\",\\"elements\\":[{\\"type\\":\\"button\\",\\"id\\":\\"e1f813834b98\\",\\"dispatch\\":true,\\"label\\":\\"Ship\\"}]}]", "source": "{\\"text\\":\\"Ship it?\\",\\"blocks\\":[{\\"text\\":{\\"text\\":\\"*Ship* it?\\",\\"type\\":\\"mrkdwn\\"},\\"type\\":\\"section\\",\\"block_id\\":\\"bdee1273b0e3\\"},{\\"type\\":\\"actions\\",\\"elements\\":[{\\"value\\":\\"build-17\\",\\"type\\":\\"button\\",\\"action_id\\":\\"ship\\",\\"text\\":{\\"text\\":\\"Ship\\",\\"type\\":\\"plain_text\\"}}],\\"block_id\\":\\"8f111dbbe593\\"}]}"}
132587620415832064	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	{"blocks": "[{\\"type\\":\\"attachment\\",\\"blocks\\":[{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"**Tests**\\",\\"markdown\\":true}},{\\"type\\":\\"section\\",\\"text\\":{\\"text\\":\\"All passed\\",\\"markdown\\":true}}],\\"color\\":\\"#2eb886\\"}]", "source": "{\\"attachments\\":[{\\"title\\":\\"Tests\\",\\"color\\":\\"good\\",\\"text\\":\\"All passed\\"}]}"}
132587620415832064	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	[[132587622483623936, "log.txt", "text/plain", 3, 0, 0, 0]]	\N	\N	\N	\N	\N
132587620415832064	4	4	\N	\N	f	[[":blossom:", 1, 132587424483115008]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:53.605031+00	\N
132587634005377024	1	1	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:55.849752+00	{"stream_end": 1, "interrupted": false}
132587634005377024	2	11	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:56:01.759475+00	{"stream_end": 11, "interrupted": true}
132587634005377024	3	3	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:55.981549+00	{"poll": {"closed": false, "options": [["寿司", 2, [132587420372697088, 132587428195074048]], ["Ramen", 0, []], ["Curry", 1, [132587428195074048]]], "multiple": true, "anonymous": false}}
132587634005377024	4	5	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:56.061919+00	{"poll": {"closed": true, "options": [["寿司", 0, []], ["Ramen", 1, []], ["Curry", 0, []]], "multiple": false, "anonymous": true}}
132587634005377024	5	8	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:56.14724+00	{"confirmations": 1}
132587634005377024	6	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"forwarded": {"at": 1798836956414, "seq": 2, "room": 132587469173424128, "user": 132587428195074048, "files": [[132587638942072832, "map.png", "image/png", 3911, 600, 600, null, [360]]], "content": "The map"}}
132587634005377024	7	9	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:56.636724+00	{"links_removed": true}
132587634005377024	8	10	\N	\N	f	\N	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-01 20:55:58.24689+00	{"links": [["http://receiver.invalid/page", "Cherry forecast", "満開", "Weather", "/api/v1/link-images/f9dfd3fd-0fe3-40e1-8f13-e69672a5f26e"]]}
132587634005377024	9	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132587424483115008}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132587634005377024	10	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132587424483115008}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132587634005377024	11	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"groups": [[0, 5, 0]]}
132587634005377024	12	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"call": {"users": [132587424483115008], "missed": true, "seconds": 0}}
132587634005377024	13	\N	\N	\N	f	\N	\N	\N	f	t	\N	\N	1	\N	\N	\N	\N	\N	\N	{"call": {"users": [132587424483115008, 132587428195074048], "missed": false, "seconds": 1}}
132587672366481408	1	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132587670869114880}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132587672366481408	3	\N	\N	\N	f	\N	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	\N	{"streaming": true}
\.

COPY message_responses (room_id, seq, user_id, rev, choices, kind, vote_scope, credential) FROM STDIN;
132587471937470464	2	132587483299840000	1	2	/vote	43b20603-5be8-4599-87d2-986496bdd3ac	132587483299840000_s_132587484432302080
132587634005377024	3	132587420372697088	3	1	/vote	00000000-0000-0000-0000-000000000000	
132587634005377024	3	132587428195074048	2	5	/vote	00000000-0000-0000-0000-000000000000	
132587634005377024	4	132587428195074048	4	2	/vote	00000000-0000-0000-0000-000000000000	132587428195074048_s_132587433073049600
132587634005377024	5	132587424483115008	8	0	/confirmation	00000000-0000-0000-0000-000000000000	
132587634005377024	5	132587428195074048	6	1	/confirmation	00000000-0000-0000-0000-000000000000	
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
132587436155863040	1	132587440496967680	132587420372697088	272269ee-10c3-377a-b639-23ad7df5cd38	text	just the two of us	2027-01-01 20:55:09.17+00
132587436155863040	2	132587440626991104	132587422889279488	018fc1cf-ef14-386a-8682-59ec9ca149dc	text	はい	2027-01-01 20:55:09.198+00
132587436155863040	3	132587633896325120	132587422889279488	51a503a3-de01-47fb-a5f9-f1ccbbdfdec5	text	a notification is pending	2027-01-01 20:55:55.279+00
132587436923420672	1	132587438823440384	132587420372697088	cd63a194-5fd6-3eae-a12b-432840011658	text	Good morning!	2027-01-01 20:55:08.73+00
132587436923420672	2	132587439121235968	132587422889279488	c15b7934-c7f2-3bfd-88dc-b46e672c06ac	text	おはようございます。今日の花見は何時からですか？	2027-01-01 20:55:08.842+00
132587436923420672	3	132587439226093568	132587424483115008	445287bc-222e-3396-9acc-c0d84803fba2	text	🌸 12時に上野公園で👨‍👩‍👧‍👦	2027-01-01 20:55:08.866+00
132587436923420672	4	132587439364505600	132587420372697088	8d262009-410b-32f9-9114-e5564d668247	text	İstanbul'dan selamlar, ẞ, ﬁ, Ω ≠ Ω	2027-01-01 20:55:08.9+00
132587436923420672	5	132587439490334720	132587422889279488	dbfa85ea-cc29-321f-838e-45c0e74a932b	text	مرحبا بالجميع، שלום	2027-01-01 20:55:08.93+00
132587436923420672	6	132587439628746752	132587424483115008	adcd31c7-a7e2-3111-b19f-fb05e3d18b7d	text	tabs\there, "quotes", back\\slash, C:\\new\\table	2027-01-01 20:55:08.962+00
132587436923420672	7	132587439783936000	132587420372697088	5e5a6c2d-1f45-3cf0-8d13-226e81939952	text	two\nlines\r\nand a third	2027-01-01 20:55:08.999+00
132587436923420672	8	132587439909765120	132587422889279488	cb5396da-c6d4-3922-83bf-9122f94cfab0	text	が and é, two characters each; が and é, one each	2027-01-01 20:55:09.028+00
132587436923420672	9	132587440018817024	132587424483115008	1453c926-ab84-321e-a325-11068ff07e43	text	\\. \\N and a line of\n\\.\nits own	2027-01-01 20:55:09.054+00
132587436923420672	10	132587440127868928	132587420372697088	ca3c1131-f801-38a8-8674-c67655685fbb	text	𠮷野家で𩸽を食べた	2027-01-01 20:55:09.082+00
132587436923420672	11	132587440232726528	132587422889279488	abfb4f8b-8dfd-3096-8949-8dfd0e562aab	text	zero​width, no break	2027-01-01 20:55:09.107+00
132587436923420672	12	132587440312418304	132587424483115008	a111948c-f52b-3f50-b377-8f82f33496d1	text	xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx	2027-01-01 20:55:09.126+00
132587436923420672	13	132587440413081600	132587428195074048	33e7e11c-dc2d-3c32-acc7-6083a02f6cfb	poll	{"question":"弁当？","options":[1,2]}	2027-01-01 20:55:09.146+00
132587437263159296	1	132587440769597440	132587424483115008	c35b7d69-bca2-374a-a925-8335065cde8f	text	a room without a name	2027-01-01 20:55:09.234+00
132587437443514368	1	132587440857677824	132587428195074048	0d884d16-0013-31b0-858d-b44e7947bd23	text	I am leaving	2027-01-01 20:55:09.256+00
132587437615480832	1	132587440924786688	132587428195074048	5a3447be-eea9-3d71-bb9b-765fde64ffa3	text	soon gone	2027-01-01 20:55:09.272+00
132587442237603840	1	132587444301201408	132587422889279488	b05ce1a2-2f8d-42af-ba09-959258eb68ec	text	final blueprint for @ken	2027-01-01 20:55:10.07+00
132587442237603840	2	132587445341388800	132587424483115008	f6662ae7-db16-4288-b465-e857cc97de6b	deleted	—	2027-01-01 20:55:10.325+00
132587442237603840	3	132587446947807232	132587420372697088	d4995e28-bf0d-4f32-83c1-dde848ed33fc	text	@hana agreed?	2027-01-01 20:55:10.706+00
132587442237603840	4	132587447203659776	132587420372697088	52c40dcd-cc54-46a2-8aa0-e3349e714baf	text	no hurry	2027-01-01 20:55:10.766+00
132587442237603840	5	132587447421763584	132587420372697088	e824da25-2a32-4833-bdc6-4b17e54abbeb	text	Where do we meet?	2027-01-01 20:55:10.82+00
132587442237603840	6	132587447736336384	132587424483115008	3b806747-72b3-4ae5-87bc-a34d0abdb14f	text	上野	2027-01-01 20:55:10.893+00
132587442237603840	7	132587448021549056	132587422889279488	eb3f26a3-e894-4ea4-8a49-fae0dd0cd6c2	text	Yes	2027-01-01 20:55:10.961+00
132587442237603840	8	132587455856508928	132587424483115008	82b96c85-ec93-46dd-9030-516a01e6901b	file	桜.png\nnotes.txt	2027-01-01 20:55:12.831+00
132587442237603840	9	132587516665528320	132587516405481472	00000000-0000-0000-0000-000000000001	text	Goodbye	2027-01-01 20:55:27.33+00
132587442237603840	10	132587614858379264	132587428195074048	af3c937a-a846-460d-aede-3beb5a338554	file	linked.txt	2027-01-01 20:55:50.741+00
132587456548569088	1	132587457274183680	132587424483115008	5336e0ce-b10d-40cd-8a60-2ab3ea7997ad	deleted	—	2027-01-01 20:55:13.167+00
132587460151476224	1	132587460533157888	132587424483115008	53f7f3b4-6ef7-46c4-94ff-9391e658cb1a	text	That was all.	2027-01-01 20:55:13.947+00
132587461053251584	1	132587463049740288	132587462202490880	00000000-0000-0000-0000-000000000002	text	Deploy now?	2027-01-01 20:55:14.547+00
132587461053251584	2	132587463620165632	132587463527890944	80116597-c8e8-402e-b3f5-90b26302dade	text	Build **passed**	2027-01-01 20:55:14.682+00
132587461053251584	3	132587463758577664	132587463695663104	f25e1448-ab03-48ac-ba9d-ac8832e89a30	text	Disk	2027-01-01 20:55:14.716+00
132587461053251584	4	132587464148647936	132587424483115008	9837f621-c812-4b76-bef2-1b977cb3aa81	text	delivered once	2027-01-01 20:55:14.809+00
132587469173424128	1	132587469513162752	132587468728827904	f3f64260-d016-30ff-a98f-99cca6b9a9a5	text	from before	2026-05-01 01:46:40+00
132587469173424128	2	132587638652665856	132587428195074048	43255b1f-edaf-4e37-8c5e-33370edbce91	deleted	—	2027-01-01 20:55:56.414+00
132587471937470464	1	132587481584369664	132587471522234368	5dd7d2a1-66bf-4c9d-9e99-e35a5cddf637	file	clean.bin	2027-01-01 20:55:18.963+00
132587471937470464	2	132587484629434368	132587471522234368	93e3f7a5-3ce6-46fd-b0a8-4405acb7138c	text	Satisfied?	2027-01-01 20:55:19.692+00
132587592657928192	1	132587593236742144	132587428195074048	450911a7-576c-4220-be43-0f13ea51af5c	text	Buy now!	2027-01-01 20:55:45.581+00
132587598798389248	1	132587600639688704	132587420372697088	8e0723a9-e75d-40e9-b3e3-65161a9437d9	text	Welcome, @designers	2027-01-01 20:55:47.35+00
132587620415832064	1	132587621330190336	132587617580482560	62345910-3a91-45f1-8e24-abe4cffa7d6d	text	**Ship** it?	2027-01-01 20:55:52.283+00
132587620415832064	2	132587621560877056	132587617580482560	8b93afa8-44ce-481d-be38-fdfb1f70fc41	text	**Tests**\nAll passed	2027-01-01 20:55:52.339+00
132587620415832064	3	132587622823362560	132587617580482560	7912930a-9bda-31a6-ac9d-238c091649e5	file	log.txt	2027-01-01 20:55:52.64+00
132587620415832064	4	132587626497572864	132587424483115008	228f3434-f330-4f5a-819c-db80d4d2a47b	text	while the bots were offline	2027-01-01 20:55:53.516+00
132587628825411584	1	132587629098041344	132587424483115008	23c36b59-bb8d-4382-9a5a-e7723fd80bca	text	The printer is jammed	2027-01-01 20:55:54.128+00
132587634005377024	1	132587635574046720	132587462202490880	71b5f41b-09f2-4a95-9d28-30fdadc71ef3	text	The build has passed.	2027-01-01 20:55:55.677+00
132587634005377024	2	132587636442267648	132587462202490880	317d1355-d8d6-4c55-89ef-038d8e800d0a	text	The build	2027-01-01 20:55:55.886+00
132587634005377024	3	132587636568096768	132587424483115008	5c8cb3f1-bab6-454d-961e-12fc2ddc7893	text	Lunch?	2027-01-01 20:55:55.916+00
132587634005377024	4	132587636870086656	132587424483115008	8d1a88ac-cccd-45b9-ba7f-51d72f2714ca	text	Dinner?	2027-01-01 20:55:55.989+00
132587634005377024	5	132587637297905664	132587420372697088	30cd5f40-7336-4174-ab85-d17899264f09	text	Please confirm	2027-01-01 20:55:56.09+00
132587634005377024	6	132587638900129792	132587428195074048	7f1b82ed-b45c-4f97-b038-1edc50c8316f	text	FYI	2027-01-01 20:55:56.47+00
132587634005377024	7	132587639378280448	132587424483115008	719a90d2-eb47-41b6-8138-4ace987beb59	text	http://receiver.invalid/page	2027-01-01 20:55:56.584+00
132587634005377024	8	132587639659298816	132587424483115008	d93479c0-3cdb-4cb7-9a36-3959afffa66d	text	http://receiver.invalid/page	2027-01-01 20:55:56.654+00
132587634005377024	9	132587646454071296	132587428195074048	f643e88e-b661-4f05-b933-1c45455d51ed	text	@hana first	2027-01-01 20:55:58.271+00
132587634005377024	10	132587646563123200	132587428195074048	93c16620-5f7e-42a8-b5b6-ba246da34a5e	text	@hana second	2027-01-01 20:55:58.299+00
132587634005377024	11	132587648249233408	132587420372697088	4648685e-4034-47cf-9873-7aa0282a0175	text	@here can we talk?	2027-01-01 20:55:58.697+00
132587634005377024	12	132587649130037248	132587424483115008	76f7600f-2c4b-4599-9a54-947b5f484aea	call	Missed call	2027-01-01 20:55:58.9+00
132587634005377024	13	132587653873795072	132587424483115008	fde5a2ee-8a16-4696-a096-ae0fd42af2b9	call	Call ended (0:01)	2027-01-01 20:56:00.04+00
132587634005377024	14	132587655463436288	132587428195074048	4e9c31f6-3a03-4095-a10a-e313dd66245d	text	Sent on schedule	2027-01-01 20:56:00.294+00
132587634005377024	15	132587664724459520	132587420372697088	a3527b88-2a1a-482d-b1b0-92fadcc2e532	text	来期の予算です	2027-01-01 20:56:02.629+00
132587665622040576	1	132587665743675392	132587424483115008	1e2c3288-ea40-475c-86c4-f7a9154b70b4	text	A note to self	2027-01-01 20:56:02.872+00
132587672366481408	1	132587672731385856	132587667467534336	36562dd9-e743-4bf8-a0db-c022209fe2a4	text	@jiro are you there?	2027-01-01 20:56:04.538+00
132587672366481408	2	132587716968710144	132587667467534336	10e0bbcd-b3bc-499c-8b1e-0dd7a43c4268	text	http://receiver.invalid/page	2027-01-01 20:56:15.085+00
132587672366481408	3	132587717459443712	132587462202490880	b3f0141b-ff06-406a-afc7-13a20b9ab4b7	text	Writing…	2027-01-01 20:56:15.203+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
132587436155863040	3	0
132587436923420672	13	0
132587437263159296	1	0
132587437443514368	1	0
132587437615480832	1	0
132587442237603840	10	10
132587456548569088	1	4
132587460151476224	1	0
132587461053251584	4	0
132587469173424128	2	1
132587471937470464	2	1
132587592657928192	1	0
132587598798389248	1	0
132587620415832064	4	4
132587628825411584	1	0
132587634005377024	15	11
132587665622040576	1	0
132587672366481408	3	0
\.

COPY missed_messages (missed_id, user_id, room_id, after_seq, to_seq, not_before, due_at) FROM STDIN;
2	132587424483115008	132587634005377024	8	9	2027-01-01 20:54:51.820729+00	2027-01-01 20:56:00.261+00
3	132587424483115008	132587634005377024	9	10	2027-01-01 20:54:51.820729+00	2027-01-01 20:56:00.261+00
4	132587424483115008	132587634005377024	10	11	2027-01-01 20:54:51.820729+00	2027-01-01 20:56:00.261+00
5	132587424483115008	132587665622040576	0	1	2027-01-01 20:54:51.820729+00	2027-01-01 20:56:04.286+00
6	132587670869114880	132587672366481408	0	1	2027-01-01 20:54:51.820729+00	2027-01-01 20:56:06.301+00
\.

COPY notification_options (user_id, paused_until, large_channel_level, keywords, keywords_since, keywords_changed_at, keywords_rev) FROM STDIN;
132587428195074048	2027-01-02 20:56:02.783+00	all	{予算}	2027-01-01 20:56:02.601+00	2027-01-01 20:56:02.601+00	1798836962608315
\.

COPY notification_rule_history (user_id, rule, subject_id, thread_seq, notify, muted_until, follows, valid_from, valid_until) FROM STDIN;
132587422889279488	room_members	132587436923420672	\N	\N	\N	\N	\N	2027-01-01 20:55:55.186672+00
132587422889279488	user_blocks	132587424483115008	\N	\N	\N	\N	2027-01-01 20:55:46.052735+00	2027-01-01 20:55:46.089228+00
132587424483115008	room_members	132587595933679616	\N	none	2099-01-01 00:00:00+00	\N	\N	2027-01-01 20:55:46.304677+00
132587424483115008	room_members	132587595933679616	\N	\N	\N	\N	\N	2027-01-01 20:55:46.291801+00
132587424483115008	thread_followers	132587442237603840	5	\N	\N	t	\N	2027-01-01 20:55:11.052142+00
132587428195074048	notification_options	\N	\N	\N	2027-01-02 20:56:02.783+00	\N	\N	2027-01-01 20:56:02.815266+00
132587428195074048	notification_options	\N	\N	\N	\N	\N	\N	2027-01-01 20:56:02.799955+00
\.

COPY notification_settings (user_id, notify, quiet_from, quiet_to, time_zone, quiet_days, inserted_at) FROM STDIN;
132587420372697088	mentions	22:00:00	07:00:00	Asia/Tokyo	\N	2027-01-01 20:55:55.17051+00
132587424483115008	all	23:00:00	06:00:00	UTC	67	2027-01-01 20:55:10.05719+00
\.

COPY oauth_clients (client_id, name, redirect_uris, secret_hash, expires_at) FROM STDIN;
1dguyqy3ih0153spxbp15zuc704yox4	confidential client	{https://assistant.example/callback}	JeZ36deNklQVKvkdSquM4zSNLJWvSqkH-YTgRXd6ztM	2028-01-01 20:55:51.227409+00
efr4os7w55t0y4t4cv4bpvqpa1gwpkh	public client	{https://assistant.example/callback}	\N	2028-01-01 20:55:51.328989+00
\.

COPY oauth_grants (token_id, client_id, code_challenge, not_after, family_hash, generation, rotated_at, retries) FROM STDIN;
132587616502546432	1dguyqy3ih0153spxbp15zuc704yox4	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	zUA1mOpwXteKOyPIb8-FIS9b-lhHnrenNr64FWPsrnE	1	2027-01-01 20:55:51.205922+00	1
132587617005862912	efr4os7w55t0y4t4cv4bpvqpa1gwpkh	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	2027-01-31 20:55:49+00	mwo8iav8KDntX36huUWOpfnkjY9skE6mU09EuhR5X78	0	\N	0
132587617454653440	efr4os7w55t0y4t4cv4bpvqpa1gwpkh	E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM	\N	\N	0	\N	0
\.

COPY oauth_tokens (access_hash, refresh_hash, token_id, generation, scope, access_expires_at) FROM STDIN;
6Uu2yu9_OBHqwogpLxG5SJN3wapaWRMtWEhBOmVqSLc	s7Ggiojf4kE7Q5n9CA8ctOwOyr-fOK9ZWfuiqdbRw9E	132587616502546432	0	write	2027-01-01 21:55:51.180886+00
Wv5v3KGX17VnzDkSmaZMKIKjHEVCd3665T87GMSitWc	rIkIA2Q_avrk-S_piCtFYCNDVW58i-2MFpUq7urThE8	132587616502546432	1	write	2027-01-01 21:55:51.222807+00
g72a3P76uzm_eUyGCKe7E7JrQyGtFCovAe8-YaKd_KY	ewKYy-jr4R7mLxxNdJDXnmEWRuF9Ejgi8dFBj5RGDJg	132587616502546432	1	write	2027-01-01 21:55:51.20582+00
z281Xa9epMnK5_K08NBD8XkjCTxDWyz_6XI4YEzr51s	jzANYz4-DKQbo7FpM8sjDVkWAuoCj8YLLWcAWf48huk	132587617005862912	0	read	2027-01-01 21:55:51.277499+00
\.

COPY passkeys (passkey_id, user_id, credential_id, public_key, sign_count, backup_eligible, name, created_at, last_used_at) FROM STDIN;
132587499330469888	132587420372697088	EsLd3LJRmAK7XxVzv0Av5Q	AAAAAAAAAAAAAAAAAAAAAAAQEsLd3LJRmAK7XxVzv0Av5aUBAgMmIAEhWCA_e6IlS6Er7i19WabifY5EcfpisEjVn0BCMwK6nRwxtyJYIFVpzk0T6ADRqCtfaGAS8rOa6W64VBPsFfRH8IaoiOwK	1	f	Java-http-client/25.0.3	2027-01-01 20:55:23.197331+00	\N
\.

COPY pictures (picture_id, user_id, small, large) FROM STDIN;
ZmBzfa22E6DKpUbtcojXUg	132587424483115008	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9	\\xffd8ffe000104a46494600010200000100010000ffdb0043000503040404030504040405050506070c08070707070f0a0b090c110f1212110f111013161c1713141a1510111821181a1c1d1f1f1f13172224221e241c1e1f1effdb0043010505050706070e08080e1e1411141e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1e1effc00011080040004003012200021101031101ffc4001f0000010501010101010100000000000000000102030405060708090a0bffc400b5100002010303020403050504040000017d01020300041105122131410613516107227114328191a1082342b1c11552d1f02433627282090a161718191a25262728292a3435363738393a434445464748494a535455565758595a636465666768696a737475767778797a838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae1e2e3e4e5e6e7e8e9eaf1f2f3f4f5f6f7f8f9faffc4001f0100030101010101010101010000000000000102030405060708090a0bffc400b51100020102040403040705040400010277000102031104052131061241510761711322328108144291a1b1c109233352f0156272d10a162434e125f11718191a262728292a35363738393a434445464748494a535455565758595a636465666768696a737475767778797a82838485868788898a92939495969798999aa2a3a4a5a6a7a8a9aab2b3b4b5b6b7b8b9bac2c3c4c5c6c7c8c9cad2d3d4d5d6d7d8d9dae2e3e4e5e6e7e8e9eaf2f3f4f5f6f7f8f9faffda000c03010002110311003f00f53a28a2bf433f550a28a2803c1a8a28afd14fe340a28a2803de68a28afce8fecb0a28a2803c1a8a28afd14fe340a28a280392a28a2bf8c8ff0050428a28a00f05a28a2bf453f8d028a28a00f7aa28a2bf3a3fb2c28a28a00f05a28a2bf453f8d028a28a00ffd9
\.

COPY profiles (user_id, reading, status_emoji, status_text, status_until, work_days, work_from, work_to, time_zone, picture_id) FROM STDIN;
132587424483115008	はな	🌴	休暇中	2027-01-02 20:55:09.606999+00	123	09:00:00	17:30:00	Asia/Tokyo	ZmBzfa22E6DKpUbtcojXUg
\.

COPY push_devices (user_id, device_id, kind, address, public_key, secret, language, sign_in, created_at, payload, inserted_at) FROM STDIN;
132587420372697088	phone-0	log	phone-0	\N	\N	en	phone-0	2027-01-01 20:55:55.268469+00	notification	2027-01-01 20:55:55.268596+00
132587424483115008	phone-2	log	phone-2	\N	\N	en	phone-2	2027-01-01 20:55:58.337936+00	notification	2027-01-01 20:55:58.338179+00
132587426269888512	phone-3	webpush	https://push.invalid/kenta	BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4	BTBZMqHH6r4Tts7J_aSIgg	ja	phone-3	2027-01-01 20:55:55.248244+00	notification	2027-01-01 20:55:55.249012+00
132587668809711616	phone-10	log	phone-10	\N	\N	en	phone-10	2027-01-01 20:56:04.501392+00	notification	2027-01-01 20:56:04.502519+00
132587670869114880	phone-11	log	phone-11	\N	\N	en	phone-11	2027-01-01 20:56:04.523774+00	notification	2027-01-01 20:56:04.523907+00
\.

COPY push_log (user_id, room_id, device_id, entries, updated_at) FROM STDIN;
132587420372697088	132587436155863040	phone-0	[["quiet_hours", null, 1798836909198, 3, 1798836955859]]	2027-01-01 20:55:55.859+00
132587668809711616	132587672366481408	phone-10	[["accepted", null, 1798836964538, 1, 1798836964949]]	2027-01-01 20:56:04.949+00
132587670869114880	132587672366481408	phone-11	[["accepted", null, 1798836964538, 1, 1798836964949], ["accepted", null, 1798836964538, 2, 1798836975462]]	2027-01-01 20:56:15.462+00
\.

COPY push_notices (room_id, user_id, device_id, newest_seq, told_seq, since, due_at, attempts, named_seq) FROM STDIN;
132587436155863040	132587420372697088	phone-0	3	0	2027-01-01 20:55:55.279+00	2027-01-01 22:00:00+00	0	\N
132587672366481408	132587670869114880	phone-11	2	2	2027-01-01 20:56:15.463+00	2027-01-01 20:56:25.462+00	0	\N
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
132587442237603840	1	132587420372697088	👍	3	t
132587442237603840	1	132587424483115008	👍	4	t
132587442237603840	1	132587428195074048	:blossom:	7	t
132587442237603840	1	132587428195074048	👍	6	f
132587620415832064	1	132587617580482560	🚀	2	t
132587620415832064	4	132587424483115008	:blossom:	4	t
\.

COPY recovery_codes (user_id, hash) FROM STDIN;
132587488362364928	0KDwjT-NWaxG1NEwn_RQ0NjmB4zjIkwyWlhgA8j0erU
132587488362364928	8KkK1lo3KV6O2AGHDVzhizbUOhU_hEml1Bp6uz4gdlQ
132587488362364928	BVM4gNMSKqnoxh-YWfRxkHjBaiPeOH3rgPXvy98J95w
132587488362364928	C_rGhwWuE7YiLO83rh2J8RHr2LjzfJU_G5W4Zub571g
132587488362364928	KVdtmuo4SeSX6Hjl60983EWDwK3YeKrpbwI54EKwLsI
132587488362364928	oxNT74PnRGdSog0WsIxQMbqpbaBZeVNNEF8hvNopS9s
132587488362364928	r7SQL_YNKRKlP9Zr-jx-ZBGkKdGrIqmByazXEyS2q38
132587488362364928	ti95jPSJQIdBklQibvR5y84uTyDquCHbAWIl5KiPhvo
132587488362364928	u2lWxbqKXs6nXjTAl1XY5jOC-KWycFXgjzaZ_VuOLow
132587488362364928	uA6GVLNdYI-g26pnQsUr-1vflbyyXqghljkgiRq7b4Q
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network, sign_in_method, authenticated_at, provider, provider_session_id) FROM STDIN;
132587420653715456	132587420372697088	phone-0	2027-01-01 20:55:04.439611+00	\N	Java-http-client/25.0.3	127.0.0.1	two_factor	2027-01-01 20:55:04.42494+00	\N	\N
132587423006720000	132587422889279488	phone-1	2027-01-01 20:55:05.000008+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:04.993787+00	\N	\N
132587424554418176	132587424483115008	phone-2	2027-01-01 20:55:05.369966+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:05.364892+00	\N	\N
132587426370551808	132587426269888512	phone-3	2027-01-01 20:55:05.802697+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:05.798695+00	\N	\N
132587428245405696	132587428195074048	phone-4	2027-01-01 20:55:06.249293+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:06.246438+00	\N	\N
132587433073049600	132587428195074048	phone-4	2027-01-01 20:55:07.400236+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:07.390827+00	\N	\N
132587434767548416	132587428195074048	borrowed	2027-01-01 20:55:07.804829+00	2027-01-01 20:55:07.847674+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:07.801649+00	\N	\N
132587471564177408	132587471522234368	phone-5	2027-01-01 20:55:16.577049+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:16.574477+00	\N	\N
132587478212149248	132587471522234368	a4f96120-d970-43b5-8188-f3493c62f783	2027-01-01 20:55:18.162862+00	\N	Java-http-client/25.0.3	127.0.0.1	sso	2027-01-01 20:55:18.155266+00	company	session-of-helper
132587483337588736	132587483299840000	phone-6	2027-01-01 20:55:19.384876+00	2027-01-01 20:55:19.624495+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:19.380607+00	\N	\N
132587484432302080	132587483299840000	b9d24516-7124-475e-9115-82d2ee904009	2027-01-01 20:55:19.645898+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:19.640497+00	\N	\N
132587488400113664	132587488362364928	fe928bdf-f3b0-448c-b354-154413e41437	2027-01-01 20:55:20.59176+00	\N	Java-http-client/25.0.3	127.0.0.1	two_factor	2027-01-01 20:55:20.590684+00	\N	\N
132587504187473920	132587504015507456	a35170f4-f004-4240-bf22-5ff49c1d4c19	2027-01-01 20:55:24.355598+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:24.349366+00	\N	\N
132587506636947456	132587506574032896	3e981733-d564-45e2-870c-18c2cdd8e6f1	2027-01-01 20:55:24.939733+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:24.93865+00	\N	\N
132587514702594048	132587514681622528	5bcf8ac3-4eb7-4dac-9096-22251cce8287	2027-01-01 20:55:26.862826+00	2027-01-01 20:55:26.881221+00	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:26.861822+00	\N	\N
132587599796633600	132587599750496256	phone-7	2027-01-01 20:55:47.150896+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:47.147228+00	\N	\N
132587601172365312	132587424483115008	76898482-ccc2-447e-b3f3-5b3e2911690d	2027-01-01 20:55:47.478845+00	\N	Java-http-client/25.0.3	127.0.0.1	sso	2027-01-01 20:55:47.477987+00	company	\N
132587606813704192	132587604733329409	97ce1395-e831-4ded-8c14-3573e2b49d71	2027-01-01 20:55:48.823014+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:48.821714+00	\N	\N
132587609095405568	132587604733329410	ffae8d93-217b-4e4e-a972-5b7df2b8489b	2027-01-01 20:55:49.367664+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:49.366444+00	\N	\N
132587611213529088	132587604733329410	a3f67ff9-7f60-46ec-9d0f-220cc5c887b5	2027-01-01 20:55:49.87256+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:49.871127+00	\N	\N
132587613402955776	132587613352624128	phone-8	2027-01-01 20:55:50.394976+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:55:50.394288+00	\N	\N
132587667534643200	132587667467534336	phone-9	2027-01-01 20:56:03.300937+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:56:03.293612+00	\N	\N
132587668876820480	132587668809711616	phone-10	2027-01-01 20:56:03.620892+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:56:03.616343+00	\N	\N
132587670948806656	132587670869114880	phone-11	2027-01-01 20:56:04.114533+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:56:04.106306+00	\N	\N
132587672307761152	132587672215486464	phone-12	2027-01-01 20:56:04.438305+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:56:04.428664+00	\N	\N
132587675524792320	132587675445100544	phone-13	2027-01-01 20:56:05.205095+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-01 20:56:05.196927+00	\N	\N
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
-YHHlV0FR_0K3zG_gTyat9-KqLbJ2GIfSCWw5wbc8p8	132587420653715456	2027-01-31 20:55:04.439611+00	\N
0-3-7wOe1RE0kcsQQBllCNhiJ_o1ZyLiyo6gzj70EzE	132587672307761152	2027-01-31 20:56:04.438305+00	\N
179N6wt-DR65qt6JEpK1jc1_AjvDirZdsJ-FeDy_vpQ	132587599796633600	2027-01-31 20:55:47.150896+00	\N
1i6r1I3c2AFnrUitNaiV_D3IvHvcnmpnpzejP1uIV9w	132587483337588736	2027-01-31 20:55:19.384876+00	\N
1zn6jJ8Qn_ZcjPrTlHs2B-gKkYGzg9gLBG-zX048nIQ	132587611213529088	2027-01-31 20:55:49.87256+00	\N
5AMjo4zFCnQ9rRXrgqEO3iCzbUyXk_ULUQZRwYzzGKM	132587675524792320	2027-01-31 20:56:05.205095+00	\N
5uRH7URl7lZMegltgkj5XcWqs4UiAgR9-BI2rciVENc	132587668876820480	2027-01-31 20:56:03.620892+00	\N
6vtRGfmWd-4D_da9vsMp3R0hEXLqWt5npOiSfxaSv7k	132587606813704192	2027-01-31 20:55:48.823014+00	\N
8YK7J9leqmW9WA23BMR24W1Gp6QVxeSoj1M4QAwjGE0	132587434767548416	2027-01-31 20:55:07.804829+00	\N
8mQyJoLRdnT1uIhzxs9eFMmiRUzcAdhrvRLxbJEmFHQ	132587426370551808	2027-01-31 20:55:05.802697+00	\N
9QBb764SUIEO0IQ3KaGkgqp51gpWwt8Vci0-qKhYYSs	132587506636947456	2027-01-31 20:55:24.939733+00	\N
Blp6gCAmukh9tWlVzn7y4X9YPRTWyieWOLoIayO0kEQ	132587514702594048	2027-01-31 20:55:26.862826+00	\N
CEcBeAbMGOihgaRhPN96tH0seEcv5hHbWEfT4MBbhOI	132587484432302080	2027-01-31 20:55:19.645898+00	\N
DuI85zdIk70p8cdGifcQPOKP0Oei0D96EBPvF8ClhgI	132587667534643200	2027-01-31 20:56:03.300937+00	\N
ExAB4AAQZpT57adXVP1-MiWrdIUuH9TI2Bt0DRQyCwc	132587613402955776	2027-01-31 20:55:50.394976+00	\N
JEJqPYsF4SCLwqXeUImsChi71mzSLwCkrO92wejl7do	132587601172365312	2027-01-31 20:55:47.478845+00	\N
KTifBVCspt30o-gR5eYpHZI4K4TRHEIZo9d2lmpmLWo	132587609095405568	2027-01-31 20:55:49.367664+00	\N
NoG7XErAiwX9nDp8MC93mhFO_LdVCknxKPlWU0WgpfU	132587424554418176	2027-01-31 20:55:05.369966+00	2027-01-01 20:55:07.871821+00
NolxQY2f1NkpnnHmlSo2IgfnTn9Bpa2YQ70gUIu-VrI	132587670948806656	2027-01-31 20:56:04.114533+00	\N
O0_Br4TX3_0k759mGcSDvDqzswGca8Q4WwGjhbZoxC0	132587478212149248	2027-01-31 20:55:18.162862+00	\N
Om9NFE5HiQApN3xYOhNjpjVLLIe-_JRCcaiXf0kjZBg	132587424554418176	2027-01-31 20:55:07.871821+00	\N
VxVCPRd7t0z_HZG4v0hE26kFlA4bf46Lk9UsclFEn7g	132587423006720000	2027-01-31 20:55:05.000008+00	\N
d1oBCPrsLP-SK64YC4tXcL4w6Vpqs75y1gVarO_mHVo	132587433073049600	2027-01-31 20:55:07.400236+00	\N
eo9ksd9o7r-r6Lo864AQBwS0B8LgGW4L5jNqnCSJ_xE	132587504187473920	2027-01-31 20:55:24.355598+00	\N
kNYlgntGaigZGyvZ8Bf83vO4EXxZPcmv3aRx_yZHPCU	132587488400113664	2027-01-31 20:55:20.59176+00	\N
oZEMW21M07tcChV8Q4t1D1W31IkszBNxsXURasV_IEo	132587471564177408	2027-01-31 20:55:16.577049+00	\N
tmu_V8hT2ai97ZByjRnjTqVYeedjKMEoGMGQyRF8sS0	132587428245405696	2027-01-31 20:55:06.249293+00	\N
\.

COPY removed_files (file_id, removed_at) FROM STDIN;
132587455609044992	2027-01-01 20:55:12.888717+00
132587638036103168	2027-01-01 20:55:56.517946+00
\.

COPY reports (report_id, room_id, seq, message_id, author_id, message_type, content, accepted_at, reporter_id, reason, state, created_at, room_deleted, retention_days, state_changed_at, snapshot) FROM STDIN;
132587593475817472	132587592657928192	1	132587593236742144	132587428195074048	text	Buy now!	2027-01-01 20:55:45.581+00	132587424483115008	Spam	open	2027-01-01 20:55:45.643934+00	f	\N	2027-01-01 20:55:45.654742+00	{"version": 1, "client_id": "450911a7-576c-4220-be43-0f13ea51af5c"}
132587593719087104	132587592657928192	1	132587593236742144	132587428195074048	text	Buy now!	2027-01-01 20:55:45.581+00	132587422889279488	広告	closed	2027-01-01 20:55:45.701149+00	f	\N	2027-01-01 20:55:45.738028+00	{"version": 1, "client_id": "450911a7-576c-4220-be43-0f13ea51af5c"}
132587594415341568	132587594063020032	1	132587594247569408	132587428195074048	text	An insult	2027-01-01 20:55:45.827+00	132587420372697088	Rude	open	2027-01-01 20:55:45.867648+00	t	36500	2027-01-01 20:55:45.86776+00	{"version": 1, "client_id": "65f00cdd-2391-40f9-ad48-172b0256f66b"}
\.

COPY room_bans (room_id, user_id, until, banned_at) FROM STDIN;
132587592657928192	132587422889279488	2099-01-01 00:00:00+00	2027-01-01 20:55:45.917628+00
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
132587436923420672	1	13	left	132587428195074048	132587420372697088	\N	2027-01-01 20:55:09.554449+00
132587437443514368	1	0	joined	132587422889279488	\N	\N	2027-01-01 20:55:08.526453+00
132587437443514368	2	0	joined	132587424483115008	\N	\N	2027-01-01 20:55:08.586747+00
132587437443514368	3	0	joined	132587428195074048	\N	\N	2027-01-01 20:55:08.626565+00
132587437443514368	4	1	renamed	132587420372697088	\N	General 総合	2027-01-01 20:55:09.473853+00
132587437443514368	5	1	left	132587428195074048	\N	\N	2027-01-01 20:55:09.530712+00
132587442237603840	1	8	joined	132587504015507456	132587420372697088	\N	2027-01-01 20:55:24.314493+00
132587442237603840	2	8	joined	132587516405481472	132587420372697088	\N	2027-01-01 20:55:27.304741+00
132587442237603840	3	9	left	132587516405481472	\N	\N	2027-01-01 20:55:27.363434+00
132587461053251584	1	0	joined	132587462202490880	132587420372697088	\N	2027-01-01 20:55:14.512339+00
132587461053251584	2	1	joined	132587463527890944	132587420372697088	\N	2027-01-01 20:55:14.667597+00
132587461053251584	3	2	joined	132587463695663104	132587420372697088	\N	2027-01-01 20:55:14.706647+00
132587469173424128	1	1	joined	132587428195074048	\N	\N	2027-01-01 20:55:16.271443+00
132587471937470464	1	1	joined	132587483299840000	\N	\N	2027-01-01 20:55:19.670789+00
132587592657928192	1	1	left	132587422889279488	132587420372697088	\N	2027-01-01 20:55:45.917628+00
132587598798389248	1	0	joined	132587599750496256	132587420372697088	\N	2027-01-01 20:55:47.19581+00
132587598798389248	2	0	joined	132587428195074048	\N	\N	2027-01-01 20:55:47.305288+00
132587620415832064	1	0	joined	132587424483115008	132587617580482560	\N	2027-01-01 20:55:52.108266+00
132587620415832064	2	3	joined	132587626157834240	132587424483115008	\N	2027-01-01 20:55:53.467844+00
132587634005377024	1	0	joined	132587462202490880	132587420372697088	\N	2027-01-01 20:55:55.379231+00
132587634005377024	2	13	left	132587422889279488	\N	\N	2027-01-01 20:56:00.222391+00
132587634005377024	3	13	renamed	132587420372697088	\N	Spring planning	2027-01-01 20:56:00.244403+00
132587672366481408	1	1	joined	132587675445100544	\N	\N	2027-01-01 20:56:05.237086+00
132587672366481408	2	2	joined	132587462202490880	132587667467534336	\N	2027-01-01 20:56:15.139968+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
132587436155863040	132587420372697088	member	2027-01-01 20:55:08.135119+00	\N	0	\N	\N	\N	\N	\N	f
132587436155863040	132587422889279488	member	2027-01-01 20:55:08.135119+00	\N	0	\N	\N	\N	\N	\N	f
132587436738871296	132587420372697088	member	2027-01-01 20:55:08.274376+00	\N	0	\N	\N	\N	\N	\N	f
132587436738871296	132587428195074048	member	2027-01-01 20:55:08.274376+00	\N	0	\N	\N	\N	\N	\N	f
132587436923420672	132587420372697088	owner	2027-01-01 20:55:08.318284+00	\N	0	\N	\N	\N	\N	\N	f
132587436923420672	132587422889279488	member	2027-01-01 20:55:08.318284+00	\N	5	none	2099-01-01 00:00:00+00	\N	0	\N	f
132587436923420672	132587424483115008	admin	2027-01-01 20:55:08.318284+00	\N	0	\N	\N	\N	\N	\N	f
132587436923420672	132587426269888512	member	2027-01-01 20:55:08.318284+00	\N	12	\N	\N	\N	0	\N	f
132587436923420672	132587428195074048	member	2027-01-01 20:55:08.318284+00	2027-01-01 20:55:09.554449+00	0	\N	\N	\N	\N	\N	f
132587437263159296	132587424483115008	owner	2027-01-01 20:55:08.399079+00	\N	0	\N	\N	\N	\N	\N	f
132587437263159296	132587426269888512	member	2027-01-01 20:55:08.399079+00	\N	0	\N	\N	\N	\N	\N	f
132587437443514368	132587420372697088	owner	2027-01-01 20:55:08.442354+00	\N	0	\N	\N	\N	\N	\N	f
132587437443514368	132587422889279488	member	2027-01-01 20:55:08.526453+00	\N	0	\N	\N	\N	\N	\N	f
132587437443514368	132587424483115008	member	2027-01-01 20:55:08.586747+00	\N	0	\N	\N	\N	\N	\N	f
132587437443514368	132587428195074048	member	2027-01-01 20:55:08.626565+00	2027-01-01 20:55:09.530712+00	0	\N	\N	\N	\N	\N	f
132587442237603840	132587420372697088	owner	2027-01-01 20:55:09.585302+00	\N	0	\N	\N	\N	\N	\N	f
132587442237603840	132587422889279488	member	2027-01-01 20:55:09.585302+00	\N	0	\N	\N	\N	\N	\N	f
132587442237603840	132587424483115008	member	2027-01-01 20:55:09.585302+00	\N	0	\N	\N	\N	\N	\N	f
132587442237603840	132587428195074048	member	2027-01-01 20:55:09.585302+00	\N	2	\N	\N	5	1	\N	f
132587442237603840	132587504015507456	member	2027-01-01 20:55:24.314493+00	\N	8	\N	\N	\N	\N	\N	f
132587442237603840	132587516405481472	member	2027-01-01 20:55:27.304741+00	2027-01-01 20:55:27.363434+00	8	\N	\N	\N	\N	\N	f
132587456548569088	132587420372697088	owner	2027-01-01 20:55:12.997183+00	\N	0	\N	\N	\N	\N	\N	f
132587456548569088	132587424483115008	member	2027-01-01 20:55:12.997183+00	\N	0	\N	\N	\N	\N	\N	f
132587460151476224	132587424483115008	owner	2027-01-01 20:55:13.856896+00	\N	0	\N	\N	\N	\N	\N	f
132587461053251584	132587420372697088	owner	2027-01-01 20:55:14.071088+00	\N	0	\N	\N	\N	\N	\N	f
132587461053251584	132587424483115008	member	2027-01-01 20:55:14.071088+00	\N	0	\N	\N	\N	\N	\N	f
132587461053251584	132587462202490880	member	2027-01-01 20:55:14.512339+00	\N	0	\N	\N	\N	\N	\N	f
132587461053251584	132587463527890944	member	2027-01-01 20:55:14.667597+00	\N	1	\N	\N	\N	\N	\N	f
132587461053251584	132587463695663104	member	2027-01-01 20:55:14.706647+00	\N	2	\N	\N	\N	\N	\N	f
132587461665619968	132587461300715520	owner	2027-01-01 20:55:14.217565+00	\N	0	\N	\N	\N	\N	\N	f
132587469173424128	132587428195074048	member	2027-01-01 20:55:16.271443+00	\N	1	\N	\N	\N	\N	\N	f
132587469173424128	132587468728827904	owner	2026-05-01 01:46:40+00	\N	1	\N	\N	\N	\N	\N	f
132587471937470464	132587471522234368	owner	2027-01-01 20:55:16.666219+00	\N	0	\N	\N	\N	\N	\N	f
132587471937470464	132587483299840000	member	2027-01-01 20:55:19.670789+00	\N	1	\N	\N	\N	\N	\N	f
132587592657928192	132587420372697088	owner	2027-01-01 20:55:45.448938+00	\N	0	\N	\N	\N	\N	\N	f
132587592657928192	132587422889279488	member	2027-01-01 20:55:45.448938+00	2027-01-01 20:55:45.917628+00	0	\N	\N	\N	\N	\N	f
132587592657928192	132587424483115008	member	2027-01-01 20:55:45.448938+00	\N	0	\N	\N	\N	\N	\N	f
132587592657928192	132587428195074048	member	2027-01-01 20:55:45.448938+00	\N	0	\N	\N	\N	\N	\N	f
132587594771857408	132587422889279488	member	2027-01-01 20:55:45.952617+00	\N	0	\N	\N	\N	\N	\N	f
132587594771857408	132587428195074048	member	2027-01-01 20:55:45.952617+00	\N	0	\N	\N	\N	\N	\N	f
132587595933679616	132587420372697088	owner	2027-01-01 20:55:46.229175+00	\N	0	\N	\N	\N	\N	\N	f
132587595933679616	132587424483115008	member	2027-01-01 20:55:46.229175+00	\N	0	all	\N	\N	\N	\N	f
132587598798389248	132587420372697088	owner	2027-01-01 20:55:46.912144+00	\N	0	\N	\N	\N	\N	\N	f
132587598798389248	132587428195074048	member	2027-01-01 20:55:47.305288+00	\N	0	\N	\N	\N	\N	\N	t
132587598798389248	132587599750496256	member	2027-01-01 20:55:47.19581+00	\N	0	\N	\N	\N	\N	\N	f
132587620235476992	132587617580482560	member	2027-01-01 20:55:52.023564+00	\N	0	\N	\N	\N	\N	\N	f
132587620415832064	132587424483115008	owner	2027-01-01 20:55:52.108266+00	\N	0	\N	\N	\N	\N	\N	f
132587620415832064	132587617580482560	member	2027-01-01 20:55:52.066505+00	\N	0	\N	\N	\N	\N	\N	f
132587620415832064	132587626157834240	member	2027-01-01 20:55:53.467844+00	\N	3	\N	\N	\N	\N	\N	f
132587628825411584	132587424483115008	member	2027-01-01 20:55:54.071807+00	\N	0	\N	\N	\N	\N	\N	f
132587628825411584	132587628179488768	member	2027-01-01 20:55:54.071807+00	\N	0	\N	\N	\N	\N	\N	f
132587634005377024	132587420372697088	owner	2027-01-01 20:55:55.306151+00	\N	0	\N	\N	\N	\N	\N	f
132587634005377024	132587422889279488	member	2027-01-01 20:55:55.306151+00	2027-01-01 20:56:00.222391+00	0	\N	\N	\N	\N	\N	f
132587634005377024	132587424483115008	member	2027-01-01 20:55:55.306151+00	\N	0	\N	\N	\N	8	{10}	f
132587634005377024	132587428195074048	member	2027-01-01 20:55:55.306151+00	\N	0	\N	\N	\N	\N	\N	f
132587634005377024	132587462202490880	member	2027-01-01 20:55:55.379231+00	\N	0	\N	\N	\N	\N	\N	f
132587665622040576	132587424483115008	member	2027-01-01 20:56:02.844464+00	\N	0	\N	\N	\N	\N	\N	f
132587672366481408	132587462202490880	member	2027-01-01 20:56:15.139968+00	\N	2	\N	\N	\N	\N	\N	f
132587672366481408	132587667467534336	owner	2027-01-01 20:56:04.452714+00	\N	0	\N	\N	\N	\N	\N	f
132587672366481408	132587668809711616	member	2027-01-01 20:56:04.452714+00	\N	0	\N	\N	\N	\N	\N	f
132587672366481408	132587670869114880	member	2027-01-01 20:56:04.452714+00	\N	0	\N	\N	\N	\N	\N	f
132587672366481408	132587672215486464	member	2027-01-01 20:56:04.452714+00	\N	0	\N	\N	\N	\N	\N	f
132587672366481408	132587675445100544	member	2027-01-01 20:56:05.237086+00	\N	1	\N	\N	\N	\N	\N	t
\.

COPY room_retention (room_id, days) FROM STDIN;
132587456548569088	36500
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only, state_rev, own_unread_until) FROM STDIN;
132587436155863040	direct	\N	\N	132587420372697088	132587422889279488	2	3	2027-01-01 20:55:55.279+00	2027-01-01 20:55:08.135119+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217209796100970	\N
132587436738871296	direct	\N	\N	132587420372697088	132587428195074048	2	0	\N	2027-01-01 20:55:08.274376+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217209933464427	\N
132587436923420672	group	花見 Hanami 🌸	花見 hanami 🌸	\N	\N	4	13	2027-01-01 20:55:09.146+00	2027-01-01 20:55:08.318284+00	\n花見 hanami 🌸\n	0	f	\N	0	\N	\N	0	0		f	1886217211273544586	\N
132587437263159296	group	\N	\N	\N	\N	2	1	2027-01-01 20:55:09.234+00	2027-01-01 20:55:08.399079+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217210061390701	\N
132587437443514368	channel	General 総合	general 総合	\N	\N	3	1	2027-01-01 20:55:09.256+00	2027-01-01 20:55:08.442354+00	\ngeneral 総合\n	0	f	\N	0	\N	\N	0	0		f	1886217211249427337	\N
132587442237603840	group	Design	design	\N	\N	5	10	2027-01-01 20:55:50.741+00	2027-01-01 20:55:09.585302+00	\ndesign\n	10	t	\N	0	admins	\N	0	0		f	1886217229947634791	\N
132587456548569088	group	Legal	legal	\N	\N	2	1	2027-01-01 20:55:13.167+00	2027-01-01 20:55:12.997183+00	\nlegal\n	4	t	\N	0	\N	\N	0	0		f	1886217214884840373	\N
132587460151476224	channel	last year	last year	\N	\N	1	1	2027-01-01 20:55:13.947+00	2027-01-01 20:55:13.856896+00	\nlast year\n	0	f	2027-01-01 20:55:14.030591+00	0	\N	\N	0	0		f	1886217215784518598	\N
132587461053251584	group	Alerts	alerts	\N	\N	5	4	2027-01-01 20:55:14.809+00	2027-01-01 20:55:14.071088+00	\nalerts\n	0	t	\N	0	\N	\N	0	0		f	1886217216675808218	\N
132587461665619968	group	\N	\N	\N	\N	1	0	\N	2027-01-01 20:55:14.217565+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217216180880333	\N
132587469173424128	channel	Imported	imported	\N	\N	2	2	2027-01-01 20:55:56.414+00	2026-05-01 01:46:40+00	\nimported\n	1	t	\N	0	\N	\N	0	0		f	1886217218316829694	\N
132587471937470464	channel	lobby	lobby	\N	\N	2	2	2027-01-01 20:55:19.692+00	2027-01-01 20:55:16.666219+00	\nlobby\n	1	t	\N	0	\N	\N	0	0		f	1886217221880939551	\N
132587592657928192	channel	town square	town square	\N	\N	3	1	2027-01-01 20:55:45.581+00	2027-01-01 20:55:45.448938+00	\ntown square\n	0	f	\N	0	\N	\N	0	3600		f	1886217249403962510	\N
132587594771857408	direct	\N	\N	132587422889279488	132587428195074048	2	0	\N	2027-01-01 20:55:45.952617+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217249440662672	\N
132587595933679616	channel	announcements	announcements	\N	\N	2	0	\N	2027-01-01 20:55:46.229175+00	\nannouncements\n	0	f	\N	0	\N	\N	0	0		t	1886217250351875242	\N
132587598798389248	group	Partners	partners	\N	\N	3	1	2027-01-01 20:55:47.35+00	2027-01-01 20:55:46.912144+00	\npartners\n	0	t	\N	0	\N	\N	0	0		f	1886217250863580340	\N
132587620235476992	channel	ownerless	ownerless	\N	\N	1	0	\N	2027-01-01 20:55:52.023564+00	\nownerless\n	0	f	\N	0	\N	\N	0	0		f	1886217255805519103	\N
132587620415832064	channel	incidents	incidents	\N	\N	3	4	2027-01-01 20:55:53.516+00	2027-01-01 20:55:52.066505+00	\nincidents\n	4	t	\N	0	\N	\N	0	0	Outages	f	1886217257319662898	\N
132587628825411584	direct	\N	\N	132587424483115008	132587628179488768	2	1	2027-01-01 20:55:54.128+00	2027-01-01 20:55:54.071807+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217257955099970	\N
132587634005377024	group	Spring planning	spring planning	\N	\N	4	15	2027-01-01 20:56:02.629+00	2027-01-01 20:55:55.306151+00	\nspring planning\n	11	t	\N	0	\N	\N	0	0	春の計画	f	1886217264425862608	\N
132587665622040576	direct	\N	\N	132587424483115008	132587424483115008	1	1	2027-01-01 20:56:02.872+00	2027-01-01 20:56:02.844464+00	\N	0	f	\N	0	\N	\N	0	0		f	1886217267155305986	\N
132587672366481408	group	Night shift	night shift	\N	\N	6	3	2027-01-01 20:56:15.203+00	2027-01-01 20:56:04.452714+00	\nnight shift\n	0	t	\N	0	\N	\N	0	0		f	1886217280044402266	\N
\.

COPY runtime_settings (key, value, destination) FROM STDIN;
openid.partner.client-id	kodama	
openid.partner.client-secret	not a real secret	{openid.partner.issuer=https%3A%2F%2Fpartner.invalid}
openid.partner.issuer	https://partner.invalid	
permissions.export-rooms	admins	
sign-in.min-password-length	12	
\.

COPY saved_messages (room_id, seq, user_id, number, remind_at, reminded_at) FROM STDIN;
132587442237603840	1	132587424483115008	1	\N	\N
132587634005377024	10	132587424483115008	3	\N	2027-01-01 20:55:58.383727+00
132587672366481408	1	132587668809711616	4	2027-01-02 20:56:04.571+00	\N
\.

COPY scheduled_messages (scheduled_id, room_id, user_id, client_id, send_at, state, version, body, file_ids, reason, draft, appends, due_at) FROM STDIN;
1	132587634005377024	132587428195074048	5194ebdd-e9cb-47ae-b26d-b354f329d090	2027-01-02 20:56:00.09+00	cancelled	0	\N	{}	\N	\N	0	\N
2	132587634005377024	132587428195074048	4e9c31f6-3a03-4095-a10a-e313dd66245d	2027-01-02 20:56:00.175+00	sent	0	\N	{}	\N	\N	0	\N
3	132587634005377024	132587422889279488	3aae91c1-94d9-4b7a-990e-623778b961fa	2027-01-02 20:56:00.196+00	failed	0	{"content": "Too late", "client_id": "3aae91c1-94d9-4b7a-990e-623778b961fa"}	{}	not_found	\N	0	\N
4	132587672366481408	132587667467534336	6590e598-3dce-45af-8525-8916a4b48817	2027-01-02 20:56:04.629+00	waiting	1	{"content": "Still waiting", "file_ids": ["132587672991432704"], "client_id": "6590e598-3dce-45af-8525-8916a4b48817"}	{132587672991432704}	\N	\N	0	2027-01-02 20:56:04.629+00
5	132587672366481408	132587668809711616	95a10c1b-8a34-42c7-97e9-e0ea501199ab	2027-01-01 20:56:17.789+00	sending	1	{"content": "Being sent", "client_id": "95a10c1b-8a34-42c7-97e9-e0ea501199ab"}	{}	\N	{"roomId":{"value":132587672366481408},"userId":{"value":132587668809711616},"clientId":"95a10c1b-8a34-42c7-97e9-e0ea501199ab","messageType":"text","content":"Being sent","acceptedAt":"2027-01-01T20:56:17.884Z","origin":null,"placement":{"quoteSeq":null,"threadSeq":null,"inRoom":false,"quiet":false},"fileIds":[],"buttons":[],"extras":{"groupMentions":[],"poll":null,"confirmations":null,"forwarded":null,"links":[],"linksRemoved":false,"call":null,"stream":null,"source":null,"blocks":null},"imported":false,"keepsThreadUnread":false}	0	2027-01-01 20:56:17.885869+00
\.

COPY scim_users (user_id, user_name_key, attributes, search, modified_at, deleted_external_id) FROM STDIN;
132587601394663424	aoi@example.com	{"name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "Sales"}}	{"id": "132587601394663424", "name": {"givenName": "aoi", "familyName": "森"}, "userName": "aoi@example.com", "externalId": "idp-aoi", "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User": {"department": "sales"}}	2027-01-01 20:55:47.560661+00	\N
132587601679876096	\N	\N	\N	2027-01-01 20:55:47.658537+00	idp-retired
\.

COPY second_steps (user_id, secret, last_code, created_at) FROM STDIN;
132587488362364928	TKO7T52BB5U3W3KGVAOVRLLT5XPITPUI	59961230	2027-01-01 20:55:21.099172+00
\.

COPY sending_rule_changes (room_id, version) FROM STDIN;
0	1798836946171764
132587592657928192	1798836945512019
132587594771857408	1798836946020583
132587595933679616	1798836946831600
\.

COPY sidebars (user_id, rev, layout) FROM STDIN;
132587424483115008	1	{"sections":[{"name":"仕事","rooms":[132587634005377024],"collapsed":true}],"favorites":[132587442237603840]}
\.

COPY sign_in_codes (family_id, hash, epoch, expires_at) FROM STDIN;
132587433073049600	MAk98t0yJ15uhAuNANhVC-CJ9Vo21EL90eu-TPtBM_8	1	2027-01-01 20:57:50.697112+00
\.

COPY slack_channels (room_id, creator_id, awaits_owner, purpose) FROM STDIN;
132587620235476992	132587617580482560	t	
132587620415832064	132587617580482560	f	Outages
\.

COPY slack_unsupported_methods (user_id, method, calls, last_called_at) FROM STDIN;
132587617580482560	dialog.open	1	2027-01-01 20:55:52.226954+00
\.

COPY slow_mode_posts (room_id, user_id, client_id, accepted_at, stored_at) FROM STDIN;
132587592657928192	132587428195074048	450911a7-576c-4220-be43-0f13ea51af5c	2027-01-01 20:55:45.581+00	2027-01-01 20:55:45.587815+00
\.

COPY spent_tickets (hash, expires_at) FROM STDIN;
3C4UwEZ4o4PAahwMR7_cXmstz_j1zGt4COkiVwRccE0	2027-01-01 21:05:47.393199+00
IbjUyJhpSQvTuHYMM_jz_93YF2JoJ6doXQvjQNaDRIY	2027-01-01 21:05:22.842972+00
P-EYOQe4pFAoKt8-6jTHM7juQ0CWMmaBi543fy3ks20	2027-01-01 21:05:18.154313+00
PVeShfjbc8dU_laetnUGdEA3e2jZ0onKL9STfC1ciwE	2027-01-01 21:05:47.474325+00
Y4Bkoc6kVsPE41C7qGb-7UG7RoQpDXswcGC6cU3SyT0	2027-01-01 21:05:17.877398+00
dDycs8JR9jTEJ1xCA4Uxa4_d3xZeXvY6DfnYV0ggS6g	2027-01-01 21:05:21.105576+00
uWcYYKySBK-5_aQ-PX4VftZcETwSlaLPJvbMGKrPSVM	2027-01-01 21:05:23.243265+00
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template, audit_retention_days, offline_storage) FROM STDIN;
t	森の Team	open	members	members	86400	50000000	{example.com}	36500	owners	\N	900000000	{jackpot,禁句}	t	https://chat.example.com/meet/{id}	36500	f
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at, last_reply_ms, unread_replies) FROM STDIN;
132587420372697088	132587442237603840	5	t	5	2027-01-01 20:55:10.900785+00	1798836910961	2
132587422889279488	132587442237603840	5	t	7	2027-01-01 20:55:10.965094+00	1798836910961	0
132587424483115008	132587442237603840	5	f	6	2027-01-01 20:55:10.900785+00	\N	0
132587428195074048	132587442237603840	5	t	6	2027-01-01 20:55:10.872121+00	1798836910961	1
132587617580482560	132587620415832064	1	t	2	2027-01-01 20:55:52.340156+00	1798836952339	0
\.

COPY untold (listener_id, seq, rev, given_up_at, error, again) FROM STDIN;
132587464073150464	4	0	2027-01-01 20:55:44.644082+00	503 	f
\.

COPY upload_parts (upload_id, first_byte, part) FROM STDIN;
132587456305299456	0	132587456364019712
\.

COPY uploads (upload_id, room_id, user_id, length, metadata, received, turn, file_id, expires_at) FROM STDIN;
132587456305299456	132587442237603840	132587424483115008	11	filename aGFsZi50eHQ=	6	1	\N	2027-01-02 20:55:12.95959+00
\.

COPY usage_cursors (room_id, seq) FROM STDIN;
132587436155863040	3
132587436923420672	13
132587437263159296	1
132587437443514368	1
132587437615480832	1
132587442237603840	10
132587456548569088	1
132587460151476224	1
132587461053251584	4
132587469173424128	2
132587471937470464	2
132587592657928192	1
132587598798389248	1
132587620415832064	4
132587628825411584	1
132587634005377024	15
132587665622040576	1
132587672366481408	1
\.

COPY usage_days (day, active_users, messages, file_bytes, database_bytes) FROM STDIN;
2026-05-01	1	1	\N	\N
2027-01-01	20	62	11096	16712207
\.

COPY user_activity (user_id, days, last_seen_at) FROM STDIN;
132587420372697088	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:04.439611+00
132587422889279488	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:05.000008+00
132587424483115008	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:07.473214+00
132587426269888512	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:05.802697+00
132587428195074048	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:07.473216+00
132587468728827904	{[2026-05-01,2026-05-02)}	\N
132587471522234368	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:18.162862+00
132587483299840000	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:19.645898+00
132587488362364928	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:20.59176+00
132587504015507456	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:24.355598+00
132587506574032896	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:24.939733+00
132587514681622528	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:26.862826+00
132587599750496256	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:47.150896+00
132587604733329409	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:48.823014+00
132587604733329410	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:49.87256+00
132587613352624128	{[2027-01-01,2027-01-02)}	2027-01-01 20:55:50.394976+00
132587667467534336	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:03.300937+00
132587668809711616	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:03.620892+00
132587670869114880	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:04.114533+00
132587672215486464	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:04.438305+00
132587675445100544	{[2027-01-01,2027-01-02)}	2027-01-01 20:56:05.205095+00
\.

COPY user_blocks (user_id, blocked_id, created_at) FROM STDIN;
132587422889279488	132587428195074048	2027-01-01 20:55:46.006487+00
\.

COPY user_erasures (user_id, due_at) FROM STDIN;
132587516405481472	2027-01-01 20:56:27.364279+00
\.

COPY user_groups (group_id, handle, handle_key, name, source, external_id, search_key, created_at, is_large) FROM STDIN;
132587600241229824	designers	designers	デザイン	local	\N	\nでざいん\ndesigners\n	2027-01-01 20:55:47.253457+00	f
132587601017176064	research	research	research	openid	company:research	\nresearch\n	2027-01-01 20:55:47.433674+00	f
132587602069946368	sales	sales	Sales	scim	idp-sales	\nsales\n	2027-01-01 20:55:47.692659+00	f
132587604838187008	accounting	accounting	accounting	ldap	d4c143f0-04d8-3b72-86e6-f999dea9d0d7	\naccounting\n	2027-01-01 20:55:48.348118+00	f
132587673457000448	on-call	on-call	On call	local	\N	\non call\non-call\n	2027-01-01 20:56:04.71272+00	f
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at, vote_scope, profile_xid, is_user_manager, self_renamed) FROM STDIN;
132587420372697088	sakura	sakura	桜 Sakura	桜 sakura	$argon2id$v=19$m=19456,t=2,p=1$0SyJqDk3wACsUXyPzTIY5Q$NLK2ENzMRxBwJknGYeNL7ih+HjPDk2tHi3FGnsX8EYY	t	2027-01-01 20:55:04.373559+00	\N	f	f	\N	\n桜 sakura\nsakura\n	2027-01-01 20:55:07.983768+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	873	f	f
132587422889279488	Ren.Ito	ren.ito	Ren Itō	ren itō	$argon2id$v=19$m=19456,t=2,p=1$rXgn6+EC/9fSBXjOI7Ohkg$tDGtaMRwMfMGh96Bn1NOqShSxjrAiPxH5A+2lLMXjpI	f	2027-01-01 20:55:04.972874+00	\N	f	f	\N	\nren ito\nren.ito\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587424483115008	hana	hana	花	花	$argon2id$v=19$m=19456,t=2,p=1$ipBd+082iw10acjSYVmE2g$YkswCYbBC49pDjfy/9nIE9U15n+qhyahwv3d8Dlhe/o	f	2027-01-01 20:55:05.352802+00	hana@example.com	f	f	\N	\n花\nhana\nはな\n	2027-01-01 20:55:09.960609+00	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	910	f	f
132587426269888512	健太	健太	健太	健太	$argon2id$v=19$m=19456,t=2,p=1$zvCrCmXdor4z/99z4T//5Q$9T9LeQ663It/46hg4CPibfx1IJlGj1nrG+sU9WqwYF4	f	2027-01-01 20:55:05.778457+00	\N	f	f	\N	\n健太\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587428195074048	ken	ken	ken	ken	$argon2id$v=19$m=19456,t=2,p=1$iiryOxV2ADfMcyqPRn1k3A$/vYu9Y+TEu2YHYekhFxJQo1MRiDH3Dt8ePpl5NJAP1E	f	2027-01-01 20:55:06.23706+00	\N	f	f	2027-01-01 20:55:07.056779+00	\nken\n	\N	f	1	132587428245405696	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587461300715520	customer	customer	customer	customer	\N	f	2027-01-01 20:55:14.130199+00	\N	f	f	\N	\ncustomer\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587462202490880	deployer	deployer	Deployer	deployer	\N	f	2027-01-01 20:55:14.345512+00	\N	f	f	\N	\ndeployer\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	974	f	f
132587463527890944	CI-132587463527890944	ci-132587463527890944	CI	ci	\N	f	2027-01-01 20:55:14.661759+00	\N	f	f	\N	\nci\nci-132587463527890944\nci 132587463527890944\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587463695663104	Grafana-132587463695663104	grafana-132587463695663104	Grafana	grafana	\N	f	2027-01-01 20:55:14.701225+00	\N	f	f	\N	\ngrafana\ngrafana-132587463695663104\ngrafana 132587463695663104\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587468728827904	yuzu	yuzu	yuzu	yuzu	\N	f	2027-01-01 20:55:15.901838+00	\N	f	f	\N	\nyuzu\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587471522234368	helpdesk	helpdesk	helper	helper	$argon2id$v=19$m=19456,t=2,p=1$caWCE/3oshYw4Aiib4vIlQ$Ageb2bdKZpGVuDjNAqLnetRZrwWMC9wUCFV17hC7Z3A	f	2027-01-01 20:55:16.567114+00	\N	f	f	2027-01-01 20:55:16.609601+00	\nhelper\nhelpdesk\n	2027-01-01 20:55:16.729056+00	f	0	0	f	\N	\N	1027	t	t
132587483299840000	voter	voter	voter	voter	$argon2id$v=19$m=19456,t=2,p=1$dnQNQP/uY0Ud14PY2JSIOw$Jl209+7reWcYXtVCEbow5z2o8E6bZOVCfmctdiCGmxo	f	2027-01-01 20:55:19.37514+00	\N	f	f	2027-01-01 20:55:19.62859+00	\nvoter\n	\N	f	1	0	f	\N	43b20603-5be8-4599-87d2-986496bdd3ac	\N	f	f
132587488362364928	careful	careful	careful	careful	$argon2id$v=19$m=19456,t=2,p=1$PjRHazt5POgqoxSDyyHTbw$0GhNOIwneCGc0OwKpHNcp5t9Y681Kdno3zX+f9MZAhg	f	2027-01-01 20:55:20.582603+00	\N	f	f	\N	\ncareful\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587504015507456	invited	invited	invited	invited	$argon2id$v=19$m=19456,t=2,p=1$YiXCGwhXxAA3Qqs7tJGizA$QaUvyT3B0v6SFtgWAta+W7DljYMLtKANP2OC0d3hkIQ	f	2027-01-01 20:55:24.314493+00	invited@example.com	f	f	\N	\ninvited\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587506574032896	forgetful	forgetful	forgetful	forgetful	$argon2id$v=19$m=19456,t=2,p=1$dl9Fya76rlgiMeJhljNfuQ$+DbztV1gJpZe2lAMTmditztF58iyNsfQhghgTUXoXdQ	f	2027-01-01 20:55:24.924225+00	\N	f	f	\N	\nforgetful\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587514681622528	deactivated	deactivated	deactivated	deactivated	$argon2id$v=19$m=19456,t=2,p=1$1zo7hFyz7ZB21xgMxUeMvQ$9o4ofi2hpjT4srHHBcvn8rmiqVPTBVljjzvGyDDpQAs	f	2027-01-01 20:55:26.857599+00	\N	t	f	2027-01-01 20:55:26.890634+00	\ndeactivated\n	2027-01-01 20:55:26.885486+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1121	f	f
132587516405481472		􏿿132587516405481472	—	􏿿	\N	f	2027-01-01 20:55:27.268142+00	\N	t	t	2027-01-01 20:55:27.399018+00	\N	2027-01-01 20:55:27.398909+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1127	f	f
132587599750496256	partner	partner	partner	partner	$argon2id$v=19$m=19456,t=2,p=1$1NoeqJsV32pkeHRqiyb61w$yxtoZuNcqEYcVHPlqIRMsRHoGQ0j3Qxw5XCRJI4U70s	f	2027-01-01 20:55:47.139234+00	\N	f	f	2027-01-01 20:55:47.168892+00	\npartner\n	2027-01-01 20:55:47.168892+00	f	0	0	t	2099-01-01 00:00:00+00	00000000-0000-0000-0000-000000000000	1199	f	f
132587601394663424	aoi	aoi	aoi 森	aoi 森	\N	f	2027-01-01 20:55:47.531911+00	\N	f	f	\N	\naoi 森\naoi\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587601679876096	retired	retired	retired 森	retired 森	\N	f	2027-01-01 20:55:47.599805+00	\N	t	f	2027-01-01 20:55:47.649544+00	\nretired 森\nretired\n	2027-01-01 20:55:47.64502+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1214	f	f
132587604733329408	absent	absent	absent	absent	\N	f	2027-01-01 20:55:48.327593+00	\N	t	f	2027-01-01 20:55:48.486133+00	\nabsent\n	2027-01-01 20:55:48.483998+00	f	1	0	f	\N	00000000-0000-0000-0000-000000000000	1227	f	f
132587604733329409	noriko	noriko	noriko	noriko	\N	f	2027-01-01 20:55:48.327593+00	noriko@example.com	f	f	\N	\nnoriko\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587604733329410	operator	operator	operator	operator	\N	t	2027-01-01 20:55:48.327593+00	\N	f	f	2027-01-01 20:55:49.385891+00	\noperator\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587613352624128	wary	wary	wary	wary	$argon2id$v=19$m=19456,t=2,p=1$lZ3ifBmoSgxEjV6E9GChig$1NfEM3ZPTVOfATSZtYmFPO7mAb23UKmgOlF0VN0ZIs0	f	2027-01-01 20:55:50.382349+00	\N	f	f	2027-01-01 20:55:50.424512+00	\nwary\n	\N	f	1	132587613402955776	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587617580482560	ops	ops	Ops	ops	\N	f	2027-01-01 20:55:51.390921+00	\N	f	f	\N	\nops\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1276	f	f
132587626157834240	socket	socket	Socket	socket	\N	f	2027-01-01 20:55:53.43511+00	\N	f	f	\N	\nsocket\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1329	f	f
132587628179488768	tickets	tickets	tickets	tickets	\N	f	2027-01-01 20:55:53.917823+00	\N	f	f	\N	\ntickets\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	1345	f	f
132587667467534336	mio	mio	mio	mio	$argon2id$v=19$m=19456,t=2,p=1$goGAWKLZyHlqJEOjPpgflw$Doz6VyvqM8vl4bpDLEdZ2z73oKfXY5qBQtQXuW0GaBQ	f	2027-01-01 20:56:03.284902+00	\N	f	f	\N	\nmio\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587668809711616	taro	taro	taro	taro	$argon2id$v=19$m=19456,t=2,p=1$wl33Www8I24t8+ieuiABQA$MBUl+sJgZqnQgB3YCSZDh+DcXk4FK/HMXmxoZY3uKR8	f	2027-01-01 20:56:03.604681+00	\N	f	f	\N	\ntaro\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587670869114880	jiro	jiro	jiro	jiro	$argon2id$v=19$m=19456,t=2,p=1$wJdDh9HshKad38HH+B15tg$2jC8kBLCJ5m49jFqYZ6jqH4oioH+5/lOH1vICZfibew	f	2027-01-01 20:56:04.09589+00	jiro@example.com	f	f	\N	\njiro\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587672215486464	busy	busy	busy	busy	$argon2id$v=19$m=19456,t=2,p=1$IBzuWN6IZE1wZTffuVVuyQ$pMFMd8MmrAA6B36C3mOqsPNYmG9dDPaxt6SlN6D5aQg	f	2027-01-01 20:56:04.416645+00	\N	f	f	\N	\nbusy\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132587675445100544	leaving	leaving	leaving	leaving	$argon2id$v=19$m=19456,t=2,p=1$Ceo39zLBnbt12iXJSM+WxA$7KuB8KYxL6ziqMDiSrfKFHq8o2/6GuOFabnXfR08LQI	f	2027-01-01 20:56:05.186518+00	\N	f	f	\N	\nleaving\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
\.

COPY webhook_writers (webhook_id, name, user_id) FROM STDIN;
132587463255261184	CI	132587463527890944
132587463255261184	Grafana	132587463695663104
\.

COPY webhooks (webhook_id, hash, room_id, name, made_by, created_at, used_at, url, secret) FROM STDIN;
132587463255261184	02dFDAJrc3AB6hAzKKHNIQwkDZxNauxTjQixZlKkq3Y	132587461053251584	CI	132587420372697088	2027-01-01 20:55:14.59677+00	2027-01-01 20:55:14.623054+00	\N	\N
\.

RESET session_replication_role;
