import type { KodamaApi } from "@kodama/client";

export async function printResults(api: KodamaApi, question: string) {
  const { messages, closeMatches = [] } = await api.search(question, { close: true });
  for (const result of [...messages, ...closeMatches]) {
    console.log(result.content, result.fileMatches?.[0]?.excerpt);
  }
}
