import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "admin.erase.title": "{name}さんを削除しますか？",
  "team.name": "チーム名",
  "admin.archive": "アーカイブ",
  "admin.archive.title": "{name}をアーカイブしますか？",
  "admin.archive.hint":
    "引き続き閲覧と検索はできますが、だれも書き込めなくなります。あとで元に戻せます。",
  "admin.restore": "アーカイブを解除",
  "admin.delete": "削除",
  "admin.delete.title": "{name}を削除しますか？",
  "admin.delete.hint": "すべてのメッセージが全員の画面から削除されます。元に戻せません。",
};
