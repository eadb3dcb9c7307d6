/**
 * Kana readings of keywords that emojibase has only in kanji. Users also search in kana, especially
 * before IME conversion.
 */
export const READINGS: ReadonlyMap<string, string> = new Map(
  (
    "了解りょうかい 乾杯かんぱい 拍手はくしゅ 笑顔えがお 謝罪しゃざい 電車でんしゃ 電話でんわ 病気びょうき 風邪かぜ 天気てんき " +
    "雨あめ 雪ゆき 花はな 桜さくら 犬いぬ 魚さかな 寿司すし 弁当べんとう 朝食ちょうしょく 食事しょくじ 酒さけ 日本酒にほんしゅ " +
    "紅茶こうちゃ 富士山ふじさん 新幹線しんかんせん 飛行機ひこうき 自転車じてんしゃ 車くるま 家いえ 会社かいしゃ 時間じかん " +
    "時計とけい 予定よてい 誕生日たんじょうび 正月しょうがつ 花火はなび 応援おうえん 注意ちゅうい 警告けいこく 質問しつもん " +
    "爆笑ばくしょう 涙なみだ 汗あせ 敬礼けいれい 握手あくしゅ 勝利しょうり 優勝ゆうしょう 星ほし " +
    "月つき 太陽たいよう 愛あい 鍵かぎ 写真しゃしん 音楽おんがく 本ほん 手紙てがみ 荷物にもつ " +
    "感謝かんしゃ 確認かくにん 完了かんりょう"
  )
    .split(" ")
    .map((pair) => {
      const kana = pair.search(/[ぁ-ん]+$/);
      return [pair.slice(0, kana), pair.slice(kana)];
    }),
);
