import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enConfig";

export const texts: Translated<typeof english> = {
  "config.save": "保存",
  "config.saved": "保存しました",
  "config.locked": "サーバーの設定ファイルで固定されています",
  "config.problems": "保存済みの設定の一部が適用されていません：",
  "config.rejected": "この設定は受け付けられませんでした：",
  "config.secret.stored": "保存済みです。接続先や暗号化を変更する場合は、再入力してください。",
  "config.secret.remove": "保存済みの値を削除",
};
