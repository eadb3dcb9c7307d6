import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./en";

export const texts: Translated<typeof english> = {
  "auth.signIn": "ログイン",
  "auth.signIn.title": "おかえりなさい",
  "auth.register": "アカウントを作成",
  "auth.register.title": "アカウントを作成",
  "auth.username": "ユーザー名",
  "auth.username.hint": "文字、数字、. _ - が使えます。ほかの人があなたを探すときの名前です",
  "auth.password": "パスワード",
  "auth.password.hint": "8文字以上",
  "auth.password.show": "パスワードを表示",
  "auth.password.hide": "パスワードを隠す",
  "auth.displayName": "表示名",
  "auth.displayName.hint": "任意。画面に表示される名前です",
  "auth.toRegister": "はじめての方は",
  "auth.toSignIn": "アカウントをお持ちの方は",
  "auth.working": "お待ちください…",
  "auth.ended": "ログアウトされました。もう一度ログインしてください。",
  "auth.forgotten": "パスワードをお忘れですか？",
  "auth.closed": "このサーバーは招待制です",
  "auth.closed.hint":
    "すでに参加している人に、招待を頼んでください。届いたリンクからアカウントを作成できます。",
  "auth.closed.short": "はじめての方は、すでに参加している人に招待を頼んでください。",
  "sso.or": "または",
  "sso.with": "{name}でログイン",
  "twoFactor.title": "二要素認証",
  "twoFactor.code": "確認コード",
  "twoFactor.code.hint": "認証アプリに表示されている6桁の数字か、リカバリーコード",
  "twoFactor.back": "戻る",
  "passkey.instead": "パスワードの代わりにパスキーを使う",
  "passkey.use": "パスキーでログイン",
};
