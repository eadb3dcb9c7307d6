import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enDirectory";

export const texts: Translated<typeof english> = {
  "groups.title": "グループ",
  "groups.search": "グループを検索",
  "groups.create": "グループを作成",
  "groups.edit": "グループを編集",
  "groups.none": "グループはまだありません",
  "groups.hint":
    "グループを使うと、複数のメンバーをまとめてメンションしたり、会話に追加したりできます。",
  "groups.actions": "{name}の操作",
  "groups.handle": "メンション名",
  "groups.handle.hint": "@{handle} でメンションできます。",
  "groups.handle.taken":
    "予約語か、ほかのユーザーやグループが使っている名前です。別の名前にしてください。",
  "groups.rooms.count": { other: "会話{count}件" },
  "groups.rooms.hint": "選んだ会話に、グループのメンバーが自動で追加されます。",
  "groups.delete.title": "{name}を削除しますか？",
  "groups.delete.hint": "このグループ経由でのみ参加していたメンバーは、その会話から外れます。",
  "groups.delete.managed":
    "このグループ経由でのみ参加していたメンバーは、その会話から外れます。連携元に残っているグループは、再び作成されることがあります。",
  "groups.managed": "メンバーは{source}で同期されています。変更は連携元で行ってください。",
  "groups.members": "{name}のメンバー",
  "groups.members.none": "メンバーはまだいません",
  "groups.members.add": "メンバーを追加",
  "groups.members.submit": "グループに追加",
  "groups.members.remove": "外す",
  "ldap.title": "LDAP・Active Directory連携",
  "ldap.off": "LDAPは設定されていません。以下にディレクトリの設定を入力してください。",
  "ldap.dryRun": "ドライラン",
  "ldap.sync": "今すぐ同期",
  "ldap.force": "強制的に同期",
  "ldap.force.title": "利用停止の上限を無視して同期しますか？",
  "ldap.force.hint": {
    other:
      "前回の実行では{count}人が利用停止の対象でした。ディレクトリを読み直し、グループの削除を含むすべての変更を反映します。",
  },
  "ldap.running": "実行中…",
  "ldap.never": "まだ同期していません。ドライランでは、反映せずに変更内容を確認できます。",
  "ldap.lastSync": "前回の同期",
  "ldap.lastDryRun": "ドライランの結果（未反映）",
  "ldap.state.done": "完了",
  "ldap.state.stopped": "中止",
  "ldap.state.failed": "失敗",
  "check.warning": "警告",
  "check.failed": "失敗",
  "check.passed": "成功",
  "ldap.stopped":
    "利用停止や削除の対象が多すぎるため、以下の変更は反映していません。ディレクトリとフィルターを確認し、意図した変更であれば強制的に同期してください。",
  "ldap.users": "ユーザー：作成{created}、更新{updated}、利用停止{deactivated}、再開{reactivated}",
  "ldap.groups": "グループ：作成{created}、更新{updated}、削除{deleted}",
  "ldap.changes": "変更内容（100件まで）",
  "ldap.problems": "問題（{count}件）",
  "ldap.problems.more": "ほか{count}件",
  "scim.title": "SCIMプロビジョニング",
  "scim.url": "SCIMのベースURL",
  "scim.url.hint": "Microsoft Entra IDやOktaなどのIDプロバイダーに設定します。",
  "scim.key": "APIキーを作成するコマンド",
  "scim.key.hint":
    "サーバーで実行し、表示されたキーをシークレットトークンとして設定します。このキーではすべての管理操作ができます。",
};
