SET session_replication_role = replica;
TRUNCATE api_keys, arriving_files, assistant_tokens, audit_log, bot_tokens, bots, code_uses, codes, deleted_rooms, device_cursors, emoji, expected_identities, external_ids, file_figures, file_moves, files, flyway_schema_history, followers, held_files, held_messages, held_people, identities, import_runs, imported, imported_files, imported_messages, installation, legal_holds, letters, listeners, mentions, message_changes, messages, notification_settings, passkeys, pictures, profiles, push_devices, push_notices, reactions, recovery_codes, refresh_families, refresh_tokens, remote_departures, remote_erasures, removed_files, room_events, room_members, room_retention, rooms, saved_messages, second_steps, spent_tickets, team_settings, thread_followers, untold, upload_parts, uploads, users, webhook_writers, webhooks;
SELECT setval('audit_log_number_seq', 8);

COPY api_keys (hash, name, created_at, revoked_at, rights) FROM STDIN;
8Mt1CWB8Eha-f0Wts1hXYyHycvMGqGue_mkuB-e-TpA	backend	2026-12-26 11:39:35.464193+00	\N	{read,write,manage}
blY4kIBoVF9o_S61vMbpwkybt_pPRRQeADlGiXB5GFg	former	2026-12-26 11:39:40.919858+00	2026-12-26 11:39:46.218483+00	{read,write,manage}
\.

COPY audit_log (number, at, user_id, application, action, target, address, detail) FROM STDIN;
1	2026-12-26 11:39:29.318942+00	130273275820376064	\N	user_registered	130273275820376064		\N
2	2026-12-26 11:39:29.664049+00	130273277279993856	\N	user_registered	130273277279993856		\N
3	2026-12-26 11:39:29.924101+00	130273278370512896	\N	user_registered	130273278370512896		\N
4	2026-12-26 11:39:30.150245+00	130273279318425600	\N	user_registered	130273279318425600		\N
5	2026-12-26 11:39:30.301144+00	130273279951765504	\N	user_registered	130273279951765504	127.0.0.1	\N
6	2026-12-26 11:39:35.464193+00	\N	kodama	api_key_made	backend		\N
7	2026-12-26 11:39:40.919858+00	\N	kodama	api_key_made	former		\N
8	2026-12-26 11:39:46.218483+00	\N	kodama	api_key_revoked	former		\N
\.

COPY flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, installed_on, execution_time, success) FROM STDIN;
1	1	schema	SQL	V1__schema.sql	33182772	kodama	2026-12-26 11:39:25.018	57	t
2	2	departures	SQL	V2__departures.sql	668353517	kodama	2026-12-26 11:39:25.126035	3	t
3	3	push	SQL	V3__push.sql	-1041594556	kodama	2026-12-26 11:39:25.148335	29	t
4	4	sign ins	SQL	V4__sign_ins.sql	-1381695362	kodama	2026-12-26 11:39:25.198832	10	t
5	5	push payload	SQL	V5__push_payload.sql	1017466689	kodama	2026-12-26 11:39:25.224934	3	t
6	6	room events	SQL	V6__room_events.sql	-352448457	kodama	2026-12-26 11:39:25.252675	13	t
7	8	people	SQL	V8__people.sql	1022976212	kodama	2026-12-26 11:39:25.289293	45	t
8	8.1	search keys	SQL	V8_1__search_keys.sql	-358791742	kodama	2026-12-26 11:39:25.362829	18	t
9	9	message changes	SQL	V9__message_changes.sql	1750188368	kodama	2026-12-26 11:39:25.398063	32	t
10	10	saved messages	SQL	V10__saved_messages.sql	-1493180948	kodama	2026-12-26 11:39:25.454933	12	t
11	11	marked unread	SQL	V11__marked_unread.sql	-593286440	kodama	2026-12-26 11:39:25.499568	4	t
12	12	threads	SQL	V12__threads.sql	-2045066855	kodama	2026-12-26 11:39:25.514175	34	t
13	13	profiles	SQL	V13__profiles.sql	1148636297	kodama	2026-12-26 11:39:25.5685	35	t
14	14	followers	SQL	V14__followers.sql	-1423997583	kodama	2026-12-26 11:39:25.62434	27	t
15	15	identities	SQL	V15__identities.sql	1680114033	kodama	2026-12-26 11:39:25.675331	24	t
16	16	mentions	SQL	V16__mentions.sql	1525862078	kodama	2026-12-26 11:39:25.708469	35	t
17	17	named by edits	SQL	V17__named_by_edits.sql	-157546770	kodama	2026-12-26 11:39:25.75717	8	t
18	18	second steps	SQL	V18__second_steps.sql	-323725300	kodama	2026-12-26 11:39:25.781147	18	t
19	19	letters	SQL	V19__letters.sql	-709117323	kodama	2026-12-26 11:39:25.813216	23	t
20	20	passkeys	SQL	V20__passkeys.sql	-49525787	kodama	2026-12-26 11:39:25.853481	21	t
21	21	archived rooms	SQL	V21__archived_rooms.sql	465329681	kodama	2026-12-26 11:39:25.885208	17	t
22	21.1	email domains	SQL	V21_1__email_domains.sql	-2130252879	kodama	2026-12-26 11:39:25.917278	16	t
23	21.2	expected identities	SQL	V21_2__expected_identities.sql	1875658855	kodama	2026-12-26 11:39:25.949249	21	t
24	22	retention	SQL	V22__retention.sql	-901826555	kodama	2026-12-26 11:39:25.981266	51	t
25	24	quiet days	SQL	V24__quiet_days.sql	332365328	kodama	2026-12-26 11:39:26.064165	11	t
26	25	files	SQL	V25__files.sql	-1781271649	kodama	2026-12-26 11:39:26.08319	34	t
27	26	uploads	SQL	V26__uploads.sql	-221190461	kodama	2026-12-26 11:39:26.134236	11	t
28	27	file figures	SQL	V27__file_figures.sql	-1895004386	kodama	2026-12-26 11:39:26.153143	32	t
29	28	emoji	SQL	V28__emoji.sql	-1501151050	kodama	2026-12-26 11:39:26.200076	4	t
30	29	applications	SQL	V29__applications.sql	-1552935959	kodama	2026-12-26 11:39:26.217295	6	t
31	30	imports	SQL	V30__imports.sql	-858945848	kodama	2026-12-26 11:39:26.237298	7	t
32	31	webhooks	SQL	V31__webhooks.sql	917850344	kodama	2026-12-26 11:39:26.257238	8	t
33	32	assistants	SQL	V32__assistants.sql	1290705154	kodama	2026-12-26 11:39:26.277205	12	t
34	33	listeners	SQL	V33__listeners.sql	1708791254	kodama	2026-12-26 11:39:26.301198	17	t
35	34	import runs	SQL	V34__import_runs.sql	225358839	kodama	2026-12-26 11:39:26.329275	13	t
36	35	bots	SQL	V35__bots.sql	-1624654982	kodama	2026-12-26 11:39:26.35324	42	t
37	36	imported files	SQL	V36__imported_files.sql	-1389025519	kodama	2026-12-26 11:39:26.409349	10	t
38	37	events from	SQL	V37__events_from.sql	-2059204171	kodama	2026-12-26 11:39:26.435041	10	t
39	38	plain messages	SQL	V38__plain_messages.sql	1089628188	kodama	2026-12-26 11:39:26.453053	22	t
40	39	oldest messages	SQL	V39__oldest_messages.sql	-1620842287	kodama	2026-12-26 11:39:26.493409	7	t
41	40	remote messages	SQL	V40__remote_messages.sql	-1046159809	kodama	2026-12-26 11:39:26.509161	25	t
42	41	remote rev	SQL	V41__remote_rev.sql	-606480278	kodama	2026-12-26 11:39:26.549222	10	t
\.

COPY installation (key, value) FROM STDIN;
files.link-key	O5kgiPVgkmURZQJSIUvBmktWKS5WWUcHFN9N6pwVFV8=
ingest.partitions	8
push.vapid-key	pN6hSrNUVZeRIanXOiGQlanFAAaYvYIOCElarf8dvOQ.BLiI-uPGSjZ_B5mU8avgTMUiQEtEFcwzwtTyOp2SaIXe21ItQkVY8WlTYNszHGonbykFopNQCPyFgizJXcaojqQ
\.

COPY mentions (room_id, seq, user_id, message_id, rev, is_on) FROM STDIN;
130273279473614848	13	130273275820376064	130273280463470592	\N	t
\.

COPY message_changes (room_id, seq, rev, edited_at, pinned_at, deleted, reactions, quote_seq, thread_seq, in_room, quiet, mentions, replies, skipped, shown_seq, files, buttons, sent_by, sent_at) FROM STDIN;
130273279473614848	13	\N	\N	\N	f	\N	\N	\N	f	f	{0,5,130273275820376064}	\N	\N	\N	\N	\N	\N	\N
\.

COPY messages (room_id, seq, message_id, user_id, client_id, message_type, content, accepted_at) FROM STDIN;
130273279473614848	1	130273279884656640	130273275820376064	c743ebbb-e48e-3a81-b475-036d5b3f9867	text	Welcome, everyone! みなさん、ようこそ 🌿	2026-12-25 10:09:30.173+00
130273279473614848	2	130273280073400320	130273275820376064	f6587cbe-9302-32fa-b13a-aeb015c1c908	text	From today on we talk here. English and Japanese are both fine.	2026-12-25 10:10:30.173+00
130273279473614848	3	130273280132120576	130273278370512896	cc0494fd-c976-31f9-87c3-1552c92ad4a2	text	おはようございます！通知もちゃんと届いています。	2026-12-25 10:17:30.173+00
130273279473614848	4	130273280169869312	130273277279993856	23dfd0f2-dd0d-3c5a-be64-486788d4949f	text	Morning! Scrolled all the way up and nothing is missing. I like it.	2026-12-25 10:19:30.173+00
130273279473614848	5	130273280207618048	130273279318425600	a9da2148-1677-3e43-a758-e3837063cc3f	text	Just pulled the train cable out of my laptop… I mean, lost the Wi-Fi in the tunnel. It caught up by itself 👏	2026-12-25 10:24:30.173+00
130273279473614848	6	130273280249561088	130273278370512896	a656c5f6-1833-3210-a31d-5fc09452d436	text	新しいロゴの案を3つ、共有フォルダに置きました。感想をください。	2026-12-25 11:39:30.173+00
130273279473614848	7	130273280283115520	130273279318425600	8c80ee18-ec2c-38a8-8f14-73d667d52228	text	The second one. The little tree spirit looks like it is about to answer.	2026-12-25 11:48:30.173+00
130273279473614848	8	130273280308281344	130273277279993856	9af0ca61-152e-3b51-af16-ec3abb12ae2f	text	Second one for me too.	2026-12-25 11:51:30.173+00
130273279473614848	9	130273280320864256	130273275820376064	8a936437-e5c9-368b-b544-32c810686a8f	text	じゃあ2番に決定！陽さん、ありがとう ✨	2026-12-25 11:59:30.173+00
130273279473614848	10	130273280362807296	130273277279993856	3d9c7c2c-0581-3abe-b4e2-c04f7b3ff9f7	text	Release is out. Twelve minutes from merge to production, a new record.	2026-12-26 08:29:30.173+00
130273279473614848	11	130273280387973120	130273275820376064	4ddfd302-fd06-3fc3-9954-f8deb3af20db	text	お疲れさまでした！Cake is in the kitchen 🍰	2026-12-26 08:33:30.173+00
130273279473614848	12	130273280404750336	130273279318425600	1ad743e5-1745-3b70-bbd2-c0cd2129d925	text	On my way.	2026-12-26 08:37:30.173+00
130273279473614848	13	130273280463470592	130273278370512896	97e8f217-7035-35f1-ba3f-968d136b9d47	text	@aiko リリースノートの日本語を、夕方までに見てもらえますか？	2026-12-26 10:35:30.173+00
130273279473614848	14	130273281524629504	130273279951765504	88323976-5e60-3794-aebc-f823169d2ef7	text	Hello, I am new here. はじめまして	2026-12-26 11:39:30.676+00
130273280715128832	1	130273280794820608	130273278370512896	813f3031-a0f4-37ea-93d0-ac6fe78599b3	text	来月の連休、屋久島に行きませんか？木霊に会えるかもしれません。	2026-12-26 06:19:30.173+00
130273280715128832	2	130273280811597824	130273279318425600	09123016-5698-3a32-9e4d-c1d6b7006ffe	text	Yes!! I have wanted to see the moss forest for years.	2026-12-26 06:27:30.173+00
130273280715128832	3	130273280849346560	130273275820376064	5b70ce6a-c260-3ca7-99ad-4cd07e17dffc	text	行きたい！白谷雲水峡なら、初めてでも歩けますよね。	2026-12-26 06:34:30.173+00
130273280715128832	4	130273280895483904	130273278370512896	12fb9d14-ada6-3124-bb82-d2b80206547d	text	はい、往復で4時間くらいです。雨具は忘れずに ☔	2026-12-26 06:41:30.173+00
130273280715128832	5	130273280945815552	130273279318425600	43d9443a-2a54-33b9-a893-bfc7021e275a	text	They say it rains 35 days a month there 😄	2026-12-26 06:49:30.173+00
130273280715128832	6	130273280975175680	130273275820376064	3c4ee0d8-572d-3d0e-a54b-990218b1a48d	text	宿は私が予約します。3人で2泊、金曜の朝出発でいい？	2026-12-26 06:55:30.173+00
130273280715128832	7	130273280991952896	130273278370512896	4032a1d1-c741-3638-9cde-6e24f2eed945	text	お願いします！	2026-12-26 06:59:30.173+00
130273280715128832	8	130273281025507328	130273279318425600	78fd9774-7ff9-335e-adc9-5363d93da170	text	Perfect. I will bring the good thermos and far too many snacks.	2026-12-26 07:04:30.173+00
130273281092616192	1	130273281193279488	130273277279993856	71cbee36-95d4-3b9e-a3eb-0cca638588a7	text	Do you have ten minutes this afternoon to look at my slides?	2026-12-26 10:04:30.173+00
130273281092616192	2	130273281243611136	130273275820376064	c16be7e9-f26d-35db-8f61-6dd22b9c8f5c	text	Sure, 15:30 works for me.	2026-12-26 10:08:30.173+00
130273281092616192	3	130273281285554176	130273277279993856	1efe76e5-e47b-3f45-bdde-98bd85f855a5	text	Great. One question first: is「お世話になっております」right to open with?	2026-12-26 10:09:30.173+00
130273281092616192	4	130273281323302912	130273275820376064	b71f87ef-5725-358c-8b49-d6c87728265b	text	For clients, yes. For us, just「おはよう」is fine 😊	2026-12-26 10:11:30.173+00
130273281092616192	5	130273281377828864	130273277279993856	92d55b87-02cf-3d40-aed2-bb4c72c84845	text	ありがとう！See you at half past three.	2026-12-26 10:13:30.173+00
\.

COPY refresh_families (family_id, user_id, device_id, created_at, revoked_at, client, network) FROM STDIN;
130273275942010880	130273275820376064	f7159b5b-210b-4dd2-b6fe-14efff3ddc0a	2026-12-26 11:39:29.345522+00	2026-12-26 11:39:29.368976+00		
130273277317742592	130273277279993856	2ddccf40-35e7-44e6-b78e-58bd214c76d6	2026-12-26 11:39:29.673101+00	2026-12-26 11:39:29.67678+00		
130273278408261632	130273278370512896	49cfaefb-93ea-469e-bf94-7ac3f66d9611	2026-12-26 11:39:29.933055+00	2026-12-26 11:39:29.945121+00		
130273279335202816	130273279318425600	7b159b0b-02b1-43f6-a2c0-ee0fdbb88c27	2026-12-26 11:39:30.154613+00	2026-12-26 11:39:30.165437+00		
130273280014680064	130273279951765504	phone-0	2026-12-26 11:39:30.316735+00	\N	Java-http-client/25.0.3	127.0.0.1
\.

COPY refresh_tokens (hash, family_id, expires_at, used_at) FROM STDIN;
1yf_x3q5kDz3bKuSkk4xrkSjEmHY75jjp_amzO7q1J0	130273278408261632	2027-01-25 11:39:29.933055+00	\N
7DH9dHuAnA1VmM0jRW6ruVbr2Us5jB1zAMFZUTVxkYo	130273280014680064	2027-01-25 11:39:30.316735+00	\N
KvHxMfI8f--eL2eppJVS0Y4u-853MSeiuJ7qCyO3HKk	130273277317742592	2027-01-25 11:39:29.673101+00	\N
Q3XNisBkJZo2zHHPy0vPff63Fr3qxk9x3A9hhPw3HeI	130273279335202816	2027-01-25 11:39:30.154613+00	\N
UZc4lWfY-YIQCJBoVt_DBp3U2NnBHZPQYgjCC1P3H8w	130273275942010880	2027-01-25 11:39:29.345522+00	\N
\.

COPY room_events (room_id, number, after_seq, kind, user_id, by_user_id, name, at) FROM STDIN;
130273279473614848	1	13	joined	130273279951765504	\N	\N	2026-12-26 11:39:30.548367+00
\.

COPY room_members (room_id, user_id, role, joined_at, left_at, read_seq, notify, muted_until, furthest_seq) FROM STDIN;
130273279473614848	130273275820376064	owner	2026-12-26 11:39:30.187698+00	\N	11	\N	\N	\N
130273279473614848	130273277279993856	member	2026-12-26 11:39:30.187698+00	\N	10	\N	\N	\N
130273279473614848	130273278370512896	member	2026-12-26 11:39:30.187698+00	\N	13	\N	\N	\N
130273279473614848	130273279318425600	member	2026-12-26 11:39:30.187698+00	\N	12	\N	\N	\N
130273279473614848	130273279951765504	member	2026-12-26 11:39:30.548367+00	\N	13	\N	\N	\N
130273280715128832	130273275820376064	member	2026-12-26 11:39:30.483452+00	\N	6	\N	\N	\N
130273280715128832	130273278370512896	owner	2026-12-26 11:39:30.483452+00	\N	7	\N	\N	\N
130273280715128832	130273279318425600	member	2026-12-26 11:39:30.483452+00	\N	8	\N	\N	\N
130273281092616192	130273275820376064	member	2026-12-26 11:39:30.573464+00	\N	4	\N	\N	\N
130273281092616192	130273277279993856	member	2026-12-26 11:39:30.573464+00	\N	5	\N	\N	\N
\.

COPY rooms (room_id, room_type, name, name_key, direct_low, direct_high, members_count, last_seq, last_message_at, created_at, search_key, last_rev, has_details, archived_at, expired_seq, events_from, oldest_at, remote_rev) FROM STDIN;
130273279473614848	channel	general	general	\N	\N	5	14	2026-12-26 11:39:30.676+00	2026-12-26 11:39:30.187698+00	\ngeneral\n	0	t	\N	0	\N	\N	0
130273280715128832	group	屋久島 Yakushima trip	屋久島 yakushima trip	\N	\N	3	8	2026-12-26 07:04:30.173+00	2026-12-26 11:39:30.483452+00	\n屋久島 yakushima trip\n	0	f	\N	0	\N	\N	0
130273281092616192	direct	\N	\N	130273275820376064	130273277279993856	2	5	2026-12-26 10:13:30.173+00	2026-12-26 11:39:30.573464+00	\N	0	f	\N	0	\N	\N	0
\.

COPY team_settings (only_row, name, registration, invites, emoji, edit_window_s, max_file_size, email_domains, retention_days, room_retention, file_quota, file_quota_per_person) FROM STDIN;
t	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N	\N
\.

COPY users (user_id, username, username_key, display_name, display_key, password_hash, is_admin, created_at, email, deactivated, former, standing_at, search_key, shown_at, is_bot) FROM STDIN;
130273275820376064	aiko	aiko	Aiko Mori	aiko mori	$argon2id$v=19$m=19456,t=2,p=1$G/UGWaHYD3q/WK4T4QdiKQ$1mTYMaxn+CWyZzPh9+1TcYXseWV8MFCENc49pfbg0i4	t	2026-12-26 11:39:29.318942+00	\N	f	f	\N	\naiko mori\naiko\n	\N	f
130273277279993856	ben	ben	Ben Carter	ben carter	$argon2id$v=19$m=19456,t=2,p=1$eRcmpSKnoGibGKxAJZcgJA$Y4wdJAD8eWjrxGnKQaA32pkvXxSpw4vs5cuASPVDrFw	f	2026-12-26 11:39:29.664049+00	\N	f	f	\N	\nben carter\nben\n	\N	f
130273278370512896	haru	haru	佐藤 陽	佐藤 陽	$argon2id$v=19$m=19456,t=2,p=1$+adH8WizO+2rDD0q+BOIgg$hCVMa6Ade63Aee3m0BPaLLkOojrw19/YwTGxx39i3io	f	2026-12-26 11:39:29.924101+00	\N	f	f	\N	\n佐藤 陽\n佐藤陽\nharu\n	\N	f
130273279318425600	mei	mei	Mei Lin	mei lin	$argon2id$v=19$m=19456,t=2,p=1$Rel6ZzUqUBw5LQpDE3bKXQ$+m4Qu17XJTihV6qdDurLGKxd2WyjLQB+dwveVVqZIS0	f	2026-12-26 11:39:30.150245+00	\N	f	f	\N	\nmei lin\nmei\n	\N	f
130273279951765504	mika	mika	Newcomer	newcomer	$argon2id$v=19$m=19456,t=2,p=1$GjP79dopjnJfaC1PWvbJpQ$1Xc5J6NuGGChiBrH0meBagB6vUuz79Xi8TIsJ8wvQHI	f	2026-12-26 11:39:30.301144+00	\N	f	f	\N	\nnewcomer\nmika\n	\N	f
\.

RESET session_replication_role;
