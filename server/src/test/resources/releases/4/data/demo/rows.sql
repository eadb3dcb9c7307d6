SET session_replication_role = replica;
TRUNCATE agent_threads, api_keys, arriving_files, assistant_tokens, audit_log, audit_log_queue, block_image_key, bot_events, bot_socket_calls, bot_socket_tickets, bot_subscriptions, bot_tokens, bot_views, bots, call_participants, calls, change_log, code_uses, codes, default_channels, deleted_rooms, device_cursors, direct_pushes, drafts, email_changes, email_recipients, email_usage, emoji, expected_identities, export_runs, external_ids, file_copies, file_figures, file_moves, files, flyway_schema_history, followers, former_room_names, former_usernames, group_members, group_room_grants, group_rooms, group_sync_queue, health_findings, health_incidents, health_notifications, held_files, held_members, held_messages, held_people, held_responses, identities, import_runs, imported, imported_files, imported_messages, installation, issued_tokens, job_attempts, job_leases, ldap_sync, ldap_users, legal_holds, letters, link_images, link_preview_jobs, listeners, mentions, message_changes, message_responses, messages, missed_message_checkpoints, missed_messages, notification_options, notification_rule_history, notification_settings, oauth_clients, oauth_grants, oauth_tokens, passkeys, pictures, profiles, push_devices, push_log, push_notices, queued_forwards, reactions, recovery_codes, refresh_families, refresh_tokens, remote_authors, remote_departures, remote_erasures, removed_files, reports, room_bans, room_events, room_members, room_retention, rooms, runtime_settings, saved_messages, scheduled_messages, scim_users, search_replicas, second_steps, sending_rule_changes, sidebars, sign_in_codes, slack_channels, slack_unsupported_methods, slow_mode_posts, spent_tickets, team_settings, thread_followers, thumbnail_jobs, untold, upload_parts, uploads, usage_cursors, usage_days, user_activity, user_blocks, user_erasures, user_groups, users, webhook_writers, webhooks;
SELECT setval('api_keys_key_id_seq', 2);
SELECT setval('audit_log_number_seq', 27);
SELECT setval('audit_log_queue_id_seq', 27);
SELECT setval('file_moves_number_seq', 2);

COPY api_keys (hash, name, created_at, revoked_at, rights, key_id, expires_at) FROM STDIN;
TtQ4qZA4DjGW9wtO6IrP2rC_PQ5J1cTAQyHfC1hHzE4	backend	2027-01-02 06:03:34.495+00	\N	{read,write,manage}	1	\N
vDvjvPkGWgyioEiRGZ9aur0cf32MdK_s5LOMENMVZvg	former	2027-01-02 06:03:36.694+00	2027-01-02 06:03:38.720174+00	{read,write,manage}	2	\N
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail, operation, issuer_id, room_ids, changes, repeats, last_repeated_at) FROM STDIN;
1	2027-01-02 06:03:32.210049+00	132725445845057536	\N	user_registered	132725445845057536		\N	\N	\N	{}	\N	0	\N
2	2027-01-02 06:03:32.256336+00	\N	kodama	signed_in	132725445845057536		\N	\N	\N	{}	\N	0	\N
3	2027-01-02 06:03:32.272632+00	\N	kodama	signed_out	132725445845057536		\N	\N	\N	{}	\N	0	\N
4	2027-01-02 06:03:32.489022+00	132725447019462656	\N	user_registered	132725447019462656		\N	\N	\N	{}	\N	0	\N
5	2027-01-02 06:03:32.499102+00	\N	kodama	signed_in	132725447019462656		\N	\N	\N	{}	\N	0	\N
6	2027-01-02 06:03:32.504348+00	\N	kodama	signed_out	132725447019462656		\N	\N	\N	{}	\N	0	\N
7	2027-01-02 06:03:32.740896+00	132725448072232960	\N	user_registered	132725448072232960		\N	\N	\N	{}	\N	0	\N
8	2027-01-02 06:03:32.765985+00	\N	kodama	signed_in	132725448072232960		\N	\N	\N	{}	\N	0	\N
9	2027-01-02 06:03:32.771286+00	\N	kodama	signed_out	132725448072232960		\N	\N	\N	{}	\N	0	\N
10	2027-01-02 06:03:32.983677+00	132725449091448832	\N	user_registered	132725449091448832		\N	\N	\N	{}	\N	0	\N
11	2027-01-02 06:03:32.994641+00	\N	kodama	signed_in	132725449091448832		\N	\N	\N	{}	\N	0	\N
12	2027-01-02 06:03:32.997567+00	\N	kodama	signed_out	132725449091448832		\N	\N	\N	{}	\N	0	\N
13	2027-01-02 06:03:33.023313+00	\N	kodama	room_created	132725449259220992		\N	\N	\N	{132725449259220992}	[{"after": "general", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725445845057536", "field": "owner_id"}, {"after": "132725445845057536, 132725447019462656, 132725448072232960, 132725449091448832", "field": "member_ids"}]	0	\N
14	2027-01-02 06:03:33.109922+00	\N	kodama	room_changed	132725449259220992		\N	\N	\N	{132725449259220992}	[{"field": "topic"}]	0	\N
15	2027-01-02 06:03:33.023313+00	\N	kodama	settings_changed			\N	\N	\N	{}	[{"after": "132725449259220992", "field": "default_channels"}]	0	\N
16	2027-01-02 06:03:34.54485+00	\N	kodama	room_created	132725455638757376		\N	\N	\N	{132725455638757376}	[{"after": "屋久島 Yakushima trip", "field": "name"}, {"after": "group", "field": "room_type"}, {"after": "132725448072232960", "field": "owner_id"}, {"after": "132725445845057536, 132725448072232960, 132725449091448832", "field": "member_ids"}]	0	\N
17	2027-01-02 06:03:34.61604+00	\N	kodama	room_created	132725455940747264		\N	\N	\N	{132725455940747264}	[{"after": "engineering", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725445845057536", "field": "owner_id"}, {"after": "132725445845057536, 132725447019462656, 132725448072232960, 132725449091448832", "field": "member_ids"}]	0	\N
18	2027-01-02 06:03:34.495+00	\N	kodama	api_key_made	backend		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
19	2027-01-02 06:03:34.948135+00	\N	kodama	bot_added	132725457333256192		demo-builds	\N	\N	{}	[{"after": "read, write", "field": "rights"}]	0	\N
20	2027-01-02 06:03:35.026622+00	\N	kodama	room_created	132725457660411904		\N	\N	\N	{132725457660411904}	[{"after": "builds", "field": "name"}, {"after": "channel", "field": "room_type"}, {"after": "132725445845057536", "field": "owner_id"}, {"after": "132725445845057536, 132725447019462656, 132725448072232960, 132725449091448832, 132725457333256192", "field": "member_ids"}]	0	\N
21	2027-01-02 06:03:36.694+00	\N	kodama	api_key_made	former		\N	kodama apikey create	\N	{}	[{"after": "manage, read, write", "field": "rights"}]	0	\N
22	2027-01-02 06:03:37.190494+00	132725466736885760	\N	member_added	132725466736885760	127.0.0.1	\N	POST /auth/register	\N	{132725449259220992}	[{"after": "member", "field": "role"}]	0	\N
23	2027-01-02 06:03:37.190494+00	132725466736885760	\N	user_registered	132725466736885760	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
24	2027-01-02 06:03:37.210108+00	132725466736885760	\N	signed_in	132725466736885760	127.0.0.1	\N	POST /auth/register	\N	{}	\N	0	\N
25	2027-01-02 06:03:37.264424+00	132725466736885760	\N	member_added	132725466736885760	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725457660411904}	[{"after": "member", "field": "role"}]	0	\N
26	2027-01-02 06:03:37.328274+00	132725466736885760	\N	member_added	132725466736885760	127.0.0.1	\N	POST /rooms/:room_id/join	\N	{132725455940747264}	[{"after": "member", "field": "role"}]	0	\N
27	2027-01-02 06:03:38.720174+00	\N	kodama	api_key_revoked	former		\N	kodama apikey revoke	\N	{}	\N	0	\N
\.

COPY audit_log_queue (id, number, queued_at) FROM STDIN;
1	1	2027-01-02 06:03:32.211432+00
2	2	2027-01-02 06:03:32.258485+00
3	3	2027-01-02 06:03:32.273283+00
4	4	2027-01-02 06:03:32.48925+00
5	5	2027-01-02 06:03:32.49961+00
6	6	2027-01-02 06:03:32.504549+00
7	7	2027-01-02 06:03:32.741145+00
8	8	2027-01-02 06:03:32.766327+00
9	9	2027-01-02 06:03:32.771566+00
10	10	2027-01-02 06:03:32.983851+00
11	11	2027-01-02 06:03:32.994925+00
12	12	2027-01-02 06:03:32.997701+00
13	13	2027-01-02 06:03:33.026646+00
14	14	2027-01-02 06:03:33.109922+00
15	15	2027-01-02 06:03:33.119443+00
16	16	2027-01-02 06:03:34.54515+00
17	17	2027-01-02 06:03:34.617409+00
18	18	2027-01-02 06:03:34.519652+00
19	19	2027-01-02 06:03:34.950535+00
20	20	2027-01-02 06:03:35.026911+00
21	21	2027-01-02 06:03:36.710453+00
22	22	2027-01-02 06:03:37.190864+00
23	23	2027-01-02 06:03:37.190864+00
24	24	2027-01-02 06:03:37.21041+00
25	25	2027-01-02 06:03:37.26548+00
26	26	2027-01-02 06:03:37.328359+00
27	27	2027-01-02 06:03:38.72295+00
\.

COPY bot_tokens (token_id, hash, user_id, ended_at) FROM STDIN;
132725457333256193	7MHZdHYmQxTh7c8gjfPIzvqeSL5_526tEh_pf69gHwg	132725457333256192	\N
\.

COPY bots (user_id, url, secret, rights, commands, created_at, used_at, protocol, grants, features) FROM STDIN;
132725457333256192	\N	\N	{read,write}	[]	2027-01-02 06:03:34.948135+00	\N	kodama	{}	{"home_tab": false, "shortcuts": [], "request_urls": [], "global_commands": false, "escaped_commands": [], "messages_tab_hidden": false, "messages_tab_read_only": false}
\.

COPY change_log (xid, topic, ids) FROM STDIN;
860	audit	\N
860	permission_holders	\N
861	audit	\N
862	audit	\N
862	credentials	\N
863	audit	\N
864	audit	\N
865	audit	\N
865	credentials	\N
866	audit	\N
867	audit	\N
868	audit	\N
868	credentials	\N
869	audit	\N
870	audit	\N
871	audit	\N
871	credentials	\N
872	audit	\N
872	rooms	{132725449259220992}
873	audit	\N
873	rooms	{132725449259220992}
874	audit	\N
876	storage_usage	\N
878	storage_usage	\N
879	rooms	{132725449259220992}
879	rooms	{132725449259220992}
880	rooms	{132725449259220992}
880	rooms	{132725449259220992}
881	rooms	{132725449259220992}
883	audit	\N
883	credentials	\N
884	audit	\N
884	rooms	{132725455638757376}
886	rooms	{132725455638757376}
887	rooms	{132725455638757376}
889	rooms	{132725455760392192}
890	rooms	{132725455760392192}
891	rooms	{132725455760392192}
893	audit	\N
893	rooms	{132725455940747264}
895	rooms	{132725455940747264}
896	rooms	{132725455940747264}
896	rooms	{132725455940747264}
897	rooms	{132725455940747264}
897	rooms	{132725455940747264}
898	rooms	{132725455940747264}
898	rooms	{132725455940747264}
899	rooms	{132725455940747264}
899	rooms	{132725455940747264}
900	rooms	{132725455940747264}
900	rooms	{132725455940747264}
901	rooms	{132725455940747264}
901	rooms	{132725455940747264}
903	rooms	{132725455940747264}
903	rooms	{132725455940747264}
904	rooms	{132725455940747264}
906	audit	\N
906	credentials	\N
907	audit	\N
907	rooms	{132725457660411904}
909	rooms	{132725457660411904}
910	rooms	{132725457660411904}
911	rooms	{132725457660411904}
915	audit	\N
915	credentials	\N
916	audit	\N
916	rooms	{132725449259220992}
916	rooms	{132725449259220992}
917	audit	\N
918	audit	\N
918	rooms	{132725457660411904}
918	rooms	{132725457660411904}
919	rooms	{132725457660411904}
920	audit	\N
920	rooms	{132725455940747264}
920	rooms	{132725455940747264}
921	rooms	{132725455940747264}
923	rooms	{132725449259220992}
925	audit	\N
925	credentials	\N
\.

COPY default_channels (room_id) FROM STDIN;
132725449259220992
\.

COPY file_figures (kind, id, files, bytes) FROM STDIN;
all	0	2	62719
person	132725448072232960	1	62524
person	132725449091448832	1	195
room	132725449259220992	2	62719
\.

COPY files (file_id, room_id, user_id, seq, name, content_type, size, sha256, width, height, duration_ms, previews, created_at, title, is_clean, embedded_at) FROM STDIN;
132725449775120384	132725449259220992	132725449091448832	15	launch-checklist.csv	text/csv	195	\\x2846877e03682bc6cfbae91223892272bdbd73035c463d77f8455226c99a24f6	\N	\N	\N	{}	2027-01-02 06:03:33.376+00	\N	\N	\N
132725451599642624	132725449259220992	132725448072232960	16	misty-ridges.png	image/png	62524	\\xbe4cc88b0a7e44ffbbc253d93496d4243153bd17fc85d4aed28eb79a049f4f75	960	400	\N	{360}	2027-01-02 06:03:34.346+00	\N	\N	\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2027-01-02 06:03:29.092628	33	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2027-01-02 06:03:29.092628	2	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2027-01-02 06:03:29.092628	16	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2027-01-02 06:03:29.092628	3	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2027-01-02 06:03:29.092628	2	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2027-01-02 06:03:29.092628	4	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2027-01-02 06:03:29.092628	19	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2027-01-02 06:03:29.092628	4	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2027-01-02 06:03:29.092628	13	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2027-01-02 06:03:29.092628	4	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2027-01-02 06:03:29.092628	1	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2027-01-02 06:03:29.092628	14	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2027-01-02 06:03:29.092628	15	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2027-01-02 06:03:29.092628	7	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2027-01-02 06:03:29.092628	8	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2027-01-02 06:03:29.092628	7	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2027-01-02 06:03:29.092628	2	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2027-01-02 06:03:29.092628	9	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2027-01-02 06:03:29.092628	8	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2027-01-02 06:03:29.092628	4	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2027-01-02 06:03:29.092628	8	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2027-01-02 06:03:29.092628	2	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2027-01-02 06:03:29.092628	5	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2027-01-02 06:03:29.092628	17	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2027-01-02 06:03:29.092628	1	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2027-01-02 06:03:29.092628	16	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2027-01-02 06:03:29.092628	7	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2027-01-02 06:03:29.092628	11	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2027-01-02 06:03:29.092628	5	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2027-01-02 06:03:29.092628	7	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2027-01-02 06:03:29.092628	7	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2027-01-02 06:03:29.092628	6	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2027-01-02 06:03:29.092628	4	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2027-01-02 06:03:29.092628	7	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2027-01-02 06:03:29.092628	4	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2027-01-02 06:03:29.092628	9	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2027-01-02 06:03:29.092628	5	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2027-01-02 06:03:29.092628	1	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2027-01-02 06:03:29.092628	6	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2027-01-02 06:03:29.092628	3	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2027-01-02 06:03:29.092628	8	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2027-01-02 06:03:29.092628	2	t
43	42	credentials	SQL	V42__credentials.sql	734357925	kodama	2027-01-02 06:03:29.092628	11	t
44	45	paused listeners	SQL	V45__paused_listeners.sql	-1687052117	kodama	2027-01-02 06:03:29.092628	10	t
45	46	bot accounts	SQL	V46__bot_accounts.sql	616241327	kodama	2027-01-02 06:03:29.092628	8	t
46	47	change times	SQL	V47__change_times.sql	-116594928	kodama	2027-01-02 06:03:29.092628	2	t
47	50	email limits	SQL	V50__email_limits.sql	-1939113132	kodama	2027-01-02 06:03:29.092628	3	t
48	52	export runs	SQL	V52__export_runs.sql	1640739403	kodama	2027-01-02 06:03:29.092628	3	t
49	53	former room names	SQL	V53__former_room_names.sql	-1305615987	kodama	2027-01-02 06:03:29.092628	4	t
50	54	unread mentions	SQL	V54__unread_mentions.sql	-230083102	kodama	2027-01-02 06:03:29.092628	3	t
51	55	guests	SQL	V55__guests.sql	1880275612	kodama	2027-01-02 06:03:29.092628	8	t
52	56	groups	SQL	V56__groups.sql	1031141263	kodama	2027-01-02 06:03:29.092628	14	t
53	57	moderation	SQL	V57__moderation.sql	-149645175	kodama	2027-01-02 06:03:29.092628	25	t
54	58	ldap	SQL	V58__ldap.sql	-1287443421	kodama	2027-01-02 06:03:29.092628	5	t
55	59	scim	SQL	V59__scim.sql	268545788	kodama	2027-01-02 06:03:29.092628	4	t
56	60	group mentions	SQL	V60__group_mentions.sql	927098236	kodama	2027-01-02 06:03:29.092628	5	t
57	61	polls and forwards	SQL	V61__polls_and_forwards.sql	-57864490	kodama	2027-01-02 06:03:29.092628	10	t
58	62	topics and sidebars	SQL	V62__topics_and_sidebars.sql	2007481422	kodama	2027-01-02 06:03:29.092628	7	t
59	63	scheduled messages	SQL	V63__scheduled_messages.sql	-1123244908	kodama	2027-01-02 06:03:29.092628	11	t
60	64	notifications	SQL	V64__notifications.sql	765074557	kodama	2027-01-02 06:03:29.092628	22	t
61	65	sign in codes	SQL	V65__sign_in_codes.sql	-12016650	kodama	2027-01-02 06:03:29.092628	4	t
62	66	link previews	SQL	V66__link_previews.sql	1853408073	kodama	2027-01-02 06:03:29.092628	9	t
63	67	calls	SQL	V67__calls.sql	-1629126733	kodama	2027-01-02 06:03:29.092628	10	t
64	68	call notifications	SQL	V68__call_notifications.sql	1304112115	kodama	2027-01-02 06:03:29.092628	4	t
65	69	slack api	SQL	V69__slack_api.sql	-44380645	kodama	2027-01-02 06:03:29.092628	6	t
66	70	file titles	SQL	V70__file_titles.sql	672930454	kodama	2027-01-02 06:03:29.092628	1	t
67	71	bot events	SQL	V71__bot_events.sql	1167123911	kodama	2027-01-02 06:03:29.092628	25	t
68	72	bot protocol and grants	SQL	V72__bot_protocol_and_grants.sql	-1014191667	kodama	2027-01-02 06:03:29.092628	1	t
69	73	streams	SQL	V73__streams.sql	1298097748	kodama	2027-01-02 06:03:29.092628	3	t
70	74	oauth	SQL	V74__oauth.sql	1054409460	kodama	2027-01-02 06:03:29.092628	10	t
71	75	job attempts	SQL	V75__job_attempts.sql	1076684342	kodama	2027-01-02 06:03:29.092628	3	t
72	76	full backup archives	SQL	V76__full_backup_archives.sql	612113740	kodama	2027-01-02 06:03:29.092628	1	t
73	77	health	SQL	V77__health.sql	-2114997139	kodama	2027-01-02 06:03:29.092628	7	t
74	78	thumbnail jobs	SQL	V78__thumbnail_jobs.sql	-162194255	kodama	2027-01-02 06:03:29.092628	2	t
75	79	comments	SQL	V79__comments.sql	-749111893	kodama	2027-01-02 06:03:29.092628	28	t
76	80	erasure and expiry	SQL	V80__erasure_and_expiry.sql	-718895954	kodama	2027-01-02 06:03:29.092628	5	t
77	81	membership sources	SQL	V81__membership_sources.sql	450118647	kodama	2027-01-02 06:03:29.092628	3	t
78	82	anonymous vote origin	SQL	V82__anonymous_vote_origin.sql	-514297681	kodama	2027-01-02 06:03:29.092628	2	t
79	83	message records	SQL	V83__message_records.sql	-914752536	kodama	2027-01-02 06:03:29.092628	17	t
80	84	audit changes	SQL	V84__audit_changes.sql	-891738240	kodama	2027-01-02 06:03:29.092628	2	t
81	85	room state rev	SQL	V85__room_state_rev.sql	1932857378	kodama	2027-01-02 06:03:29.092628	6	t
82	89	followed thread state	SQL	V89__followed_thread_state.sql	-1373180736	kodama	2027-01-02 06:03:29.092628	4	t
83	90	mention lists	SQL	V90__mention_lists.sql	-285079020	kodama	2027-01-02 06:03:29.092628	2	t
84	91	profile changes	SQL	V91__profile_changes.sql	2051733653	kodama	2027-01-02 06:03:29.092628	2	t
85	92	offline storage	SQL	V92__offline_storage.sql	-1468700066	kodama	2027-01-02 06:03:29.092628	1	t
86	92.1	backfill procedure	SQL	V92_1__backfill_procedure.sql	1654976970	kodama	2027-01-02 06:03:29.092628	1	t
87	92.2	backfills and indexes	SQL	V92_2__backfills_and_indexes.sql	1606558948	kodama	2027-01-02 06:03:30.093291	44	t
88	94	change log	SQL	V94__change_log.sql	796736969	kodama	2027-01-02 06:03:30.103292	26	t
89	95	job leases	SQL	V95__job_leases.sql	486270933	kodama	2027-01-02 06:03:30.134992	5	t
90	96	search replicas	SQL	V96__search_replicas.sql	324940555	kodama	2027-01-02 06:03:30.146418	5	t
91	97	own messages	SQL	V97__own_messages.sql	-560376629	kodama	2027-01-02 06:03:30.158481	12	t
92	103	open channels	SQL	V103__open_channels.sql	-798265076	kodama	2027-01-02 06:03:30.176251	7	t
93	104	validate room pairs	SQL	V104__validate_room_pairs.sql	98425788	kodama	2027-01-02 06:03:30.191777	3	t
94	107	drafts	SQL	V107__drafts.sql	412478013	kodama	2027-01-02 06:03:30.196071	9	t
95	109	notification options	SQL	V109__notification_options.sql	-1938241008	kodama	2027-01-02 06:03:30.212423	13	t
96	110	keyword mentions	SQL	V110__keyword_mentions.sql	1552975060	kodama	2027-01-02 06:03:30.233015	8	t
97	111	declined calls	SQL	V111__declined_calls.sql	-1992749013	kodama	2027-01-02 06:03:30.247135	3	t
98	113	mention times	SQL	V113__mention_times.sql	-26676692	kodama	2027-01-02 06:03:30.255747	3	t
99	114	mention time indexes	SQL	V114__mention_time_indexes.sql	486349744	kodama	2027-01-02 06:03:30.276241	11	t
100	115	runtime settings	SQL	V115__runtime_settings.sql	-1680345558	kodama	2027-01-02 06:03:30.279666	5	t
101	116	sign in policy	SQL	V116__sign_in_policy.sql	1413444715	kodama	2027-01-02 06:03:30.291728	11	t
102	117	api key expiry	SQL	V117__api_key_expiry.sql	1182610874	kodama	2027-01-02 06:03:30.307613	4	t
103	118	audit log queue	SQL	V118__audit_log_queue.sql	1368315758	kodama	2027-01-02 06:03:30.317362	6	t
104	119	provider session index	SQL	V119__provider_session_index.sql	-560861295	kodama	2027-01-02 06:03:30.333521	4	t
105	120	user managers	SQL	V120__user_managers.sql	-370214497	kodama	2027-01-02 06:03:30.337433	5	t
106	121	permission holders	SQL	V121__permission_holders.sql	1027760204	kodama	2027-01-02 06:03:30.349725	4	t
107	122	file scans	SQL	V122__file_scans.sql	619663491	kodama	2027-01-02 06:03:30.358938	3	t
108	123	account changes	SQL	V123__account_changes.sql	-1646587127	kodama	2027-01-02 06:03:30.368395	16	t
109	124	usage statistics	SQL	V124__usage_statistics.sql	1697595813	kodama	2027-01-02 06:03:30.390496	12	t
110	125	refresh token use index	SQL	V125__refresh_token_use_index.sql	572581095	kodama	2027-01-02 06:03:30.415514	7	t
111	128	bot views	SQL	V128__bot_views.sql	-2077375584	kodama	2027-01-02 06:03:30.419693	11	t
112	129	bot features	SQL	V129__bot_features.sql	-769760381	kodama	2027-01-02 06:03:30.436746	6	t
113	130	bot subscriptions	SQL	V130__bot_subscriptions.sql	1917874548	kodama	2027-01-02 06:03:30.452313	3	t
114	131	slack directory	SQL	V131__slack_directory.sql	1866102435	kodama	2027-01-02 06:03:30.456741	6	t
115	134	block images	SQL	V134__block_images.sql	2012111107	kodama	2027-01-02 06:03:30.467921	5	t
116	135	agent threads	SQL	V135__agent_threads.sql	1511114078	kodama	2027-01-02 06:03:30.480591	10	t
117	137	group search keys	SQL	V137__group_search_keys.sql	1055847790	kodama	2027-01-02 06:03:30.499874	4	t
118	138	state rev once	SQL	V138__state_rev_once.sql	658632474	kodama	2027-01-02 06:03:30.503308	3	t
119	139	append cost	SQL	V139__append_cost.sql	-1179846755	kodama	2027-01-02 06:03:30.511934	8	t
120	140	batch triggers	SQL	V140__batch_triggers.sql	-943907493	kodama	2027-01-02 06:03:30.527116	5	t
\.

COPY installation (key, value) FROM STDIN;
files.link-key	ejPAwqNmkZ+O+nHgzZT5Jry1y/Wguixo9AK9xOcogKQ=
ingest.partitions	8
mail.missed-since	2027-01-02T06:03:30.796940278Z
push.reports-since	2027-01-02T06:03:31.553695947Z
push.vapid-key	ZIKNtewXcdIFI_3d1RQD9el5_2cH2OUXV_DAU7L-qIo.BMdKop310AhE5XkG478AOX17BHHMPIpDGEKipw4UlR5esob5GPmiLBFEVobpSYle_ZdXxRrySW4rzfJZWaVnpR8
slack.ts-cutover	1970-01-01T00:00:00Z
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on, position, author_id, via_groups, sent_at, via_keyword) FROM STDIN;
132725449259220992	13	132725445845057536	132725454892171276	\N	t	\N	132725448072232960	\N	2027-01-02 04:59:33.144+00	f
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at, changed_at, extras) FROM STDIN;
132725449259220992	9	3	\N	\N	f	[["🎉", 2, 132725449091448832, 132725447019462656]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.511056+00	\N
132725449259220992	13	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,132725445845057536}	\N	\N	\N	\N	\N	\N	\N	\N	\N
132725449259220992	14	4	\N	\N	f	[["🙏", 1, 132725448072232960]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.511122+00	\N
132725449259220992	15	8	\N	2027-01-02 06:03:33.144+00	f	[["🚀", 3, 132725448072232960, 132725447019462656, 132725445845057536]]	\N	\N	f	f	\N	\N	\N	\N	[[132725449775120384, "launch-checklist.csv", "text/csv", 195, 0, 0, 0]]	\N	\N	\N	2027-01-02 06:03:33.144+00	\N
132725449259220992	16	13	\N	\N	f	[["😍", 3, 132725449091448832, 132725447019462656, 132725445845057536], ["🌲", 2, 132725449091448832, 132725447019462656]]	\N	\N	f	f	\N	{5,21,1798868613144,132725448072232960,132725447019462656,132725445845057536}	\N	\N	[[132725451599642624, "misty-ridges.png", "image/png", 62524, 960, 400, 0, 360]]	\N	\N	\N	2027-01-02 06:03:34.512128+00	\N
132725449259220992	17	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	1	16	\N	\N	\N	\N	\N	\N
132725449259220992	18	14	\N	\N	f	[["👍", 1, 132725449091448832]]	\N	16	f	f	\N	\N	2	16	\N	\N	\N	\N	2027-01-02 06:03:34.512184+00	\N
132725449259220992	19	16	\N	\N	f	[["🙌", 2, 132725447019462656, 132725448072232960]]	\N	16	f	f	\N	\N	3	16	\N	\N	\N	\N	2027-01-02 06:03:34.512226+00	\N
132725449259220992	20	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	4	16	\N	\N	\N	\N	\N	\N
132725449259220992	21	\N	\N	\N	f	\N	\N	16	f	f	\N	\N	5	16	\N	\N	\N	\N	\N	\N
132725449259220992	22	19	\N	\N	f	[["🙋", 3, 132725449091448832, 132725448072232960, 132725445845057536]]	\N	\N	f	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.512275+00	{"poll": {"closed": false, "options": [["Lunch", 0, []], ["Dinner", 0, []]], "multiple": false, "anonymous": false}}
132725455940747264	1	1	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,5,1795847134659,132725447019462656,132725445845057536,132725449091448832}	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.678539+00	\N
132725455940747264	2	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	1	1	\N	\N	\N	\N	\N	\N
132725455940747264	3	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	2	1	\N	\N	\N	\N	\N	\N
132725455940747264	4	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	3	1	\N	\N	\N	\N	\N	\N
132725455940747264	5	\N	\N	\N	f	\N	\N	1	f	f	\N	\N	4	1	\N	\N	\N	\N	\N	\N
132725455940747264	11	10	\N	2027-01-02 06:03:34.659+00	f	[["👍", 2, 132725448072232960, 132725447019462656]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.659+00	\N
132725455940747264	14	2	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,18,1796366074659,132725449091448832,132725447019462656}	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.6967+00	\N
132725455940747264	15	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	5	14	\N	\N	\N	\N	\N	\N
132725455940747264	16	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	6	14	\N	\N	\N	\N	\N	\N
132725455940747264	17	\N	\N	\N	f	\N	\N	14	f	f	\N	\N	7	14	\N	\N	\N	\N	\N	\N
132725455940747264	18	13	\N	\N	f	[["🎉", 3, 132725448072232960, 132725447019462656, 132725445845057536]]	\N	14	f	f	\N	\N	8	14	\N	\N	\N	\N	2027-01-02 06:03:34.912121+00	\N
132725455940747264	28	4	\N	\N	f	\N	\N	\N	\N	\N	\N	{4,32,1796884474659,132725448072232960,132725445845057536,132725447019462656}	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.728338+00	\N
132725455940747264	29	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	9	28	\N	\N	\N	\N	\N	\N
132725455940747264	30	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	10	28	\N	\N	\N	\N	\N	\N
132725455940747264	31	\N	\N	\N	f	\N	\N	28	f	f	\N	\N	11	28	\N	\N	\N	\N	\N	\N
132725455940747264	32	16	\N	\N	f	[["🙌", 3, 132725449091448832, 132725447019462656, 132725445845057536]]	\N	28	f	f	\N	\N	12	28	\N	\N	\N	\N	2027-01-02 06:03:34.912977+00	\N
132725455940747264	40	5	\N	\N	f	\N	\N	\N	\N	\N	\N	{3,43,1797402274659,132725449091448832,132725447019462656}	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.741098+00	\N
132725455940747264	41	\N	\N	\N	f	\N	\N	40	f	f	\N	\N	13	40	\N	\N	\N	\N	\N	\N
132725455940747264	42	\N	\N	\N	f	\N	\N	40	f	f	\N	\N	14	40	\N	\N	\N	\N	\N	\N
132725455940747264	43	18	\N	\N	f	[["🎉", 2, 132725447019462656, 132725445845057536]]	\N	40	f	f	\N	\N	15	40	\N	\N	\N	\N	2027-01-02 06:03:34.913028+00	\N
132725455940747264	52	21	\N	\N	f	[["🔋", 3, 132725448072232960, 132725447019462656, 132725445845057536]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.913057+00	\N
132725455940747264	56	7	\N	\N	f	\N	\N	\N	\N	\N	\N	{3,59,1798094614659,132725447019462656,132725448072232960}	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.89198+00	\N
132725455940747264	57	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	16	56	\N	\N	\N	\N	\N	\N
132725455940747264	58	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	17	56	\N	\N	\N	\N	\N	\N
132725455940747264	59	\N	\N	\N	f	\N	\N	56	f	f	\N	\N	18	56	\N	\N	\N	\N	\N	\N
132725455940747264	72	24	\N	\N	f	[["👍", 3, 132725449091448832, 132725448072232960, 132725447019462656]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:34.913373+00	\N
132725457660411904	14	1	\N	\N	f	[["👀", 1, 132725447019462656]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082653+00	\N
132725457660411904	42	2	\N	\N	f	[["👀", 1, 132725448072232960]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082741+00	\N
132725457660411904	71	3	\N	\N	f	[["👀", 1, 132725449091448832]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082758+00	\N
132725457660411904	100	4	\N	\N	f	[["👀", 1, 132725445845057536]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082771+00	\N
132725457660411904	128	5	\N	\N	f	[["👀", 1, 132725447019462656]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082783+00	\N
132725457660411904	157	6	\N	\N	f	[["👀", 1, 132725448072232960]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082795+00	\N
132725457660411904	185	7	\N	\N	f	[["👀", 1, 132725449091448832]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082818+00	\N
132725457660411904	214	8	\N	\N	f	[["👀", 1, 132725445845057536]]	\N	\N	\N	f	\N	\N	\N	\N	\N	\N	\N	\N	2027-01-02 06:03:35.082829+00	\N
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
132725449259220992	1	132725454892171264	132725445845057536	f82a05b5-bb46-326f-85d6-61d919481735	text	Welcome, everyone! みなさん、ようこそ 🌿	2027-01-01 04:33:33.144+00
132725449259220992	2	132725454892171265	132725445845057536	404fb789-8381-3fb4-9969-6ad620a4fee2	text	This channel is for team news. English and Japanese are both fine.	2027-01-01 04:34:33.144+00
132725449259220992	3	132725454892171266	132725448072232960	896dc8d1-e653-3392-bf7c-fe7cad7761f3	text	おはようございます！通知もちゃんと届いています。	2027-01-01 04:41:33.144+00
132725449259220992	4	132725454892171267	132725447019462656	5a74398f-722b-308e-9ba1-0d3e6a3922d0	text	Morning! Tip: search also covers #engineering and #builds.	2027-01-01 04:43:33.144+00
132725449259220992	5	132725454892171268	132725449091448832	493ca68b-7603-3348-9258-5bba96ce5610	text	Hello from the train 👋 I'll be in around ten.	2027-01-01 04:48:33.144+00
132725449259220992	6	132725454892171269	132725448072232960	a6e4544b-16b4-3471-97d7-6185ca26cdc7	text	新しいロゴの案を3つ、共有フォルダに置きました。感想をください。	2027-01-01 06:03:33.144+00
132725449259220992	7	132725454892171270	132725449091448832	4139575c-3ffe-3f67-98d4-227f528b6b5a	text	The second one. I love the little tree spirit.	2027-01-01 06:12:33.144+00
132725449259220992	8	132725454892171271	132725447019462656	7edd166d-9236-3ced-a937-3a91ed8f49b1	text	Second one for me too.	2027-01-01 06:15:33.144+00
132725449259220992	9	132725454892171272	132725445845057536	c4a7af58-ce37-324f-9810-0ff7af4e4c7f	text	じゃあ2番に決定！陽さん、ありがとう ✨	2027-01-01 06:23:33.144+00
132725449259220992	10	132725454892171273	132725447019462656	cf7ed1e3-9fdc-38f2-ac9d-975d3deef659	text	The 2.0 beta is out. Twelve minutes from merge to release, a new record.	2027-01-02 02:53:33.144+00
132725449259220992	11	132725454892171274	132725445845057536	837ecac7-9010-37cc-a956-bc69cbc1cc24	text	お疲れさまでした！Cake is in the kitchen 🍰	2027-01-02 02:57:33.144+00
132725449259220992	12	132725454892171275	132725449091448832	1e1c54a8-902b-3dfb-a64c-9c85d8214bac	text	On my way.	2027-01-02 03:01:33.144+00
132725449259220992	13	132725454892171276	132725448072232960	4b1923e2-ec1d-391d-b0f4-35a9c41f669f	text	@aiko リリースノートの日本語を、夕方までに見てもらえますか？	2027-01-02 04:59:33.144+00
132725449259220992	14	132725454892171277	132725445845057536	2b51c2b6-10e0-3f6a-98e2-858ff85275a6	text	確認しました。このままで大丈夫です！	2027-01-02 05:05:33.144+00
132725449259220992	15	132725454892171278	132725449091448832	9539ad42-f5c2-33a2-b35e-59a25c48fa9b	text	We launch 2.0 on Thursday at 10:00. Here's the checklist.	2027-01-02 05:16:33.144+00
132725449259220992	16	132725454892171279	132725448072232960	d2b18cbe-db50-3c36-a979-9ee21dc1a0d7	text	New artwork for the welcome screen. What do you think?	2027-01-02 05:28:33.144+00
132725449259220992	17	132725455152218112	132725449091448832	eeb23310-e487-39fd-a8fb-2f057c7af647	text	Love the mist! Is there room for the logo?	2027-01-02 05:31:33.144+00
132725449259220992	18	132725455152218113	132725448072232960	501a0826-5bb3-3c35-b4dc-dd0934f2b697	text	Yes, top left. I kept the sky clear for it.	2027-01-02 05:34:33.144+00
132725449259220992	19	132725455152218114	132725445845057536	55170b92-5c1b-3bee-ac3c-3410e6ce3815	text	屋久島の朝みたいで素敵ですね。これでいきましょう！	2027-01-02 05:37:33.144+00
132725449259220992	20	132725455152218115	132725447019462656	e41f2190-7942-30b2-a24e-3b3ba95d8912	text	I'll add it to today's build. Can you export a dark version too?	2027-01-02 05:41:33.144+00
132725449259220992	21	132725455152218116	132725448072232960	24c4baa8-76b5-3eba-b5a7-fcf5fff0a723	text	Sure, give me an hour 🌙	2027-01-02 05:43:33.144+00
132725449259220992	22	132725455152218117	132725447019462656	62c77dbd-778a-35d4-b560-162e8ef9f875	text	Ramen after the launch? I'll book a table 🍜	2027-01-02 05:55:33.144+00
132725449259220992	23	132725467437334528	132725466736885760	5e5dae96-50d8-3715-ac4c-9e0759f806f8	text	Hello, I am new here. はじめまして	2027-01-02 06:03:37.357+00
132725455638757376	1	132725455697477632	132725448072232960	394ec064-4655-3557-b08c-296126c7e3d2	text	来月の連休、屋久島に行きませんか？木霊に会えるかもしれません。	2027-01-02 00:43:34.557+00
132725455638757376	2	132725455697477633	132725449091448832	38262908-c9f6-3211-9883-3f5f7f8f0a50	text	Yes!! I have wanted to see the moss forest for years.	2027-01-02 00:51:34.557+00
132725455638757376	3	132725455697477634	132725445845057536	ad47dcfb-140e-3588-9079-ce7f211d027e	text	行きたい！白谷雲水峡なら、初めてでも歩けますよね。	2027-01-02 00:58:34.557+00
132725455638757376	4	132725455714254848	132725448072232960	c41d2303-8070-3e6a-80c6-663d2b2f8fad	text	はい、往復で4時間くらいです。雨具は忘れずに ☔	2027-01-02 01:05:34.557+00
132725455638757376	5	132725455714254849	132725449091448832	784d6049-ba0b-38f2-b1de-f439e1a9acf4	text	They say it rains 35 days a month there 😄	2027-01-02 01:13:34.557+00
132725455638757376	6	132725455714254850	132725445845057536	ed5fecac-24ef-360a-9561-f0175612a3e3	text	宿は私が予約します。3人で2泊、金曜の朝出発でいい？	2027-01-02 01:19:34.557+00
132725455638757376	7	132725455714254851	132725448072232960	0dbec36d-7720-396b-af3d-fe75f0ea0375	text	お願いします！	2027-01-02 01:23:34.557+00
132725455638757376	8	132725455714254852	132725449091448832	94436b61-d622-33c0-9029-033efb43075a	text	Perfect. I will bring the good thermos and far too many snacks.	2027-01-02 01:28:34.557+00
132725455760392192	1	132725455802335232	132725447019462656	e20199ec-fbd4-3275-a584-6b6751909740	text	Do you have ten minutes this afternoon to look at my slides?	2027-01-02 04:28:34.583+00
132725455760392192	2	132725455802335233	132725445845057536	bdebef2e-298e-3331-a258-50abee3379ac	text	Sure, 15:30 works for me.	2027-01-02 04:32:34.583+00
132725455760392192	3	132725455802335234	132725447019462656	a54799a5-3e70-3ed3-89b6-2951919c6464	text	Great. One question first: is「お世話になっております」right to open with?	2027-01-02 04:33:34.583+00
132725455760392192	4	132725455819112448	132725445845057536	424e2650-1a3d-3b76-9f63-9a23c6ede026	text	For clients, yes. For us, just「おはよう」is fine 😊	2027-01-02 04:35:34.583+00
132725455760392192	5	132725455819112449	132725447019462656	fe3a0199-50ed-3afd-9d56-d94844ec72b9	text	ありがとう！See you at half past three.	2027-01-02 04:37:34.583+00
132725455940747264	1	132725456125296640	132725447019462656	616f9e89-8d68-3f11-8ff6-585e9a4cd3e5	text	The offline map download fails at about 80% on slow connections. Has anyone else seen it?	2026-11-28 06:03:34.659+00
132725455940747264	2	132725456158851072	132725449091448832	64ba1dbc-468f-3b5c-83c1-a328bd0b4869	text	Yes, on the train. It starts again from zero every time.	2026-11-28 06:10:34.659+00
132725455940747264	3	132725456158851073	132725447019462656	7b2c631f-df15-31f7-b996-bada6ac579f6	text	Found it. The timeout is 30 seconds for the whole file, not for each chunk.	2026-11-28 06:13:34.659+00
132725455940747264	4	132725456158851074	132725445845057536	de4ec04a-7b08-3dc0-9701-15d50321f49b	text	山では電波が弱いので、途中から再開できるようにしたいですね。	2026-11-28 06:21:34.659+00
132725455940747264	5	132725456158851075	132725447019462656	d3aefc86-5953-33cd-81bb-39745be75c7c	text	Agreed. I'll switch to range requests so that downloads can resume.	2026-11-28 06:25:34.659+00
132725455940747264	6	132725456158851076	132725448072232960	76fbeea5-8067-37df-85bd-cfe390ed4957	text	地図の等高線、ダークモードだとほとんど見えないです。色を調整してもいいですか？	2026-11-30 06:38:34.659+00
132725455940747264	7	132725456158851077	132725445845057536	136a458f-152b-361e-a47b-972a2a5c6832	text	お願いします。屋外でも読めるように、コントラストは高めで。	2026-11-30 06:43:34.659+00
132725455940747264	8	132725456158851078	132725448072232960	59ccd8e9-0510-3dcc-94a4-690cbd400639	text	了解です。明日、晴れたら屋上で確認してみます。	2026-11-30 06:53:34.659+00
132725455940747264	9	132725456158851079	132725449091448832	b6609059-15d0-31b6-85f6-022499f4f089	text	Please check the trail colors for color blindness too. Red and green are next to each other.	2026-11-30 06:59:34.659+00
132725455940747264	10	132725456158851080	132725448072232960	23a5f5e2-0688-38c5-8ca9-a61dd370ebba	text	Good point. I'll make the difficult trails dashed.	2026-11-30 07:01:34.659+00
132725455940747264	11	132725456158851081	132725445845057536	e94f7a52-4f8b-3b08-b086-2ac976640026	text	How we review code: keep pull requests small, get one approval, and merge only when the build is green.	2026-12-02 07:13:34.659+00
132725455940747264	12	132725456158851082	132725447019462656	b6e35dc4-3b00-3f42-a8e0-ac8862041211	text	Can we add "reply within one working day"?	2026-12-02 07:16:34.659+00
132725455940747264	13	132725456158851083	132725445845057536	6573fe07-d54d-3149-b4ce-73a5712f334d	text	Yes. If you can't, say so and pass it on.	2026-12-02 07:24:34.659+00
132725455940747264	14	132725456158851084	132725449091448832	e818f5a3-8276-3e35-b4f1-cc402b43b1b8	text	The trail search takes two seconds in staging. This is the slow query:\n```sql\nSELECT id, name FROM trails\nWHERE region_id = 46\nORDER BY rating DESC\nLIMIT 20;\n```	2026-12-04 06:04:34.659+00
132725455940747264	15	132725456238542848	132725447019462656	a8e5d38e-3d7e-39d1-9ede-083454708b9b	text	Is there an index on `region_id`?	2026-12-04 06:13:34.659+00
132725455940747264	16	132725456238542849	132725449091448832	76141b7c-a5a1-3ec2-b687-bd7a38ad873a	text	No, it's a sequential scan over 900,000 rows.	2026-12-04 06:18:34.659+00
132725455940747264	17	132725456238542850	132725447019462656	f0b55b1d-3297-34fe-a5ba-00eee7ba6024	text	Try this:\n```sql\nCREATE INDEX CONCURRENTLY trails_by_region\n  ON trails (region_id, rating DESC);\n```	2026-12-04 06:28:34.659+00
132725455940747264	18	132725456238542851	132725449091448832	01017344-39c3-34e1-86ad-b7c0de3d7344	text	Down to 4 ms. Thanks!	2026-12-04 06:34:34.659+00
132725455940747264	19	132725456238542852	132725445845057536	fa4ac873-0202-34a4-9461-19296c219bd1	text	来週の火曜日、データベースのメンテナンスをします。停止は10分ほどの予定です。	2026-12-06 06:39:34.659+00
132725455940747264	20	132725456238542853	132725447019462656	861467c8-d30d-3450-9d79-d5e0de2fb42c	text	In English: database maintenance next Tuesday, about ten minutes of downtime.	2026-12-06 06:46:34.659+00
132725455940747264	21	132725456238542854	132725448072232960	1b757474-aec4-35bc-9e1e-4c131b22b08a	text	アプリ内のお知らせは私が用意します。	2026-12-06 06:49:34.659+00
132725455940747264	22	132725456238542855	132725449091448832	fb68183d-0373-3253-9a3e-82041f3ecd27	text	I'll test restoring the backup the day before.	2026-12-06 06:57:34.659+00
132725455940747264	23	132725456238542856	132725449091448832	a001bfc9-4264-300a-bb9e-84b13e78e6b0	text	Battery report from my hike: six hours of GPS tracking used 58%. That's too much.	2026-12-08 07:07:34.659+00
132725455940747264	24	132725456238542857	132725447019462656	f0fdf5cc-99af-3fc6-bf94-c3199d9c92a0	text	How often do we read the location?	2026-12-08 07:16:34.659+00
132725455940747264	25	132725456238542858	132725449091448832	496a0fa9-4ac3-3371-8175-6dc448380422	text	Every second, even when you stop for lunch.	2026-12-08 07:21:34.659+00
132725455940747264	26	132725456238542859	132725445845057536	6c040e12-16df-34e8-83aa-184aade7da8c	text	止まっている間は30秒おきで十分だと思います。加速度センサーで判定できませんか？	2026-12-08 07:31:34.659+00
132725455940747264	27	132725456238542860	132725449091448832	406bc61e-5c10-3871-aa14-144d617210ab	text	I think so. I'll try it on a branch.	2026-12-08 07:37:34.659+00
132725455940747264	28	132725456238542861	132725448072232960	7d98f131-fb71-33f4-a62a-b2a2cda376cd	text	「やくしま」で検索しても「屋久島」が出てこない、という問い合わせが来ています。	2026-12-10 06:12:34.659+00
132725455940747264	29	132725456318234624	132725445845057536	ed9feaaa-cd0b-3191-929d-38a689070456	text	読みがなのデータはあるので、検索対象に追加すれば直るはずです。	2026-12-10 06:19:34.659+00
132725455940747264	30	132725456381149184	132725447019462656	30a502d3-0224-3898-b9bc-406f9a91ceaa	text	Should romaji work too? I always type "yakushima".	2026-12-10 06:22:34.659+00
132725455940747264	31	132725456381149185	132725445845057536	255708cf-5cb6-323b-99dc-7ea4cea1e14c	text	Yes, let's support kanji, kana and romaji.	2026-12-10 06:30:34.659+00
132725455940747264	32	132725456381149186	132725448072232960	49ee9d31-4fc7-3c50-951f-c33ccb802711	text	ステージングで確認しました。3通りともヒットします！	2026-12-10 06:34:34.659+00
132725455940747264	33	132725456381149187	132725447019462656	4142415f-7f0d-391b-ba70-efe917fbf478	text	Reminder: the TLS certificate for the tile server expires in two weeks.	2026-12-12 06:47:34.659+00
132725455940747264	34	132725456381149188	132725449091448832	10b29932-bdc0-35e9-be03-98e241626d3c	text	Isn't it renewed automatically?	2026-12-12 06:52:34.659+00
132725455940747264	35	132725456381149189	132725447019462656	d96df302-1248-38be-986f-6dd423d093f0	text	It was, until we closed port 80 in the firewall 😅	2026-12-12 07:02:34.659+00
132725455940747264	36	132725456381149190	132725449091448832	89df16e5-b9c2-301a-9ce7-fd18a805c233	text	I'll move it to the DNS challenge and add an alert.	2026-12-12 07:08:34.659+00
132725455940747264	37	132725456381149191	132725445845057536	2d4cbe61-2010-32ad-a9ad-1869dab323a7	text	Incident summary: photo uploads failed for 25 minutes because the disk was full. No data was lost.\n\n- **Cause:** temporary files were never deleted\n- **Fix:** an hourly cleanup job\n- **Next:** an alert at 80% disk usage	2026-12-14 07:15:34.659+00
132725455940747264	38	132725456381149192	132725448072232960	8a18b573-a02b-357f-9790-ae8f7a971118	text	問い合わせは3件でした。すべて返信済みです。	2026-12-14 07:22:34.659+00
132725455940747264	39	132725456381149193	132725447019462656	a256fc8e-6bca-3ec2-8ac2-f8e93d6b00e8	text	Thanks for handling it so quickly, both of you.	2026-12-14 07:25:34.659+00
132725455940747264	40	132725456381149194	132725449091448832	add4ad76-436d-3471-b229-2612137a3830	text	`SyncQueueTest` failed again and passed on the second run. I'd like to fix it properly.	2026-12-16 06:06:34.659+00
132725455940747264	41	132725456444063744	132725447019462656	332f19df-55bc-3a35-a2dc-8dbf421cf33c	text	It sleeps for 100 ms and hopes that the upload is done. My fault.	2026-12-16 06:10:34.659+00
132725455940747264	42	132725456444063745	132725449091448832	cbde2bc1-a779-3c51-a937-4858f9df9d42	text	I replaced the sleep with a fake clock:\n```kotlin\nclock.advanceBy(30.seconds)\nqueue.runPending()\nassertEquals(0, queue.size)\n```	2026-12-16 06:19:34.659+00
132725455940747264	43	132725456444063746	132725449091448832	aa1557f9-611a-3b06-8e58-a37c16cc1621	text	500 runs, no failures. The flaky test is fixed.	2026-12-16 06:24:34.659+00
132725455940747264	44	132725456444063747	132725448072232960	287f04b0-0c7c-32ca-abc3-4993a1d7f8d2	text	文字サイズを最大にすると、設定画面のボタンがはみ出します。	2026-12-18 06:34:34.659+00
132725455940747264	45	132725456444063748	132725445845057536	3d5267e4-9b2c-3da7-b4b4-f618b8fc25e7	text	アクセシビリティの問題なので、リリース前に直しましょう。	2026-12-18 06:40:34.659+00
132725455940747264	46	132725456444063749	132725448072232960	cf26e985-bc10-32c1-861f-142b81e0c3eb	text	折り返すように修正しました。レビューをお願いします。	2026-12-18 06:42:34.659+00
132725455940747264	47	132725456444063750	132725447019462656	10c9adae-6e5b-3a04-b465-76b370f7d044	text	Approved. I also tried it with the screen reader, and the labels are fine.	2026-12-18 06:49:34.659+00
132725455940747264	48	132725456444063751	132725447019462656	4db07233-52c2-301c-803c-d371d3406bde	text	Should we cache the weather forecast? We're close to the provider's rate limit on weekends.	2026-12-20 07:02:34.659+00
132725455940747264	49	132725456444063752	132725449091448832	749c250a-8674-32ff-ae9a-ed6aadba9144	text	Fifteen minutes per mountain would remove most of the requests.	2026-12-20 07:10:34.659+00
132725455940747264	50	132725456444063753	132725445845057536	ff2ab703-2a3b-3fae-9365-3ddcd26122e1	text	警報だけはキャッシュしないでください。安全に関わるので。	2026-12-20 07:14:34.659+00
132725455940747264	51	132725456444063754	132725447019462656	32a87217-9649-3ee5-87af-be28553ce151	text	Of course. Forecasts are cached, warnings are always live.	2026-12-20 07:23:34.659+00
132725455940747264	52	132725456444063755	132725449091448832	a8410534-d0a2-37d1-930e-fe897bc0e6de	text	Second battery test, same trail: 31% in six hours, down from 58%.	2026-12-22 07:30:34.659+00
132725455940747264	53	132725456444063756	132725445845057536	5a30eb15-c140-3031-9c54-c73b14f67cdc	text	すごい！これなら日帰り登山には十分ですね。	2026-12-22 07:40:34.659+00
132725455940747264	54	132725456444063757	132725448072232960	426d3b77-c57b-3166-85a1-750935b59900	text	Can I mention that in the release notes?	2026-12-22 07:46:34.659+00
132725455940747264	55	132725456444063758	132725449091448832	c23e5071-297c-3e3b-853e-3cdbe22e36c9	text	Sure, but say "up to". It was a warm day.	2026-12-22 07:48:34.659+00
132725455940747264	56	132725456444063759	132725445845057536	b31b8a37-272e-3a10-aa8d-5c10180da398	text	The crash rate went up on Android 12. The stack trace shows a `NullPointerException` in the GPX import.	2026-12-24 06:28:34.659+00
132725455940747264	57	132725457010294784	132725447019462656	16cbdb60-b705-3aaa-b379-752f19e9f75b	text	It happens when a track has no elevation data. Some watches leave it out.	2026-12-24 06:31:34.659+00
132725455940747264	58	132725457073209344	132725448072232960	915dad9c-2c77-31c0-92d0-42bcca60f0e4	text	再現できるファイルを持っています。テストに追加しておきますね。	2026-12-24 06:39:34.659+00
132725455940747264	59	132725457073209345	132725447019462656	411352b0-274d-3692-a43b-3f4fcb61a3a4	text	Fixed. We now look up the elevation from the map.	2026-12-24 06:43:34.659+00
132725455940747264	60	132725457073209346	132725448072232960	42a1df2f-e48b-38c1-8d15-0897c223fb26	text	登山届の画面、入力項目を12個から6個に減らしました。	2026-12-26 06:56:34.659+00
132725455940747264	61	132725457073209347	132725449091448832	7b563848-5558-3a7f-92b0-79f8f0f0e931	text	Much easier. Does it remember the emergency contact?	2026-12-26 07:01:34.659+00
132725455940747264	62	132725457073209348	132725448072232960	ec278edf-404c-34da-858d-c5f5c5f28372	text	Yes, from the second time on.	2026-12-26 07:11:34.659+00
132725455940747264	63	132725457073209349	132725445845057536	5ae5e966-0151-376c-afb1-16ebf1f6bd08	text	提出前の確認画面だけは残しておいてください。	2026-12-26 07:17:34.659+00
132725455940747264	64	132725457073209350	132725447019462656	c4f4426c-18ce-3916-a5f4-94b9d14f2606	text	Rollback steps, in case we need them at launch:\n```sh\nkubectl rollout undo deployment/api\nkubectl rollout status deployment/api\n```	2026-12-28 07:24:34.659+00
132725455940747264	65	132725457073209351	132725449091448832	fed879c0-f68c-3567-b070-49dae02d75d9	text	I tried it in staging. It takes about 40 seconds.	2026-12-28 07:31:34.659+00
132725455940747264	66	132725457073209352	132725445845057536	29d06254-766a-37da-8d99-3e3986b0470e	text	Does the old version still work after the database migration?	2026-12-28 07:34:34.659+00
132725455940747264	67	132725457073209353	132725447019462656	f611412e-67ed-3614-ac11-0b6ed7a74854	text	Yes, the migration only adds columns.	2026-12-28 07:42:34.659+00
132725455940747264	68	132725457073209354	132725449091448832	327473a9-42d8-3bda-97c4-8b0ef76794ab	text	Load test results: 2,000 requests per second with a p99 latency of 180 ms.	2026-12-30 06:22:34.659+00
132725455940747264	69	132725457073209355	132725445845057536	ffc4db98-5594-3cd7-b944-9ff33eb88f92	text	連休のピークの3倍ですね。十分だと思います。	2026-12-30 06:31:34.659+00
132725455940747264	70	132725457073209356	132725447019462656	5d3526e4-ce9f-3d78-9586-14ed5f115b3d	text	What's the bottleneck after that?	2026-12-30 06:36:34.659+00
132725455940747264	71	132725457073209357	132725449091448832	1c2a5fd4-eca7-319c-af90-2626a5c01bed	text	The database connection pool. We can raise the limit if we have to.	2026-12-30 06:46:34.659+00
132725455940747264	72	132725457073209358	132725445845057536	72b11207-5d25-352d-8d4e-23c85dbdc351	text	Code freeze for 2.0 starts today. Only bug fixes from now on, please.	2027-01-01 06:50:34.659+00
132725455940747264	73	132725457073209359	132725448072232960	7548fc7b-027e-3f5e-94e2-5c4c44f2f316	text	翻訳の修正は入れてもいいですか？	2027-01-01 06:52:34.659+00
132725455940747264	74	132725457073209360	132725445845057536	85dc9e44-af5b-3215-b555-d5b229d4135b	text	はい、文言だけなら大丈夫です。	2027-01-01 06:59:34.659+00
132725455940747264	75	132725457073209361	132725447019462656	14704b83-3961-3bce-9e26-086126f7a95f	text	I'm on call for launch week. Mei is my backup.	2027-01-01 07:02:34.659+00
132725455940747264	76	132725467374419968	132725466736885760	1d6fd86a-356f-3f03-9db2-f73c22add1f5	text	Hello, I am new here. はじめまして	2027-01-02 06:03:37.342+00
132725457660411904	1	132725457740103680	132725457333256192	c24c40c0-b157-34af-97e2-3b18d3eed786	text	✅ Build 1200 passed on `main`: 640 tests in 3 min 0 s.	2026-11-28 06:03:35.044+00
132725457660411904	2	132725457740103681	132725457333256192	35b46c3d-64fc-3ffc-a801-9623cd4dc45c	text	✅ Build 1201 passed on `offline-maps`: 640 tests in 4 min 37 s.	2026-11-28 07:26:35.044+00
132725457660411904	3	132725457740103682	132725457333256192	755bea37-03df-3c6a-8fac-e16b68734603	text	✅ Build 1202 passed on `main`: 641 tests in 5 min 14 s.	2026-11-28 08:49:35.044+00
132725457660411904	4	132725457740103683	132725457333256192	c2ef2a7a-137a-3412-afe8-798208e5901e	text	✅ Build 1203 passed on `trail-search`: 641 tests in 3 min 51 s.	2026-11-28 10:12:35.044+00
132725457660411904	5	132725457740103684	132725457333256192	7217dcf0-d2c0-3f10-a563-1014160a2b53	text	✅ Build 1204 passed on `dark-mode`: 642 tests in 4 min 28 s.	2026-11-28 10:55:35.044+00
132725457660411904	6	132725457740103685	132725457333256192	1cdb8eb1-96fd-39a8-823e-c52827a678f5	text	🚀 Deployed `2.0.0-dev.1` to staging.	2026-11-28 11:05:35.044+00
132725457660411904	7	132725457740103686	132725457333256192	636f9474-1b07-3581-b11f-9ab57106e43f	text	✅ Build 1205 passed on `main`: 642 tests in 5 min 5 s.	2026-11-29 06:28:35.044+00
132725457660411904	8	132725457740103687	132725457333256192	02cad4c7-110a-3874-9db7-a32d214a525c	text	✅ Build 1206 passed on `gps-battery`: 643 tests in 3 min 42 s.	2026-11-29 07:51:35.044+00
132725457660411904	9	132725457740103688	132725457333256192	ff012136-1919-3c0e-9b91-0aefb2d751b9	text	✅ Build 1207 passed on `main`: 643 tests in 4 min 19 s.	2026-11-29 08:34:35.044+00
132725457660411904	10	132725457740103689	132725457333256192	ae1de838-fe15-3ef7-a807-2092e37243a0	text	✅ Build 1208 passed on `offline-maps`: 644 tests in 5 min 56 s.	2026-11-29 09:57:35.044+00
132725457660411904	11	132725457740103690	132725457333256192	2558bb80-3544-3ccd-8fd7-6fb1294e2fbd	text	✅ Build 1209 passed on `main`: 644 tests in 3 min 33 s.	2026-11-29 11:20:35.044+00
132725457660411904	12	132725457740103691	132725457333256192	3b3c5e00-b9bc-3089-82c2-ce9a41bf05f2	text	🚀 Deployed `2.0.0-dev.2` to staging.	2026-11-29 11:30:35.044+00
132725457660411904	13	132725457740103692	132725457333256192	d1230f5b-9212-3337-a940-2013ccc8873a	text	✅ Build 1210 passed on `trail-search`: 645 tests in 4 min 10 s.	2026-11-30 06:13:35.044+00
132725457660411904	14	132725457740103693	132725457333256192	67eada3e-85cb-320d-8307-9eb9650d85e6	text	❌ Build 1211 failed on `dark-mode`: 1 failure in `TileCacheTest`.	2026-11-30 07:36:35.044+00
132725457660411904	15	132725457740103694	132725447019462656	fef543fb-4cfe-3d7c-ad99-39f0fafd023c	text	That's my change. Fixing it now.	2026-11-30 07:40:35.044+00
132725457660411904	16	132725457740103695	132725457333256192	d1d326a4-fb9f-3850-be23-84e60f3416a5	text	✅ Build 1212 passed on `main`: 646 tests in 3 min 24 s.	2026-11-30 08:59:35.044+00
132725457660411904	17	132725457740103696	132725457333256192	c9d597fc-5fcb-3712-8bcd-6c774b03295f	text	✅ Build 1213 passed on `gps-battery`: 646 tests in 4 min 1 s.	2026-11-30 09:42:35.044+00
132725457660411904	18	132725457740103697	132725457333256192	7b43f0e6-0819-3d3b-b9b6-c05094412223	text	✅ Build 1214 passed on `main`: 647 tests in 5 min 38 s.	2026-11-30 11:05:35.044+00
132725457660411904	19	132725457740103698	132725457333256192	e9e226ba-c5e7-3a9d-81d2-14e8075236d1	text	🚀 Deployed `2.0.0-dev.3` to staging.	2026-11-30 11:15:35.044+00
132725457660411904	20	132725457740103699	132725457333256192	e1679909-0fe0-3e96-bc1c-05b0ad0f2737	text	✅ Build 1215 passed on `offline-maps`: 647 tests in 3 min 15 s.	2026-12-01 06:38:35.044+00
132725457660411904	21	132725457740103700	132725457333256192	a4379de1-0547-3d37-8b1a-861ed715adae	text	✅ Build 1216 passed on `main`: 648 tests in 4 min 52 s.	2026-12-01 07:21:35.044+00
132725457660411904	22	132725457740103701	132725457333256192	308ec427-6e02-39f5-97e2-dcc4dd9dec31	text	✅ Build 1217 passed on `trail-search`: 648 tests in 5 min 29 s.	2026-12-01 08:44:35.044+00
132725457660411904	23	132725457740103702	132725457333256192	81bad6a0-c82c-36bb-a663-2d247db2f0df	text	✅ Build 1218 passed on `dark-mode`: 649 tests in 3 min 6 s.	2026-12-01 10:07:35.044+00
132725457660411904	24	132725457740103703	132725457333256192	094dd75f-bfc8-3e12-bf20-a9f5f284b32c	text	✅ Build 1219 passed on `main`: 649 tests in 4 min 43 s.	2026-12-01 10:50:35.044+00
132725457660411904	25	132725457740103704	132725457333256192	fd76697b-4d00-34c7-8924-22091d76add2	text	🚀 Deployed `2.0.0-dev.4` to staging.	2026-12-01 11:00:35.044+00
132725457660411904	26	132725457740103705	132725457333256192	946fcf17-bed0-315e-8a72-bed03f1ebf01	text	✅ Build 1220 passed on `gps-battery`: 650 tests in 5 min 20 s.	2026-12-02 06:23:35.044+00
132725457660411904	27	132725457740103706	132725457333256192	58c67eef-73fa-3a10-a8fd-6f081570627a	text	✅ Build 1221 passed on `main`: 650 tests in 3 min 57 s.	2026-12-02 07:46:35.044+00
132725457660411904	28	132725457740103707	132725457333256192	8c7048ae-902b-3cfa-ad96-8a45d2d2803d	text	✅ Build 1222 passed on `offline-maps`: 651 tests in 4 min 34 s.	2026-12-02 08:29:35.044+00
132725457660411904	29	132725457740103708	132725457333256192	b31ec74b-49a5-3843-8113-0f6464c713b0	text	✅ Build 1223 passed on `main`: 651 tests in 5 min 11 s.	2026-12-02 09:52:35.044+00
132725457660411904	30	132725457740103709	132725457333256192	36ed846d-b8b1-3d01-8bd8-8c997fa08629	text	✅ Build 1224 passed on `trail-search`: 652 tests in 3 min 48 s.	2026-12-02 11:15:35.044+00
132725457660411904	31	132725457740103710	132725457333256192	0dfb5025-c8fd-35d0-a9bf-f398fb89df49	text	🚀 Deployed `2.0.0-dev.5` to staging.	2026-12-02 11:25:35.044+00
132725457660411904	32	132725457740103711	132725457333256192	877e5044-57f6-3b70-9e1f-cddfaba41cca	text	✅ Build 1225 passed on `dark-mode`: 652 tests in 4 min 25 s.	2026-12-03 06:08:35.044+00
132725457660411904	33	132725457740103712	132725457333256192	b8fa0b4d-2b22-38ef-9e8f-9323792ae69d	text	✅ Build 1226 passed on `main`: 653 tests in 5 min 2 s.	2026-12-03 07:31:35.044+00
132725457660411904	34	132725457740103713	132725457333256192	05a32bd6-9a01-334c-aa78-5903d015c246	text	✅ Build 1227 passed on `gps-battery`: 653 tests in 3 min 39 s.	2026-12-03 08:54:35.044+00
132725457660411904	35	132725457740103714	132725457333256192	c92319ed-f46d-3b0b-b6d4-d132344f47f9	text	✅ Build 1228 passed on `main`: 654 tests in 4 min 16 s.	2026-12-03 09:37:35.044+00
132725457660411904	36	132725457740103715	132725457333256192	7c7e9620-d2e7-3080-924d-dc57c4e149b5	text	✅ Build 1229 passed on `offline-maps`: 654 tests in 5 min 53 s.	2026-12-03 11:00:35.044+00
132725457660411904	37	132725457740103716	132725457333256192	021477cc-2085-391e-96da-7a2454e7d0a8	text	🚀 Deployed `2.0.0-dev.6` to staging.	2026-12-03 11:10:35.044+00
132725457660411904	38	132725457740103717	132725457333256192	75d641c1-f2ed-38f6-94ed-d65bf4c425a8	text	✅ Build 1230 passed on `main`: 655 tests in 3 min 30 s.	2026-12-04 06:33:35.044+00
132725457660411904	39	132725457740103718	132725457333256192	61b84839-5d00-3d20-99cd-b9aca5c37b9e	text	✅ Build 1231 passed on `trail-search`: 655 tests in 4 min 7 s.	2026-12-04 07:16:35.044+00
132725457660411904	40	132725457740103719	132725457333256192	ca01ebe3-4680-33c9-b6ad-e423f705d761	text	✅ Build 1232 passed on `dark-mode`: 656 tests in 5 min 44 s.	2026-12-04 08:39:35.044+00
132725457660411904	41	132725457740103720	132725457333256192	c2868829-1cf8-3d4f-a0c0-12bf0e992074	text	✅ Build 1233 passed on `main`: 656 tests in 3 min 21 s.	2026-12-04 10:02:35.044+00
132725457660411904	42	132725457740103721	132725457333256192	ed6c9c03-5354-3175-939f-75ec162d7047	text	❌ Build 1234 failed on `gps-battery`: 1 failure in `GpxImportTest`.	2026-12-04 10:45:35.044+00
132725457660411904	43	132725457740103722	132725448072232960	e8a4da5a-c7cb-387e-b399-fb47708de88a	text	すみません、私の変更が原因です。すぐ直します。	2026-12-04 10:49:35.044+00
132725457660411904	44	132725457740103723	132725457333256192	e094e4c8-f00e-3c94-8e12-cd54457055cc	text	🚀 Deployed `2.0.0-dev.7` to staging.	2026-12-04 10:55:35.044+00
132725457660411904	45	132725457740103724	132725457333256192	2a0d8eea-52ae-3c81-a3da-d18f170d3b9e	text	✅ Build 1235 passed on `main`: 657 tests in 5 min 35 s.	2026-12-05 06:18:35.044+00
132725457660411904	46	132725457777852416	132725457333256192	1b450ea6-d7c9-3b44-9fd8-80c253493d8f	text	✅ Build 1236 passed on `offline-maps`: 658 tests in 3 min 12 s.	2026-12-05 07:41:35.044+00
132725457660411904	47	132725457777852417	132725457333256192	aaff1aff-4a89-3b64-92eb-ed546016c450	text	✅ Build 1237 passed on `main`: 658 tests in 4 min 49 s.	2026-12-05 08:24:35.044+00
132725457660411904	48	132725457777852418	132725457333256192	e2153f08-9013-3999-ab8a-817210f06902	text	✅ Build 1238 passed on `trail-search`: 659 tests in 5 min 26 s.	2026-12-05 09:47:35.044+00
132725457660411904	49	132725457777852419	132725457333256192	7b1157a6-9e2d-3f14-a106-dc87ced3b520	text	✅ Build 1239 passed on `dark-mode`: 659 tests in 3 min 3 s.	2026-12-05 11:10:35.044+00
132725457660411904	50	132725457777852420	132725457333256192	6298b854-8a70-3770-8343-b0da90bdc300	text	🚀 Deployed `2.0.0-dev.8` to staging.	2026-12-05 11:20:35.044+00
132725457660411904	51	132725457777852421	132725457333256192	66858170-70e4-33e0-9698-e146556e3bf3	text	✅ Build 1240 passed on `main`: 660 tests in 4 min 40 s.	2026-12-06 06:03:35.044+00
132725457660411904	52	132725457777852422	132725457333256192	73bbcf41-7e68-39cc-9e04-695e07eca8b7	text	✅ Build 1241 passed on `gps-battery`: 660 tests in 5 min 17 s.	2026-12-06 07:26:35.044+00
132725457660411904	53	132725457777852423	132725457333256192	066c586b-b39d-3128-80ea-07ac9a9bae0d	text	✅ Build 1242 passed on `main`: 661 tests in 3 min 54 s.	2026-12-06 08:49:35.044+00
132725457660411904	54	132725457777852424	132725457333256192	4720eaff-1fc5-3d28-8196-49d1d38c9524	text	✅ Build 1243 passed on `offline-maps`: 661 tests in 4 min 31 s.	2026-12-06 10:12:35.044+00
132725457660411904	55	132725457777852425	132725457333256192	e06c2745-4663-3bfb-86c1-3a360049a555	text	✅ Build 1244 passed on `main`: 662 tests in 5 min 8 s.	2026-12-06 10:55:35.044+00
132725457660411904	56	132725457777852426	132725457333256192	297edd3d-a40b-340e-acdb-3a3d6d07e94c	text	🚀 Deployed `2.0.0-dev.9` to staging.	2026-12-06 11:05:35.044+00
132725457660411904	57	132725457777852427	132725457333256192	fc645e49-bfb3-3c4f-a27e-1111babd493f	text	✅ Build 1245 passed on `trail-search`: 662 tests in 3 min 45 s.	2026-12-07 06:28:35.044+00
132725457660411904	58	132725457777852428	132725457333256192	9dab158e-fdad-3c5e-a57b-fa8e31c36df4	text	✅ Build 1246 passed on `dark-mode`: 663 tests in 4 min 22 s.	2026-12-07 07:51:35.044+00
132725457660411904	59	132725457777852429	132725457333256192	1cdd44a1-bbe9-3b41-9371-cc97f0e4ad7b	text	✅ Build 1247 passed on `main`: 663 tests in 5 min 59 s.	2026-12-07 08:34:35.044+00
132725457660411904	60	132725457777852430	132725457333256192	ff4f3ee9-a8b7-3a35-8280-29d2dbb9204a	text	✅ Build 1248 passed on `gps-battery`: 664 tests in 3 min 36 s.	2026-12-07 09:57:35.044+00
132725457660411904	61	132725457777852431	132725457333256192	ba478af3-90f6-324d-96bb-ac173167a7ee	text	✅ Build 1249 passed on `main`: 664 tests in 4 min 13 s.	2026-12-07 11:20:35.044+00
132725457660411904	62	132725457777852432	132725457333256192	9215ed60-3703-3069-98bf-fe8bfe9b3cd1	text	🚀 Deployed `2.0.0-dev.10` to staging.	2026-12-07 11:30:35.044+00
132725457660411904	63	132725457777852433	132725457333256192	f36fbca4-6b0e-36ec-9d95-2e1d0203768f	text	✅ Build 1250 passed on `offline-maps`: 665 tests in 5 min 50 s.	2026-12-08 06:13:35.044+00
132725457660411904	64	132725457777852434	132725457333256192	564e0c22-ccd1-3822-89ab-12b557fa1629	text	✅ Build 1251 passed on `main`: 665 tests in 3 min 27 s.	2026-12-08 07:36:35.044+00
132725457660411904	65	132725457777852435	132725457333256192	220b1906-0754-3eb4-8c06-9cbc016c96e4	text	✅ Build 1252 passed on `trail-search`: 666 tests in 4 min 4 s.	2026-12-08 08:59:35.044+00
132725457660411904	66	132725457777852436	132725457333256192	63ca7766-e682-34b5-8f71-210b99e18443	text	✅ Build 1253 passed on `dark-mode`: 666 tests in 5 min 41 s.	2026-12-08 09:42:35.044+00
132725457660411904	67	132725457777852437	132725457333256192	d28da2fa-afa1-3c78-b90b-1269cb7f4a7f	text	✅ Build 1254 passed on `main`: 667 tests in 3 min 18 s.	2026-12-08 11:05:35.044+00
132725457660411904	68	132725457777852438	132725457333256192	438f0cec-b11d-3da4-9b83-d7b1783ab867	text	🚀 Deployed `2.0.0-dev.11` to staging.	2026-12-08 11:15:35.044+00
132725457660411904	69	132725457777852439	132725457333256192	394b44b3-3a46-3b3a-bc81-a0a92a13e229	text	✅ Build 1255 passed on `gps-battery`: 667 tests in 4 min 55 s.	2026-12-09 06:38:35.044+00
132725457660411904	70	132725457777852440	132725457333256192	88597560-1dfc-3478-bf8a-0af95861b3b1	text	✅ Build 1256 passed on `main`: 668 tests in 5 min 32 s.	2026-12-09 07:21:35.044+00
132725457660411904	71	132725457777852441	132725457333256192	0314b46a-35c9-33b0-abb9-bb78e5834a74	text	❌ Build 1257 failed on `offline-maps`: 1 failure in `SyncQueueTest`.	2026-12-09 08:44:35.044+00
132725457660411904	72	132725457777852442	132725449091448832	33f4bcb5-97fa-3286-9572-1f4b8a10e9ab	text	I can reproduce it locally. A fix is on the way.	2026-12-09 08:48:35.044+00
132725457660411904	73	132725457777852443	132725457333256192	04726e6d-1055-3868-8335-e43022f234ed	text	✅ Build 1258 passed on `main`: 669 tests in 4 min 46 s.	2026-12-09 10:07:35.044+00
132725457660411904	74	132725457777852444	132725457333256192	9795f6c2-dce8-390a-8340-8b8a6dafc754	text	✅ Build 1259 passed on `trail-search`: 669 tests in 5 min 23 s.	2026-12-09 10:50:35.044+00
132725457660411904	75	132725457777852445	132725457333256192	9f9bd4d4-af8d-31fa-ba89-7310b319cb81	text	🚀 Deployed `2.0.0-dev.12` to staging.	2026-12-09 11:00:35.044+00
132725457660411904	76	132725457777852446	132725457333256192	4b91e405-cb88-35ef-8bc7-0d5fc173e54b	text	✅ Build 1260 passed on `dark-mode`: 670 tests in 3 min 0 s.	2026-12-10 06:23:35.044+00
132725457660411904	77	132725457777852447	132725457333256192	8a59fac5-7e4e-3403-a068-19aa24914410	text	✅ Build 1261 passed on `main`: 670 tests in 4 min 37 s.	2026-12-10 07:46:35.044+00
132725457660411904	78	132725457777852448	132725457333256192	93dfae07-a599-3d55-9c2f-82f6577296da	text	✅ Build 1262 passed on `gps-battery`: 671 tests in 5 min 14 s.	2026-12-10 08:29:35.044+00
132725457660411904	79	132725457777852449	132725457333256192	9dd99949-f439-36a1-90af-05dbbee8111e	text	✅ Build 1263 passed on `main`: 671 tests in 3 min 51 s.	2026-12-10 09:52:35.044+00
132725457660411904	80	132725457777852450	132725457333256192	1b3fda87-2b9d-3406-b9f0-a3e6a3de6db1	text	✅ Build 1264 passed on `offline-maps`: 672 tests in 4 min 28 s.	2026-12-10 11:15:35.044+00
132725457660411904	81	132725457777852451	132725457333256192	9a04afcb-9006-3d69-b2ac-2eecd2bbe540	text	🚀 Deployed `2.0.0-dev.13` to staging.	2026-12-10 11:25:35.044+00
132725457660411904	82	132725457777852452	132725457333256192	ba4836d9-ffdc-38f5-8102-3345d0c17851	text	✅ Build 1265 passed on `main`: 672 tests in 5 min 5 s.	2026-12-11 06:08:35.044+00
132725457660411904	83	132725457777852453	132725457333256192	a0ddd2a6-4c6f-371c-b8b9-087ed46ea643	text	✅ Build 1266 passed on `trail-search`: 673 tests in 3 min 42 s.	2026-12-11 07:31:35.044+00
132725457660411904	84	132725457777852454	132725457333256192	c0c1df2a-5e32-38ea-a868-d563f2c449ec	text	✅ Build 1267 passed on `dark-mode`: 673 tests in 4 min 19 s.	2026-12-11 08:54:35.044+00
132725457660411904	85	132725457777852455	132725457333256192	c690b874-21a3-3fbb-99fb-4cf33a78ae52	text	✅ Build 1268 passed on `main`: 674 tests in 5 min 56 s.	2026-12-11 09:37:35.044+00
132725457660411904	86	132725457777852456	132725457333256192	329c3546-6c26-33d7-9bf5-4d9be9c48234	text	✅ Build 1269 passed on `gps-battery`: 674 tests in 3 min 33 s.	2026-12-11 11:00:35.044+00
132725457660411904	87	132725457777852457	132725457333256192	60dc1575-4fa7-3a50-9d79-0fc749e91a84	text	🚀 Deployed `2.0.0-dev.14` to staging.	2026-12-11 11:10:35.044+00
132725457660411904	88	132725457777852458	132725457333256192	3bb01a7f-7d04-3d2c-9d07-a436989e44b1	text	✅ Build 1270 passed on `main`: 675 tests in 4 min 10 s.	2026-12-12 06:33:35.044+00
132725457660411904	89	132725457777852459	132725457333256192	69f5afd9-bafe-3515-b5f6-6948eaa8f979	text	✅ Build 1271 passed on `offline-maps`: 675 tests in 5 min 47 s.	2026-12-12 07:16:35.044+00
132725457660411904	90	132725457777852460	132725457333256192	4b7efc41-3bf1-3c30-bc5c-718a185e69a3	text	✅ Build 1272 passed on `main`: 676 tests in 3 min 24 s.	2026-12-12 08:39:35.044+00
132725457660411904	91	132725457777852461	132725457333256192	ec0f19ec-0ab1-30f6-922a-69f89130d631	text	✅ Build 1273 passed on `trail-search`: 676 tests in 4 min 1 s.	2026-12-12 10:02:35.044+00
132725457660411904	92	132725457777852462	132725457333256192	125e5fbc-2e4d-30c1-9c6c-f480fe033a44	text	✅ Build 1274 passed on `dark-mode`: 677 tests in 5 min 38 s.	2026-12-12 10:45:35.044+00
132725457660411904	93	132725457777852463	132725457333256192	f0d20098-18fa-3271-8d92-27fb184b4436	text	🚀 Deployed `2.0.0-dev.15` to staging.	2026-12-12 10:55:35.044+00
132725457660411904	94	132725457777852464	132725457333256192	51e0e56a-0d4c-3810-bc93-2a9ccc5e0850	text	✅ Build 1275 passed on `main`: 677 tests in 3 min 15 s.	2026-12-13 06:18:35.044+00
132725457660411904	95	132725457777852465	132725457333256192	6b91a84c-d9e5-3c8b-a7a4-6fe18571ee3e	text	✅ Build 1276 passed on `gps-battery`: 678 tests in 4 min 52 s.	2026-12-13 07:41:35.044+00
132725457660411904	96	132725457777852466	132725457333256192	a7c199b5-7105-365c-bb7e-cd23e7e2d5cc	text	✅ Build 1277 passed on `main`: 678 tests in 5 min 29 s.	2026-12-13 08:24:35.044+00
132725457660411904	97	132725457777852467	132725457333256192	56f29374-2507-3c94-8157-6c51e3283783	text	✅ Build 1278 passed on `offline-maps`: 679 tests in 3 min 6 s.	2026-12-13 09:47:35.044+00
132725457660411904	98	132725457777852468	132725457333256192	3713c2ee-55f2-3813-bf08-164aa48930e6	text	✅ Build 1279 passed on `main`: 679 tests in 4 min 43 s.	2026-12-13 11:10:35.044+00
132725457660411904	99	132725457777852469	132725457333256192	8ac81634-6b0e-3ebd-966c-f96b56c1efa7	text	🚀 Deployed `2.0.0-dev.16` to staging.	2026-12-13 11:20:35.044+00
132725457660411904	100	132725457777852470	132725457333256192	d001c33d-20a5-35df-89f1-003ee83d036a	text	❌ Build 1280 failed on `trail-search`: 1 failure in `ForecastTest`.	2026-12-14 06:03:35.044+00
132725457660411904	101	132725457777852471	132725445845057536	407b9f36-5468-31e5-adbf-3b14f5922af0	text	テストデータが古いようです。更新しておきます。	2026-12-14 06:07:35.044+00
132725457660411904	102	132725457777852472	132725457333256192	2d0e6571-1139-3c8a-bb4c-91a472247bab	text	✅ Build 1281 passed on `dark-mode`: 680 tests in 3 min 57 s.	2026-12-14 07:26:35.044+00
132725457660411904	103	132725457777852473	132725457333256192	1c65b4e1-ded4-330d-9fc5-ce6490d8fc4c	text	✅ Build 1282 passed on `main`: 681 tests in 4 min 34 s.	2026-12-14 08:49:35.044+00
132725457660411904	104	132725457777852474	132725457333256192	90c6fef3-35d1-3c72-af6d-3e16476194bb	text	✅ Build 1283 passed on `gps-battery`: 681 tests in 5 min 11 s.	2026-12-14 10:12:35.044+00
132725457660411904	105	132725457777852475	132725457333256192	a0035528-1062-39a8-af4d-0d1ef357ce53	text	✅ Build 1284 passed on `main`: 682 tests in 3 min 48 s.	2026-12-14 10:55:35.044+00
132725457660411904	106	132725457777852476	132725457333256192	00f5ce3d-c2d4-3341-b828-52629e05bf90	text	🚀 Deployed `2.0.0-dev.17` to staging.	2026-12-14 11:05:35.044+00
132725457660411904	107	132725457777852477	132725457333256192	65b240cf-1cdc-3c90-973b-2a774dc5797e	text	✅ Build 1285 passed on `offline-maps`: 682 tests in 4 min 25 s.	2026-12-15 06:28:35.044+00
132725457660411904	108	132725457777852478	132725457333256192	16081c83-037a-3150-8235-8e871e5d8e7f	text	✅ Build 1286 passed on `main`: 683 tests in 5 min 2 s.	2026-12-15 07:51:35.044+00
132725457660411904	109	132725457777852479	132725457333256192	faaba41c-2e46-3e52-b73e-225d97d8ad1e	text	✅ Build 1287 passed on `trail-search`: 683 tests in 3 min 39 s.	2026-12-15 08:34:35.044+00
132725457660411904	110	132725457777852480	132725457333256192	52ddd3e3-eb78-37ff-b497-963fc68fc27e	text	✅ Build 1288 passed on `dark-mode`: 684 tests in 4 min 16 s.	2026-12-15 09:57:35.044+00
132725457660411904	111	132725457777852481	132725457333256192	9e9df8d2-cb55-3b46-a36f-bc0fe3fb1ba5	text	✅ Build 1289 passed on `main`: 684 tests in 5 min 53 s.	2026-12-15 11:20:35.044+00
132725457660411904	112	132725457777852482	132725457333256192	82847425-f78a-31d7-ab67-21875ac9e703	text	🚀 Deployed `2.0.0-dev.18` to staging.	2026-12-15 11:30:35.044+00
132725457660411904	113	132725457777852483	132725457333256192	8bb9b56e-ba03-3a0e-8809-83aabb9bfff1	text	✅ Build 1290 passed on `gps-battery`: 685 tests in 3 min 30 s.	2026-12-16 06:13:35.044+00
132725457660411904	114	132725457777852484	132725457333256192	e74aa6ff-9c83-3a6b-822f-7beac221e872	text	✅ Build 1291 passed on `main`: 685 tests in 4 min 7 s.	2026-12-16 07:36:35.044+00
132725457660411904	115	132725457777852485	132725457333256192	f571beed-a958-3cce-8267-9c67e2e3a928	text	✅ Build 1292 passed on `offline-maps`: 686 tests in 5 min 44 s.	2026-12-16 08:59:35.044+00
132725457660411904	116	132725457777852486	132725457333256192	600b8819-290e-3bb2-be36-421ce926adb4	text	✅ Build 1293 passed on `main`: 686 tests in 3 min 21 s.	2026-12-16 09:42:35.044+00
132725457660411904	117	132725457777852487	132725457333256192	c34bfdf8-d8cb-3419-a67a-9371cce23125	text	✅ Build 1294 passed on `trail-search`: 687 tests in 4 min 58 s.	2026-12-16 11:05:35.044+00
132725457660411904	118	132725457777852488	132725457333256192	4bf9b1fe-8244-3ec7-ad02-fb8c71ba6cc7	text	🚀 Deployed `2.0.0-dev.19` to staging.	2026-12-16 11:15:35.044+00
132725457660411904	119	132725457777852489	132725457333256192	a3d53c3f-d6fb-3b97-ab9b-22f6ceee42da	text	✅ Build 1295 passed on `dark-mode`: 687 tests in 5 min 35 s.	2026-12-17 06:38:35.044+00
132725457660411904	120	132725457777852490	132725457333256192	f0a77724-793c-3fa1-9277-8aed0e7bb03d	text	✅ Build 1296 passed on `main`: 688 tests in 3 min 12 s.	2026-12-17 07:21:35.044+00
132725457660411904	121	132725457777852491	132725457333256192	cca9f478-ec7d-3ced-ab70-98e32b1d8dcb	text	✅ Build 1297 passed on `gps-battery`: 688 tests in 4 min 49 s.	2026-12-17 08:44:35.044+00
132725457660411904	122	132725457777852492	132725457333256192	67c0a67e-9a0f-3e4b-bf99-a0f1a145dbc3	text	✅ Build 1298 passed on `main`: 689 tests in 5 min 26 s.	2026-12-17 10:07:35.044+00
132725457660411904	123	132725457777852493	132725457333256192	e7132255-289f-3284-a2d4-8ea033896a72	text	✅ Build 1299 passed on `offline-maps`: 689 tests in 3 min 3 s.	2026-12-17 10:50:35.044+00
132725457660411904	124	132725457777852494	132725457333256192	485f5475-1b13-3e67-9d7f-87c1273f8111	text	🚀 Deployed `2.0.0-dev.20` to staging.	2026-12-17 11:00:35.044+00
132725457660411904	125	132725457777852495	132725457333256192	8ec7b47a-8c34-3f10-9603-c204d7b8f5b6	text	✅ Build 1300 passed on `main`: 690 tests in 4 min 40 s.	2026-12-18 06:23:35.044+00
132725457660411904	126	132725457777852496	132725457333256192	2530e6c9-c091-3d02-bc98-481ab6541d76	text	✅ Build 1301 passed on `trail-search`: 690 tests in 5 min 17 s.	2026-12-18 07:46:35.044+00
132725457660411904	127	132725457777852497	132725457333256192	f5d33f9c-dc3c-3154-a4f6-1daab7cea160	text	✅ Build 1302 passed on `dark-mode`: 691 tests in 3 min 54 s.	2026-12-18 08:29:35.044+00
132725457660411904	128	132725457777852498	132725457333256192	3b42b02a-d81d-3153-9de3-aad86a1f5c6b	text	❌ Build 1303 failed on `main`: 1 failure in `KanaSearchTest`.	2026-12-18 09:52:35.044+00
132725457660411904	129	132725457777852499	132725447019462656	a1771228-b40f-3bc1-a583-749bc30a2f0e	text	That's my change. Fixing it now.	2026-12-18 09:56:35.044+00
132725457660411904	130	132725457777852500	132725457333256192	3b1a898d-2ae2-3bd9-a09b-b6c1aa198e6a	text	✅ Build 1304 passed on `gps-battery`: 692 tests in 5 min 8 s.	2026-12-18 11:15:35.044+00
132725457660411904	131	132725457777852501	132725457333256192	3055b4a2-7421-3e2d-a108-f15c80215356	text	🚀 Deployed `2.0.0-dev.21` to staging.	2026-12-18 11:25:35.044+00
132725457660411904	132	132725457777852502	132725457333256192	dd557b92-6018-380e-b783-c76fb3dc95db	text	✅ Build 1305 passed on `main`: 692 tests in 3 min 45 s.	2026-12-19 06:08:35.044+00
132725457660411904	133	132725457777852503	132725457333256192	fa50f16c-721b-3366-9304-405155ff5559	text	✅ Build 1306 passed on `offline-maps`: 693 tests in 4 min 22 s.	2026-12-19 07:31:35.044+00
132725457660411904	134	132725457777852504	132725457333256192	33e75520-011c-359a-a5ac-4b79fcfceeec	text	✅ Build 1307 passed on `main`: 693 tests in 5 min 59 s.	2026-12-19 08:54:35.044+00
132725457660411904	135	132725457777852505	132725457333256192	de443aaf-6650-3eb1-aa6c-4683456e1a5d	text	✅ Build 1308 passed on `trail-search`: 694 tests in 3 min 36 s.	2026-12-19 09:37:35.044+00
132725457660411904	136	132725457777852506	132725457333256192	187d58fe-7d23-3749-8f58-c8f151f7dd58	text	✅ Build 1309 passed on `dark-mode`: 694 tests in 4 min 13 s.	2026-12-19 11:00:35.044+00
132725457660411904	137	132725457777852507	132725457333256192	aba5e384-6f87-30bf-ae5c-265c049423ef	text	🚀 Deployed `2.0.0-dev.22` to staging.	2026-12-19 11:10:35.044+00
132725457660411904	138	132725457777852508	132725457333256192	a94dfcea-6543-3b8b-a12d-f49903a997f5	text	✅ Build 1310 passed on `main`: 695 tests in 5 min 50 s.	2026-12-20 06:33:35.044+00
132725457660411904	139	132725457777852509	132725457333256192	65ee550b-384a-3e60-8b74-dd1f87288feb	text	✅ Build 1311 passed on `gps-battery`: 695 tests in 3 min 27 s.	2026-12-20 07:16:35.044+00
132725457660411904	140	132725457777852510	132725457333256192	125d99fc-2b7d-3536-aa21-d66ad3051f6e	text	✅ Build 1312 passed on `main`: 696 tests in 4 min 4 s.	2026-12-20 08:39:35.044+00
132725457660411904	141	132725457777852511	132725457333256192	739df0db-b57d-3e19-9a6f-bee0e45412db	text	✅ Build 1313 passed on `offline-maps`: 696 tests in 5 min 41 s.	2026-12-20 10:02:35.044+00
132725457660411904	142	132725457777852512	132725457333256192	abfe632e-c52c-3a89-bc83-80be90db7f41	text	✅ Build 1314 passed on `main`: 697 tests in 3 min 18 s.	2026-12-20 10:45:35.044+00
132725457660411904	143	132725457777852513	132725457333256192	7a1824e9-a80b-3bc8-88d2-e8341235ee8d	text	🚀 Deployed `2.0.0-dev.23` to staging.	2026-12-20 10:55:35.044+00
132725457660411904	144	132725457777852514	132725457333256192	ccb300e3-11b6-3251-b925-bc5d3e0f1b80	text	✅ Build 1315 passed on `trail-search`: 697 tests in 4 min 55 s.	2026-12-21 06:18:35.044+00
132725457660411904	145	132725457777852515	132725457333256192	09ac590e-3d43-3e24-9d75-4ef8d7fb7d3d	text	✅ Build 1316 passed on `dark-mode`: 698 tests in 5 min 32 s.	2026-12-21 07:41:35.044+00
132725457660411904	146	132725457777852516	132725457333256192	e6740ad5-8156-3a5d-80e4-e078bce2f203	text	✅ Build 1317 passed on `main`: 698 tests in 3 min 9 s.	2026-12-21 08:24:35.044+00
132725457660411904	147	132725457777852517	132725457333256192	94ef614d-09dd-373a-9a24-14cdf861a23e	text	✅ Build 1318 passed on `gps-battery`: 699 tests in 4 min 46 s.	2026-12-21 09:47:35.044+00
132725457660411904	148	132725457777852518	132725457333256192	126a5d4b-c0c0-35bb-9108-f3271382c3dc	text	✅ Build 1319 passed on `main`: 699 tests in 5 min 23 s.	2026-12-21 11:10:35.044+00
132725457660411904	149	132725457777852519	132725457333256192	db696c3f-41f0-3b90-95bc-f53e59698650	text	🚀 Deployed `2.0.0-dev.24` to staging.	2026-12-21 11:20:35.044+00
132725457660411904	150	132725457777852520	132725457333256192	4934ec0a-55db-3045-8f94-39470f88eae9	text	✅ Build 1320 passed on `offline-maps`: 700 tests in 3 min 0 s.	2026-12-22 06:03:35.044+00
132725457660411904	151	132725457777852521	132725457333256192	21b29c5d-bd3a-3dc6-8cd4-a3e33caa7605	text	✅ Build 1321 passed on `main`: 700 tests in 4 min 37 s.	2026-12-22 07:26:35.044+00
132725457660411904	152	132725457777852522	132725457333256192	a9624a10-3d5b-338d-abaa-1b5f1f8eb45f	text	✅ Build 1322 passed on `trail-search`: 701 tests in 5 min 14 s.	2026-12-22 08:49:35.044+00
132725457660411904	153	132725457777852523	132725457333256192	e2f4661d-18a7-3076-aa33-7caef949beca	text	✅ Build 1323 passed on `dark-mode`: 701 tests in 3 min 51 s.	2026-12-22 10:12:35.044+00
132725457660411904	154	132725457777852524	132725457333256192	471a61e5-b2c0-3c71-8ca8-e0ef6664baa9	text	✅ Build 1324 passed on `main`: 702 tests in 4 min 28 s.	2026-12-22 10:55:35.044+00
132725457660411904	155	132725457777852525	132725457333256192	d03cb2dd-a8b6-3920-9440-bb3795737c6b	text	🚀 Deployed `2.0.0-dev.25` to staging.	2026-12-22 11:05:35.044+00
132725457660411904	156	132725457777852526	132725457333256192	2bb3a8ce-b7bf-313d-9a9b-73899ab2e6e0	text	✅ Build 1325 passed on `gps-battery`: 702 tests in 5 min 5 s.	2026-12-23 06:28:35.044+00
132725457660411904	157	132725457777852527	132725457333256192	24b02c92-ae69-3b2e-9db8-934ddfbc68ef	text	❌ Build 1326 failed on `main`: 1 failure in `TileCacheTest`.	2026-12-23 07:51:35.044+00
132725457660411904	158	132725457777852528	132725448072232960	eb680877-a45f-3d87-a7c7-12bea0ced8cc	text	すみません、私の変更が原因です。すぐ直します。	2026-12-23 07:55:35.044+00
132725457660411904	159	132725457777852529	132725457333256192	ef680d2f-dafe-38f9-9f5a-060168539cad	text	✅ Build 1327 passed on `offline-maps`: 703 tests in 4 min 19 s.	2026-12-23 08:34:35.044+00
132725457660411904	160	132725457777852530	132725457333256192	93327706-4be9-373e-84e3-9f956a1f6584	text	✅ Build 1328 passed on `main`: 704 tests in 5 min 56 s.	2026-12-23 09:57:35.044+00
132725457660411904	161	132725457777852531	132725457333256192	f3808ae5-8b82-3ad2-9487-3176549e5081	text	✅ Build 1329 passed on `trail-search`: 704 tests in 3 min 33 s.	2026-12-23 11:20:35.044+00
132725457660411904	162	132725457777852532	132725457333256192	b1d186fa-d7c4-3ae3-9b57-d9b90353ad32	text	🚀 Deployed `2.0.0-dev.26` to staging.	2026-12-23 11:30:35.044+00
132725457660411904	163	132725457777852533	132725457333256192	3797520a-806c-3a20-a5a5-4b92ed977385	text	✅ Build 1330 passed on `dark-mode`: 705 tests in 4 min 10 s.	2026-12-24 06:13:35.044+00
132725457660411904	164	132725457777852534	132725457333256192	b4c2a54c-44dc-36db-9ac9-335faad16dbe	text	✅ Build 1331 passed on `main`: 705 tests in 5 min 47 s.	2026-12-24 07:36:35.044+00
132725457660411904	165	132725457777852535	132725457333256192	fae9d32c-e3b0-39b3-879b-82b46840496a	text	✅ Build 1332 passed on `gps-battery`: 706 tests in 3 min 24 s.	2026-12-24 08:59:35.044+00
132725457660411904	166	132725457777852536	132725457333256192	1083c210-9d3d-3392-8c82-87fae52f9d13	text	✅ Build 1333 passed on `main`: 706 tests in 4 min 1 s.	2026-12-24 09:42:35.044+00
132725457660411904	167	132725457777852537	132725457333256192	55bda58e-479b-34b1-a214-514fb34161a4	text	✅ Build 1334 passed on `offline-maps`: 707 tests in 5 min 38 s.	2026-12-24 11:05:35.044+00
132725457660411904	168	132725457777852538	132725457333256192	eeb67ec4-cb85-3054-a457-4b349cc765c2	text	🚀 Deployed `2.0.0-dev.27` to staging.	2026-12-24 11:15:35.044+00
132725457660411904	169	132725457777852539	132725457333256192	a6987c29-c815-3291-9f09-3c9f8b7ea9e4	text	✅ Build 1335 passed on `main`: 707 tests in 3 min 15 s.	2026-12-25 06:38:35.044+00
132725457660411904	170	132725457777852540	132725457333256192	9d5ad8e6-0576-3afb-b866-73aec107a7e4	text	✅ Build 1336 passed on `trail-search`: 708 tests in 4 min 52 s.	2026-12-25 07:21:35.044+00
132725457660411904	171	132725457777852541	132725457333256192	7a13ecec-c373-3a5c-a938-5603ee3d336c	text	✅ Build 1337 passed on `dark-mode`: 708 tests in 5 min 29 s.	2026-12-25 08:44:35.044+00
132725457660411904	172	132725457777852542	132725457333256192	d8b51e6e-73be-3e20-8554-12b51deb76b4	text	✅ Build 1338 passed on `main`: 709 tests in 3 min 6 s.	2026-12-25 10:07:35.044+00
132725457660411904	173	132725457777852543	132725457333256192	254bd6b3-7f67-3dc8-8398-b9ebb8833fa2	text	✅ Build 1339 passed on `gps-battery`: 709 tests in 4 min 43 s.	2026-12-25 10:50:35.044+00
132725457660411904	174	132725457777852544	132725457333256192	cb8f7187-a3b0-3778-8c10-f79f6f1402fa	text	🚀 Deployed `2.0.0-dev.28` to staging.	2026-12-25 11:00:35.044+00
132725457660411904	175	132725457777852545	132725457333256192	faae48c2-2700-3064-b549-46f909c7233c	text	✅ Build 1340 passed on `main`: 710 tests in 5 min 20 s.	2026-12-26 06:23:35.044+00
132725457660411904	176	132725457777852546	132725457333256192	834de57d-dabc-307f-8603-4eeec8b8df86	text	✅ Build 1341 passed on `offline-maps`: 710 tests in 3 min 57 s.	2026-12-26 07:46:35.044+00
132725457660411904	177	132725457777852547	132725457333256192	3dc166e0-9c40-3ab0-87c5-c24f0ceade63	text	✅ Build 1342 passed on `main`: 711 tests in 4 min 34 s.	2026-12-26 08:29:35.044+00
132725457660411904	178	132725457777852548	132725457333256192	4eae7df5-6467-382b-bb2b-227a48cb3442	text	✅ Build 1343 passed on `trail-search`: 711 tests in 5 min 11 s.	2026-12-26 09:52:35.044+00
132725457660411904	179	132725457777852549	132725457333256192	9fbb68ad-7a78-391b-a765-309f0dd3154f	text	✅ Build 1344 passed on `dark-mode`: 712 tests in 3 min 48 s.	2026-12-26 11:15:35.044+00
132725457660411904	180	132725457777852550	132725457333256192	d419575d-d35c-3559-8726-058920ed4575	text	🚀 Deployed `2.0.0-dev.29` to staging.	2026-12-26 11:25:35.044+00
132725457660411904	181	132725457777852551	132725457333256192	3eda5245-8304-3850-aa07-8158f42dc926	text	✅ Build 1345 passed on `main`: 712 tests in 4 min 25 s.	2026-12-27 06:08:35.044+00
132725457660411904	182	132725457777852552	132725457333256192	e1cc755c-8b92-3e60-b3dc-a0239e767cdb	text	✅ Build 1346 passed on `gps-battery`: 713 tests in 5 min 2 s.	2026-12-27 07:31:35.044+00
132725457660411904	183	132725457777852553	132725457333256192	31a357c0-379d-37d0-808e-cdf68699eb25	text	✅ Build 1347 passed on `main`: 713 tests in 3 min 39 s.	2026-12-27 08:54:35.044+00
132725457660411904	184	132725457777852554	132725457333256192	c08323d9-f58a-32a1-90e6-bc41491be11f	text	✅ Build 1348 passed on `offline-maps`: 714 tests in 4 min 16 s.	2026-12-27 09:37:35.044+00
132725457660411904	185	132725457777852555	132725457333256192	096a9486-6ed2-3f74-9156-18bb41732416	text	❌ Build 1349 failed on `main`: 1 failure in `GpxImportTest`.	2026-12-27 11:00:35.044+00
132725457660411904	186	132725457777852556	132725449091448832	7638b3d4-53da-301d-b7ce-1bdcbb2a4e56	text	I can reproduce it locally. A fix is on the way.	2026-12-27 11:04:35.044+00
132725457660411904	187	132725457777852557	132725457333256192	cf549cec-5be2-32d8-b55f-cddf27266024	text	🚀 Deployed `2.0.0-dev.30` to staging.	2026-12-27 11:10:35.044+00
132725457660411904	188	132725457777852558	132725457333256192	fc38ac44-0514-377d-a57d-74424a56747d	text	✅ Build 1350 passed on `trail-search`: 715 tests in 3 min 30 s.	2026-12-28 06:33:35.044+00
132725457660411904	189	132725457777852559	132725457333256192	c9594291-be4c-32f9-8037-c808857864e4	text	✅ Build 1351 passed on `dark-mode`: 715 tests in 4 min 7 s.	2026-12-28 07:16:35.044+00
132725457660411904	190	132725457777852560	132725457333256192	dce09953-5b13-3224-801a-f6926a29ce76	text	✅ Build 1352 passed on `main`: 716 tests in 5 min 44 s.	2026-12-28 08:39:35.044+00
132725457660411904	191	132725457777852561	132725457333256192	6664e2a7-ae13-3199-a874-b92221655e5a	text	✅ Build 1353 passed on `gps-battery`: 716 tests in 3 min 21 s.	2026-12-28 10:02:35.044+00
132725457660411904	192	132725457777852562	132725457333256192	d24b3a1b-52af-39f0-870d-ba441b4fcac9	text	✅ Build 1354 passed on `main`: 717 tests in 4 min 58 s.	2026-12-28 10:45:35.044+00
132725457660411904	193	132725457777852563	132725457333256192	b514ba53-46f6-3959-8cec-4d20d3f8ecd1	text	🚀 Deployed `2.0.0-dev.31` to staging.	2026-12-28 10:55:35.044+00
132725457660411904	194	132725457777852564	132725457333256192	2afece8c-060c-3d94-8db5-ce9e94ae8f82	text	✅ Build 1355 passed on `offline-maps`: 717 tests in 5 min 35 s.	2026-12-29 06:18:35.044+00
132725457660411904	195	132725457777852565	132725457333256192	26eadce2-dd8e-3546-8857-c2d0fb04bd54	text	✅ Build 1356 passed on `main`: 718 tests in 3 min 12 s.	2026-12-29 07:41:35.044+00
132725457660411904	196	132725457777852566	132725457333256192	9bab4366-0f00-34cf-ba21-cee5610fc36e	text	✅ Build 1357 passed on `trail-search`: 718 tests in 4 min 49 s.	2026-12-29 08:24:35.044+00
132725457660411904	197	132725457777852567	132725457333256192	a7e4245d-7e87-3fcc-9581-46652627c60f	text	✅ Build 1358 passed on `dark-mode`: 719 tests in 5 min 26 s.	2026-12-29 09:47:35.044+00
132725457660411904	198	132725457777852568	132725457333256192	2658b629-aedd-384c-87d9-2aaba466a4ec	text	✅ Build 1359 passed on `main`: 719 tests in 3 min 3 s.	2026-12-29 11:10:35.044+00
132725457660411904	199	132725457777852569	132725457333256192	49d8c4c9-8668-3271-b7d7-8ba3e204974d	text	🚀 Deployed `2.0.0-dev.32` to staging.	2026-12-29 11:20:35.044+00
132725457660411904	200	132725457777852570	132725457333256192	673053c4-9956-3ee0-bfbb-8125e164c757	text	✅ Build 1360 passed on `gps-battery`: 720 tests in 4 min 40 s.	2026-12-30 06:03:35.044+00
132725457660411904	201	132725457777852571	132725457333256192	941b30e2-262a-35ef-ac38-cf2365f5c93d	text	✅ Build 1361 passed on `main`: 720 tests in 5 min 17 s.	2026-12-30 07:26:35.044+00
132725457660411904	202	132725457777852572	132725457333256192	01fa89e4-d009-319b-9004-18188e66eb4e	text	✅ Build 1362 passed on `offline-maps`: 721 tests in 3 min 54 s.	2026-12-30 08:49:35.044+00
132725457660411904	203	132725457777852573	132725457333256192	f08b7c41-4fbc-37b4-9127-de6f1af722c3	text	✅ Build 1363 passed on `main`: 721 tests in 4 min 31 s.	2026-12-30 10:12:35.044+00
132725457660411904	204	132725457777852574	132725457333256192	05df7230-e09d-3044-af01-a295577bffe6	text	✅ Build 1364 passed on `trail-search`: 722 tests in 5 min 8 s.	2026-12-30 10:55:35.044+00
132725457660411904	205	132725457777852575	132725457333256192	3a002ffd-acad-3e9d-8cbc-120e095f2c64	text	🚀 Deployed `2.0.0-dev.33` to staging.	2026-12-30 11:05:35.044+00
132725457660411904	206	132725457777852576	132725457333256192	0250a6d2-c3d8-3edd-8108-82e44d066418	text	✅ Build 1365 passed on `dark-mode`: 722 tests in 3 min 45 s.	2026-12-31 06:28:35.044+00
132725457660411904	207	132725457777852577	132725457333256192	f194c6e1-2f6b-38ee-b4fa-f84104df68ac	text	✅ Build 1366 passed on `main`: 723 tests in 4 min 22 s.	2026-12-31 07:51:35.044+00
132725457660411904	208	132725457777852578	132725457333256192	ed9058ad-c783-388e-9a80-3475397d0b42	text	✅ Build 1367 passed on `gps-battery`: 723 tests in 5 min 59 s.	2026-12-31 08:34:35.044+00
132725457660411904	209	132725457777852579	132725457333256192	cbe2faaa-ecc9-3435-9ae4-aedc42eed84b	text	✅ Build 1368 passed on `main`: 724 tests in 3 min 36 s.	2026-12-31 09:57:35.044+00
132725457660411904	210	132725457777852580	132725457333256192	fc97b5fa-f7a7-3efe-baf9-e6323397ffde	text	✅ Build 1369 passed on `offline-maps`: 724 tests in 4 min 13 s.	2026-12-31 11:20:35.044+00
132725457660411904	211	132725457777852581	132725457333256192	3abcfe35-0a95-3352-945e-81e7d5a8b5bb	text	🚀 Deployed `2.0.0-dev.34` to staging.	2026-12-31 11:30:35.044+00
132725457660411904	212	132725457777852582	132725457333256192	7f3e60e6-5023-3298-97b0-dcb145a77907	text	✅ Build 1370 passed on `main`: 725 tests in 5 min 50 s.	2027-01-01 06:13:35.044+00
132725457660411904	213	132725457777852583	132725457333256192	1a49a64b-fa88-3a3a-a85e-88190ec9acd5	text	✅ Build 1371 passed on `trail-search`: 725 tests in 3 min 27 s.	2027-01-01 07:36:35.044+00
132725457660411904	214	132725457777852584	132725457333256192	1b002b6e-5787-3af4-a829-9bf745822df6	text	❌ Build 1372 failed on `dark-mode`: 1 failure in `SyncQueueTest`.	2027-01-01 08:59:35.044+00
132725457660411904	215	132725457777852585	132725445845057536	ba5d73f3-2fd1-3428-bf6e-f42175bbb630	text	テストデータが古いようです。更新しておきます。	2027-01-01 09:03:35.044+00
132725457660411904	216	132725457777852586	132725457333256192	ceeaa333-5b16-3de9-aabf-54c705dff2bb	text	✅ Build 1373 passed on `main`: 726 tests in 5 min 41 s.	2027-01-01 09:42:35.044+00
132725457660411904	217	132725457777852587	132725457333256192	4ebc0b3c-5819-38b4-8763-2bbd3e817616	text	✅ Build 1374 passed on `gps-battery`: 727 tests in 3 min 18 s.	2027-01-01 11:05:35.044+00
132725457660411904	218	132725457777852588	132725457333256192	77e3cb6e-c677-305e-a68b-e518269c1bb4	text	🚀 Deployed `2.0.0-dev.35` to staging.	2027-01-01 11:15:35.044+00
132725457660411904	219	132725467265368064	132725466736885760	01e00c86-02cb-3087-a09b-abdaa12e1340	text	Hello, I am new here. はじめまして	2027-01-02 06:03:37.314+00
\.

COPY missed_message_checkpoints (room_id, seq, rev) FROM STDIN;
132725449259220992	23	19
132725455638757376	8	0
132725455760392192	5	0
132725455940747264	76	24
132725457660411904	219	8
\.

COPY reactions (room_id, seq, user_id, reaction, rev, is_on) FROM STDIN;
132725449259220992	9	132725447019462656	🎉	2	t
132725449259220992	9	132725449091448832	🎉	3	t
132725449259220992	14	132725448072232960	🙏	4	t
132725449259220992	15	132725445845057536	🚀	5	t
132725449259220992	15	132725447019462656	🚀	6	t
132725449259220992	15	132725448072232960	🚀	7	t
132725449259220992	16	132725445845057536	😍	9	t
132725449259220992	16	132725447019462656	🌲	12	t
132725449259220992	16	132725447019462656	😍	10	t
132725449259220992	16	132725449091448832	🌲	13	t
132725449259220992	16	132725449091448832	😍	11	t
132725449259220992	18	132725449091448832	👍	14	t
132725449259220992	19	132725447019462656	🙌	16	t
132725449259220992	19	132725448072232960	🙌	15	t
132725449259220992	22	132725445845057536	🙋	17	t
132725449259220992	22	132725448072232960	🙋	18	t
132725449259220992	22	132725449091448832	🙋	19	t
132725455940747264	11	132725447019462656	👍	8	t
132725455940747264	11	132725448072232960	👍	9	t
132725455940747264	18	132725445845057536	🎉	11	t
132725455940747264	18	132725447019462656	🎉	12	t
132725455940747264	18	132725448072232960	🎉	13	t
132725455940747264	32	132725445845057536	🙌	14	t
132725455940747264	32	132725447019462656	🙌	15	t
132725455940747264	32	132725449091448832	🙌	16	t
132725455940747264	43	132725445845057536	🎉	17	t
132725455940747264	43	132725447019462656	🎉	18	t
132725455940747264	52	132725445845057536	🔋	19	t
132725455940747264	52	132725447019462656	🔋	20	t
132725455940747264	52	132725448072232960	🔋	21	t
132725455940747264	72	132725447019462656	👍	22	t
132725455940747264	72	132725448072232960	👍	23	t
132725455940747264	72	132725449091448832	👍	24	t
132725457660411904	14	132725447019462656	👀	1	t
132725457660411904	42	132725448072232960	👀	2	t
132725457660411904	71	132725449091448832	👀	3	t
132725457660411904	100	132725445845057536	👀	4	t
132725457660411904	128	132725447019462656	👀	5	t
132725457660411904	157	132725448072232960	👀	6	t
132725457660411904	185	132725449091448832	👀	7	t
132725457660411904	214	132725445845057536	👀	8	t
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network, sign_in_method, authenticated_at, provider, provider_session_id) FROM STDIN;
132725446042189824	132725445845057536	a7570e40-4b4c-47ae-93f6-f7189a68ceaa	2027-01-02 06:03:32.256336+00	2027-01-02 06:03:32.272632+00			password	2027-01-02 06:03:32.232756+00	\N	\N
132725447061405696	132725447019462656	8f59b47b-4ac4-4e59-922e-4783bafb449b	2027-01-02 06:03:32.499102+00	2027-01-02 06:03:32.504348+00			password	2027-01-02 06:03:32.495839+00	\N	\N
132725448177090560	132725448072232960	5545d6ca-3983-4794-b52e-585566475e4f	2027-01-02 06:03:32.765985+00	2027-01-02 06:03:32.771286+00			password	2027-01-02 06:03:32.76289+00	\N	\N
132725449137586176	132725449091448832	f168da9e-e0a6-4fc8-b4e7-cdadf7861794	2027-01-02 06:03:32.994641+00	2027-01-02 06:03:32.997567+00			password	2027-01-02 06:03:32.991153+00	\N	\N
132725466820771840	132725466736885760	phone-0	2027-01-02 06:03:37.210108+00	\N	Java-http-client/25.0.3	127.0.0.1	password	2027-01-02 06:03:37.206209+00	\N	\N
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
00jhF84qEbQevh4JpG14I-evNIJ8KXNfuVf02BcMl4g	132725466820771840	2027-02-01 06:03:37.210108+00	\N
4_CMWJGt3yDwS77vOLUQX-vOB_n1-S9t2sv07NQ4fJM	132725446042189824	2027-02-01 06:03:32.256336+00	\N
FytqcUnZX6T6QiI0PkrFgCuiSGEoJxWw_xaihgK-RIA	132725448177090560	2027-02-01 06:03:32.765985+00	\N
PHvkQwQjlDkGj0srMCrKMunM0aMMUxuvVntCgZMiXfw	132725447061405696	2027-02-01 06:03:32.499102+00	\N
WuzorVjnzaHR2Z8QUCqUMEQ27mfmtCY1uBoprUayTZc	132725449137586176	2027-02-01 06:03:32.994641+00	\N
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
132725449259220992	1	22	joined	132725466736885760	\N	\N	2027-01-02 06:03:37.190494+00
132725455940747264	1	75	joined	132725466736885760	\N	\N	2027-01-02 06:03:37.328274+00
132725457660411904	1	218	joined	132725466736885760	\N	\N	2027-01-02 06:03:37.264424+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq, mention_floor, seen_mentions, via_group) FROM STDIN;
132725449259220992	132725445845057536	owner	2027-01-02 06:03:33.023313+00	\N	19	\N	\N	\N	0	\N	f
132725449259220992	132725447019462656	member	2027-01-02 06:03:33.023313+00	\N	22	\N	\N	\N	0	\N	f
132725449259220992	132725448072232960	member	2027-01-02 06:03:33.023313+00	\N	21	\N	\N	\N	0	\N	f
132725449259220992	132725449091448832	member	2027-01-02 06:03:33.023313+00	\N	17	\N	\N	\N	0	\N	f
132725449259220992	132725466736885760	member	2027-01-02 06:03:37.190494+00	\N	22	\N	\N	\N	\N	\N	f
132725455638757376	132725445845057536	member	2027-01-02 06:03:34.54485+00	\N	6	\N	\N	\N	0	\N	f
132725455638757376	132725448072232960	owner	2027-01-02 06:03:34.54485+00	\N	7	\N	\N	\N	0	\N	f
132725455638757376	132725449091448832	member	2027-01-02 06:03:34.54485+00	\N	8	\N	\N	\N	0	\N	f
132725455760392192	132725445845057536	member	2027-01-02 06:03:34.573297+00	\N	4	\N	\N	\N	0	\N	f
132725455760392192	132725447019462656	member	2027-01-02 06:03:34.573297+00	\N	5	\N	\N	\N	0	\N	f
132725455940747264	132725445845057536	owner	2027-01-02 06:03:34.61604+00	\N	74	\N	\N	\N	0	\N	f
132725455940747264	132725447019462656	member	2027-01-02 06:03:34.61604+00	\N	75	\N	\N	\N	0	\N	f
132725455940747264	132725448072232960	member	2027-01-02 06:03:34.61604+00	\N	73	\N	\N	\N	0	\N	f
132725455940747264	132725449091448832	member	2027-01-02 06:03:34.61604+00	\N	71	\N	\N	\N	0	\N	f
132725455940747264	132725466736885760	member	2027-01-02 06:03:37.328274+00	\N	75	\N	\N	\N	\N	\N	f
132725457660411904	132725445845057536	owner	2027-01-02 06:03:35.026622+00	\N	215	\N	\N	\N	0	\N	f
132725457660411904	132725447019462656	member	2027-01-02 06:03:35.026622+00	\N	129	\N	\N	\N	0	\N	f
132725457660411904	132725448072232960	member	2027-01-02 06:03:35.026622+00	\N	158	\N	\N	\N	0	\N	f
132725457660411904	132725449091448832	member	2027-01-02 06:03:35.026622+00	\N	186	\N	\N	\N	0	\N	f
132725457660411904	132725457333256192	member	2027-01-02 06:03:35.026622+00	\N	218	\N	\N	\N	0	\N	f
132725457660411904	132725466736885760	member	2027-01-02 06:03:37.264424+00	\N	218	\N	\N	\N	\N	\N	f
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev, slow_mode_s, topic, admins_only, state_rev, own_unread_until) FROM STDIN;
132725449259220992	channel	general	general	\N	\N	5	23	2027-01-02 06:03:37.357+00	2027-01-02 06:03:33.023313+00	\ngeneral\n	19	t	\N	0	\N	\N	0	0	Team news · チームのお知らせ	f	1886251717430870932	\N
132725455638757376	group	屋久島 Yakushima trip	屋久島 yakushima trip	\N	\N	3	8	2027-01-02 01:28:34.557+00	2027-01-02 06:03:34.54485+00	\n屋久島 yakushima trip\n	0	f	\N	0	\N	\N	0	0		f	1886251714656338804	\N
132725455760392192	direct	\N	\N	132725445845057536	132725447019462656	2	5	2027-01-02 04:37:34.583+00	2027-01-02 06:03:34.573297+00	\N	0	f	\N	0	\N	\N	0	0		f	1886251714689893241	\N
132725455940747264	channel	engineering	engineering	\N	\N	5	76	2027-01-02 06:03:37.342+00	2027-01-02 06:03:34.61604+00	\nengineering\n	24	t	\N	0	\N	\N	0	0		f	1886251717574525848	\N
132725457660411904	channel	builds	builds	\N	\N	6	219	2027-01-02 06:03:37.314+00	2027-01-02 06:03:35.026622+00	\nbuilds\n	8	t	\N	0	\N	\N	0	0		f	1886251717508465558	\N
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person, blocked_words, link_previews, meeting_url_template, audit_retention_days, offline_storage) FROM STDIN;
t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	{}	f	\N	0	\N
\.

COPY thread_followers (user_id, room_id, thread_seq, follows, read_seq, inserted_at, last_reply_ms, unread_replies) FROM STDIN;
132725445845057536	132725449259220992	16	t	19	2027-01-02 06:03:34.432052+00	1798868613144	2
132725445845057536	132725455940747264	1	t	4	2027-01-02 06:03:34.669209+00	1795847134659	1
132725445845057536	132725455940747264	28	t	31	2027-01-02 06:03:34.707398+00	1796884474659	1
132725445845057536	132725455940747264	56	t	56	2027-01-02 06:03:34.872218+00	1798094614659	3
132725447019462656	132725449259220992	16	t	20	2027-01-02 06:03:34.432052+00	1798868613144	1
132725447019462656	132725455940747264	1	t	5	2027-01-02 06:03:34.669209+00	1795847134659	0
132725447019462656	132725455940747264	14	t	17	2027-01-02 06:03:34.688047+00	1796366074659	1
132725447019462656	132725455940747264	28	t	30	2027-01-02 06:03:34.721834+00	1796884474659	2
132725447019462656	132725455940747264	40	t	41	2027-01-02 06:03:34.736654+00	1797402274659	2
132725447019462656	132725455940747264	56	t	59	2027-01-02 06:03:34.872218+00	1798094614659	0
132725448072232960	132725449259220992	16	t	21	2027-01-02 06:03:34.432052+00	1798868613144	0
132725448072232960	132725455940747264	28	t	32	2027-01-02 06:03:34.707398+00	1796884474659	0
132725448072232960	132725455940747264	56	t	58	2027-01-02 06:03:34.887553+00	1798094614659	1
132725449091448832	132725449259220992	16	t	17	2027-01-02 06:03:34.432052+00	1798868613144	4
132725449091448832	132725455940747264	1	t	2	2027-01-02 06:03:34.669209+00	1795847134659	3
132725449091448832	132725455940747264	14	t	18	2027-01-02 06:03:34.688047+00	1796366074659	0
132725449091448832	132725455940747264	40	t	43	2027-01-02 06:03:34.736654+00	1797402274659	0
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot, credential_epoch, kept_credential, is_guest, expires_at, vote_scope, profile_xid, is_user_manager, self_renamed) FROM STDIN;
132725445845057536	aiko	aiko	Aiko Mori	aiko mori	$argon2id$v=19$m=19456,t=2,p=1$TwBlFBbjG/3IcbecoWtI2w$6rFTmy20sgbhWG38cwORiKIHxKa8sBbGdsr+Qfzwins	t	2027-01-02 06:03:32.210049+00	\N	f	f	\N	\naiko mori\naiko\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725447019462656	ben	ben	Ben Carter	ben carter	$argon2id$v=19$m=19456,t=2,p=1$uV3CKelIX3jDu9hnubQQgg$rqZKhYUw63wLK2dpnvFcB0dbPPVODmeb4UJOVxJX+iM	f	2027-01-02 06:03:32.489022+00	\N	f	f	\N	\nben carter\nben\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725448072232960	haru	haru	佐藤 陽	佐藤 陽	$argon2id$v=19$m=19456,t=2,p=1$jpXgVqhsx6h4ekTKYaaVTw$aSFKZYtNjPlPBNNsEFUh9jTc/+akice7pwKAxfwhTLw	f	2027-01-02 06:03:32.740896+00	\N	f	f	\N	\n佐藤 陽\n佐藤陽\nharu\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725449091448832	mei	mei	Mei Lin	mei lin	$argon2id$v=19$m=19456,t=2,p=1$2wOIBdGYTHFvS1KelEk+aA$jdy5Hndi3Bvw8fsJoJFkmSxX29zZZkj5WJ3q2AMiqWw	f	2027-01-02 06:03:32.983677+00	\N	f	f	\N	\nmei lin\nmei\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
132725457333256192	demo-builds	demo-builds	Build Bot	build bot	\N	f	2027-01-02 06:03:34.948135+00	\N	f	f	\N	\nbuild bot\ndemo-builds\ndemo builds\n	\N	t	0	0	f	\N	00000000-0000-0000-0000-000000000000	906	f	f
132725466736885760	mika	mika	Newcomer	newcomer	$argon2id$v=19$m=19456,t=2,p=1$I0LR1xl2myLMKGLGynR7Nw$gWM5v7Sy5N2bDk52AD8OHMJE2LVXVpj3IITXX80niTU	f	2027-01-02 06:03:37.190494+00	\N	f	f	\N	\nnewcomer\nmika\n	\N	f	0	0	f	\N	00000000-0000-0000-0000-000000000000	\N	f	f
\.

RESET session_replication_role;
