// Converts the examples of the OpenAPI description to the format of docs/wire/http.json.
import { jsonContent, operations, resolve } from "./schemas.mjs";

/**
 * Returns the text of a file with a case for each example of a JSON request and of a successful
 * JSON response. An operation that lacks an example of one of its bodies has no case.
 */
export function wireExamples(api) {
  const cases = operations(api)
    .filter(({ deprecated }) => !deprecated)
    .flatMap((operation) => casesOf(api, operation));
  return `${JSON.stringify(cases, null, 2)}\n`;
}

function casesOf(api, { operationId, requestBody, responses }) {
  const examplesOf = (body) => {
    const content = jsonContent(api, body);
    return content
      ? Object.entries(content.examples ?? {}).map(([name, one]) => [name, resolve(api, one).value])
      : [[]];
  };
  const [status, response] = Object.entries(responses).find(([code]) => code.startsWith("2")) ?? [];
  // The format has no field for a response of another media type.
  if (!jsonContent(api, resolve(api, response)?.content ? response : requestBody)) {
    return [];
  }
  return examplesOf(requestBody).flatMap(([requestName, request]) =>
    examplesOf(response).map(([answerName, answer]) => ({
      operation: operationId,
      case: [requestName, answerName].filter(Boolean).join(", "),
      request,
      status: Number(status),
      answer,
    })),
  );
}
