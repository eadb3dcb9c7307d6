import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enLazy";

export const texts: Translated<typeof english> = {
  "call.title": "通話",
  "call.join": "参加",
  "call.elsewhere": "別のタブか端末で参加しています。",
  "call.back": "かけ直す",
  "call.leave": "通話から退出",
  "call.participants": "参加者",
  "call.mute": "ミュート",
  "call.unmute": "ミュートを解除",
  "call.muted": "ミュート中",
  "call.speaking": "発言中",
  "call.video.show": "映像を表示",
  "call.video.hide": "映像を隠す",
  "call.status.calling": "呼び出し中…",
  "call.status.waiting": "参加を待っています",
  "call.status.connecting": "接続中…",
  "call.status.connected": "通話中",
  "call.status.reconnecting": "再接続中…",
  "call.status.failed": "未接続",
  "call.status.meeting": "外部ミーティング",
  "call.meeting.start": "ミーティングを開始",
  "call.meeting.open": "ミーティングを開く",
  "call.meeting.ongoing": "ミーティング中",
  "call.devices": "デバイス",
  "call.device.default": "システムの既定",
  "call.speaker": "スピーカー",
  "call.microphone": "マイク",
  "call.microphone.denied":
    "マイクがブロックされているため、聞くだけで参加しています。話すには、ブラウザーのサイト設定でマイクを許可し、ミュートを解除してください。",
  "call.microphone.missing":
    "マイクが見つからないため、聞くだけで参加しています。話すには、マイクを接続し、ミュートを解除してください。",
  "call.microphone.busy":
    "マイクを起動できませんでした。マイクを使っているアプリを閉じて、ミュートを解除してください。",
  "call.camera": "カメラ",
  "call.camera.on": "カメラをオンにする",
  "call.camera.off": "カメラをオフにする",
  "call.camera.denied":
    "カメラの使用がブロックされています。ブラウザのサイト設定で許可してから、もう一度お試しください。",
  "call.camera.missing": "カメラが見つかりません。カメラを接続してから、もう一度お試しください。",
  "call.camera.busy":
    "カメラを起動できません。カメラを使用中のアプリを閉じてから、もう一度お試しください。",
  "call.screen.share": "画面を共有",
  "call.screen.stop": "共有を停止",
  "call.screen.own": "画面を共有しています",
  "call.screen.of": "{name}さんの画面",
  "call.screen.full": "全画面表示",
  "call.screen.exit": "全画面表示を終了",
  "call.screen.failed":
    "画面を共有できません。システム設定でブラウザに画面収録を許可してください。",
  "call.unreachable":
    "{names}さんに接続できません。ファイアウォールが通話を遮断している可能性があります。別のネットワークを試すか、管理者に中継（TURN）サーバーの確認を依頼してください。",
  "call.failure.insecure":
    "通話にはHTTPSが必要です。HTTPのページではマイクを使用できません。管理者にHTTPSの設定を依頼してください。",
  "call.failure.unsupported":
    "このブラウザは通話に対応していません。WebRTCを有効にするか、別のブラウザをお使いください。",
  "call.failure.declined": "相手が応答を辞退しました。",
  "call.failure.full": "この通話は満員です。参加者が退出すると参加できます。",
  "call.failure.not_allowed": "この会話では通話を開始できません。",
  "call.failure.gone": "通話が終了したか、参加する権限がなくなりました。",
  "call.failure.unavailable":
    "サーバーが通話を接続できませんでした。接続を確認してから、もう一度お試しください。",
};
