import { ProblemError } from "@kodama/client";

/**
 * Sends a request that names a language, and repeats it in English if it is invalid. During a
 * rolling upgrade, it can reach a server of 0.3.0, which rejects the languages that it lacks.
 */
export async function withLanguage<T>(
  language: string,
  send: (language: string) => Promise<T>,
): Promise<T> {
  try {
    return await send(language);
  } catch (error) {
    if (language !== "en" && error instanceof ProblemError && error.code === "invalid") {
      return send("en");
    }
    throw error;
  }
}
