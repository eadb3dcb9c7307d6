import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enSignIn";

export const texts: Translated<typeof english> = {
  "signInPolicy.sso": "シングルサインオン",
  "signInPolicy.ssoOnly": "シングルサインオンを必須にする",
  "signInPolicy.ssoOnly.hint":
    "パスワード、LDAPのパスワード、パスキーを無効にし、それらのセッションを終了します。先に既存のアカウントをIDプロバイダーと連携してください。",
  "signInPolicy.guests": "ゲストを対象外にする",
  "signInPolicy.guests.hint": "ゲストは引き続きパスワードやパスキーを使えます。",
  "signInPolicy.emergency": "緊急用管理者",
  "signInPolicy.emergency.hint":
    "IDプロバイダーの障害などに備えて、引き続きパスワードやパスキーを使えます。",
  "signInPolicy.emergency.former": "ユーザー{id}（有効な管理者ではありません）",
  "signInPolicy.emergency.more": "さらに表示",
  "signInPolicy.registration": "シングルサインオンのユーザーを全員受け入れる",
  "signInPolicy.registration.hint":
    "IDプロバイダーが認めたユーザーは、招待なしでアカウントを作成できます。Googleなどの一般向けプロバイダーでは、先にメールのドメインを制限してください。",
  "signInPolicy.sessions": "パスワードとセッション",
  "signInPolicy.twoFactor": "二要素認証を必須にする",
  "signInPolicy.twoFactor.hint":
    "認証アプリもパスキーもないユーザーはログアウトされ、次のログイン時に設定します。シングルサインオンではIDプロバイダー側で必須にしてください。",
  "signInPolicy.twoFactor.none": "なし",
  "signInPolicy.twoFactor.admins": "管理者とユーザー管理者",
  "signInPolicy.twoFactor.everyone": "全員",
  "signInPolicy.age": "セッションの最長期間",
  "signInPolicy.age.hint":
    "12h、30dのように指定します。空欄なら無制限です。期間を過ぎたセッションは自分のものも含めてすぐに終了し、そこから接続したアシスタントも切断されます。",
  "signInPolicy.length": "パスワードの最小文字数",
  "signInPolicy.length.hint": "8〜128文字です。新しく設定するパスワードに適用されます。",
};
