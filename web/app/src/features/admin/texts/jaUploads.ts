import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enUploads";

export const texts: Translated<typeof english> = {
  "uploads.types": "許可するファイルの種類",
  "uploads.types.hint":
    "拡張子またはメディアタイプをカンマで区切って入力します。ファイル名と内容の両方を確認します。空欄の場合はすべて許可します。",
  "uploads.clamd": "ウイルススキャナー（ClamAV）",
  "uploads.clamd.hint":
    "clamd のソケットのパス、または HOST:PORT を入力します。既存のファイルは次回のダウンロード時にスキャンします。空欄の場合はスキャンしません。",
  "uploads.size": "スキャンする最大サイズ",
  "uploads.size.hint":
    "スキャンが有効な間、これより大きいファイルはアップロードもダウンロードもできません。clamd.conf の MaxFileSize 以下にしてください。",
  "uploads.timeout": "スキャンのタイムアウト",
  "uploads.test": "スキャナーをテスト",
  "uploads.test.ok": "スキャナーは正常に動作しています。",
  "uploads.test.failed": "スキャナーのテストに失敗しました。",
  "uploads.test.limits":
    "clamd は上限を超えたファイルを検査せずに通過させます。clamd.conf に「AlertExceedsMax yes」を追加して clamd を再起動してください。",
};
