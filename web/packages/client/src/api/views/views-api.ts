import { withQuery } from "../../http/http-client.js";
import { toWire } from "../../http/json.js";
import type { CallOptions } from "../../http/types.js";
import { ApiBase } from "../api-base.js";
import type {
  BlockAction,
  BotHome,
  BotTab,
  BotView,
  ViewClosing,
  ViewSubmission,
  ViewSubmissionResult,
} from "../schemas.js";

const viewPath = (viewId: string) => `/views/${encodeURIComponent(viewId)}`;
const homePath = (botId: string) => `/bots/${encodeURIComponent(botId)}/home`;

/** Modals and Home tabs of Slack bots. Fetch them again after the `state` events `views` and `home`. */
export class ViewsApi extends ApiBase {
  /** Returns the open views of the interactions that had this `tabId`. Show the last one. */
  list(tabId?: string, options?: CallOptions): Promise<readonly BotView[]> {
    return this.http.list(withQuery("/views", { tab_id: tabId }), "views", options);
  }

  /** Uses a control. Not idempotent: each call reaches the bot. */
  act(viewId: string, action: BlockAction, options?: CallOptions): Promise<void> {
    return this.http.post(`${viewPath(viewId)}/actions`, toWire(action), options);
  }

  /** Rejects with `changed` if the view was updated or is being submitted, or with `bot_failed`. */
  submit(
    viewId: string,
    submission: ViewSubmission,
    options?: CallOptions,
  ): Promise<ViewSubmissionResult> {
    return this.http.post(`${viewPath(viewId)}/submit`, submission, options);
  }

  /** Closes a view, even if its bot is offline. */
  close(viewId: string, closing: ViewClosing = {}, options?: CallOptions): Promise<void> {
    return this.http.post(`${viewPath(viewId)}/close`, closing, options);
  }

  /** Returns a bot's tabs and the caller's Home view. */
  home(botId: string, options?: CallOptions): Promise<BotHome> {
    return this.http.get(homePath(botId), options);
  }

  /** Notifies a bot that the caller has opened a tab of their direct room. */
  openTab(botId: string, tab: BotTab, options?: CallOptions): Promise<void> {
    return this.http.post(homePath(botId), { tab }, options);
  }
}
