import type { BotView } from "@kodama/client";
import { tabId } from "@kodama/ui/browser";
import { useChat } from "../../chat/context";
import { Blocks } from "../blocks/Blocks";
import { useBlockValues } from "../blocks/blockValues";

/** The content of a bot's Home tab. */
export default function HomeView({ view: { viewId, blocks } }: { readonly view: BotView }) {
  const { api } = useChat().client;
  const { values, onChange } = useBlockValues(viewId, blocks);
  return (
    <div className="mx-auto max-w-3xl px-4 py-5 md:px-6">
      <Blocks
        stateKey={viewId}
        blocks={blocks}
        values={values}
        onChange={onChange}
        onAction={(action) => api.views.act(viewId, { ...action, tabId: tabId() })}
      />
    </div>
  );
}
