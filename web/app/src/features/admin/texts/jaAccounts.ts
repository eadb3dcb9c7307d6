import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enAccounts";

export const texts: Translated<typeof english> = {
  "config.ldap.client-certificate": "クライアント証明書（PEM）",
  "config.ldap.client-key": "クライアント秘密鍵（PEM）",
  "config.ldap.relink-by": "移行後のアカウント再連携",
  "config.ldap.relink-by.hint":
    "エントリがなくなったアカウントを新しいエントリと照合します。同期後はオフに戻してください。",
  "config.scim": "SCIMの設定",
  "config.scim.link-by": "ローカルアカウントとの照合",
  "config.scim.link-by.hint": "誤って一致すると、アカウントとメッセージが別の人に渡ります。",
  "config.scim.restore": "削除されたユーザーを復元",
  "config.scim.restore.hint":
    "externalIdが同じユーザーに以前のアカウントを割り当てます。プロバイダーがIDを再利用しない場合のみ使用してください。",
  "editAccount.name": "表示名を編集",
  "editAccount.title": "名前とメールアドレスを編集",
  "editAccount.username.hint":
    "ユーザーは新しい名前でログインします。以前の名前は予約されたままで、メンションも引き続き機能します。",
  "editAccount.email.hint":
    "確認メールは送信されません。このアドレスでパスワードを再設定できるため、よく確かめてください。",
  "editAccount.directory":
    "LDAPまたはSCIMで管理されているアカウントでは、ディレクトリの値で上書きされることがあります。",
  "editAccount.refused":
    "アップグレード中、またはサーバー設定で管理者として指定されている間は、ユーザー名を変更できません。",
};
