import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enPermissions";

export const texts: Translated<typeof english> = {
  "permissions.hint":
    "操作ごとに、実行できる人を選びます。「許可しない」以外の操作は、管理者も実行できます。",
  "permissions.everyone": "全員",
  "permissions.groups": "選択したグループ",
  "permissions.admins": "管理者",
  "permissions.nobody": "許可しない",
  "permissions.inherit": "メンバーの招待と同じ",
  "permissions.groups.for": "グループ: {permission}",
  "permissions.groups.search": "グループを検索",
  "permissions.groups.deleted": "削除されたグループ",
  "permissions.groups.none": "グループが未選択のため、「管理者」と同じ扱いになります。",
  "permissions.create-channels": "公開チャンネルの作成",
  "permissions.create-channels.hint": "非公開チャンネルとダイレクトメッセージは制限されません。",
  "permissions.invite-members": "メンバーの招待",
  "permissions.invite-members.hint":
    "招待では、ユーザー管理者も管理者として扱われます。権限を失った人の招待では登録できなくなります。",
  "permissions.invite-guests": "ゲストの招待",
  "permissions.invite-guests.hint": "ゲストは追加されたルームだけを閲覧できます。",
  "permissions.export-rooms": "ルームのエクスポート",
  "permissions.export-rooms.hint": "管理者によるサーバー全体のエクスポートは制限されません。",
  "permissions.add-webhooks": "Webhookの追加",
  "permissions.add-webhooks.hint": "既存の受信・送信Webhookは引き続き動作します。",
  "permissions.connect-assistants": "AIアシスタントの接続",
  "permissions.connect-assistants.hint": "権限を失った人のアシスタントは停止します。",
};
