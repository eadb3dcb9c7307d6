import type { Translated } from "../../../i18n/dictionary";
import type { texts as english } from "./enCalls";

export const texts: Translated<typeof english> = {
  "adminCalls.insecure":
    "このページはHTTP接続のため、ブラウザーでマイクとカメラを使えません。http.acme-domain などでHTTPSを設定してください。",
  "relay.title": "TURN中継サーバー",
  "relay.hint":
    "異なるネットワーク間の通話には、多くの場合、中継サーバーが必要です。テストはこのブラウザーからデータを送るため、社外のネットワークからも実行してください。",
  "relay.test": "中継をテスト",
  "relay.testing": "テスト中です。15秒ほどかかることがあります。",
  "relay.results": "テスト結果",
  "relay.off": "中継サーバーは設定されていません",
  "relay.off.hint":
    "同じネットワーク内では通話できますが、異なるネットワーク間ではつながらないことがあります。calls.turn-urls と calls.turn-secret を指定し、サーバーを再起動してください。Debianパッケージでは sudo kodama-relay enable HOST で設定できます。",
  "relay.working": "データを中継できました",
  "relay.unreachable": "中継サーバーに接続できません",
  "relay.unreachable.hint":
    "coturnが起動していること、ホスト名が正しいこと、ファイアウォールでこのポートとプロトコルが許可されていることを確認してください。turns: のURLには有効な証明書も必要です。",
  "relay.rejected": "中継サーバーで認証できませんでした",
  "relay.rejected.hint":
    "calls.turn-secret がcoturnの static-auth-secret と一致していること、両方のサーバーの時刻が正しいことを確認してください。",
  "relay.full": "中継サーバーに空きがありません",
  "relay.full.hint":
    "coturnの user-quota と total-quota を増やすか、ポートの範囲を広げてください。IPアドレスが変わった場合は、coturnを再起動してください。",
  "relay.blocked": "中継用のポートが遮断されています",
  "relay.blocked.hint":
    "認証には成功しましたが、データが届きません。中継用のUDPポート（既定では49152〜65535）を、中継サーバー自身からの通信も含めて許可してください。NATの内側では、coturnの allowed-peer-ip に自身のプライベートアドレスを指定します。",
  "relay.failed": "テストに失敗しました",
  "relay.failed.hint":
    "URLとcoturnのログ、このブラウザーでWebRTCが有効かどうかを確認してください。",
  "meetingLinks.title": "大人数の会議",
  "meetingLinks.hint":
    "Jitsiなどの外部サービスで会議を始められるようにします。通話と同じように呼び出します。",
  "meetingLinks.template": "会議リンクのテンプレート",
  "meetingLinks.template.hint":
    "{id} は会議ごとにランダムなIDに置き換わります。空にすると会議リンクはオフになります。",
  "meetingLinks.invalid": "https:// または http:// で始まり、{id} を含むURLを入力してください。",
  "meetingLinks.on": "会議リンクをオンにしました。",
  "meetingLinks.off": "会議リンクをオフにしました。",
};
