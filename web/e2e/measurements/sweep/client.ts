// Performs the `ts` steps of `./kodama bench sweep` with the TypeScript client.
import { KodamaClient, type Timeline, TokenSession } from "@kodama/client";
import { baseUrl, type Step, serve } from "./serve.ts";

interface Observable<T> {
  get(): T;
  subscribe(listener: () => void): () => void;
}

let session: TokenSession;
let client: KodamaClient;
let timeline: Timeline;

function until<T>(state: Observable<T>, isDone: (value: T) => boolean): Promise<void> {
  return new Promise((resolve) => {
    const check = () => {
      if (isDone(state.get())) {
        unsubscribe();
        resolve();
      }
    };
    const unsubscribe = state.subscribe(check);
    check();
  });
}

async function timelineLoaded(): Promise<void> {
  await until(timeline, ({ status }) => status !== "loading");
  const { error, messages } = timeline.get();
  if (error || messages.length === 0) {
    throw error ?? new Error("The timeline is empty.");
  }
}

async function perform({ operation, argument, token }: Step): Promise<unknown> {
  switch (operation) {
    case "connect":
      session = await TokenSession.open({ baseUrl, token: async () => token });
      client = new KodamaClient({ session });
      client.start();
      return until(client.connection, ({ status }) => status === "online");
    case "rooms":
      return session.api.rooms({ limit: 500 });
    case "search":
      return session.api.search(argument);
    case "timeline":
      timeline = client.timeline(argument);
      return timelineLoaded();
    case "loadBefore":
      return timeline.loadBefore().then(timelineLoaded);
    case "loadAround":
      return timeline.loadAround(Number(argument)).then(timelineLoaded);
    case "send":
      return client.acked(client.send(argument, "Hello").clientId);
    case "close":
      return client.close();
    default:
      throw new Error(`Unknown operation ${operation}`);
  }
}

await serve(async (step) => {
  const start = performance.now();
  await perform(step);
  return performance.now() - start;
});
process.exit();
