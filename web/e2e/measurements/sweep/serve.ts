import { createInterface } from "node:readline";

/** A step of the operation tables of `./kodama bench sweep`, with its caller's access token. */
export interface Step {
  readonly operation: string;
  readonly argument: string;
  readonly token: string;
}

/** The address of the server under test. */
export const baseUrl = process.argv[2] ?? "";

/**
 * Reads one step per line from standard input, and writes its time or its error to standard output.
 * `perform` returns milliseconds.
 */
export async function serve(perform: (step: Step) => Promise<number>): Promise<void> {
  for await (const line of createInterface({ input: process.stdin })) {
    const reply = await perform(JSON.parse(line) as Step).then(
      (ms) => ({ ms }),
      (error: unknown) => ({ error: String(error) }),
    );
    process.stdout.write(`${JSON.stringify(reply)}\n`);
  }
}
