import { expect, test } from "vitest";
import { wireExamples } from "./examples.mjs";

const json = (examples?: object) => ({ content: { "application/json": { examples } } });
const REQUEST = json({ short: { value: { text: "a" } }, long: { value: { text: "abc" } } });

function casesOf(requestBody: object | undefined, responses: object) {
  const post = { operationId: "addNote", requestBody, responses };
  return JSON.parse(wireExamples({ paths: { "/notes": { parameters: [], post } } }));
}

test("each example of a request is paired with each example of the successful response", () => {
  const common = { operation: "addNote", status: 201, answer: { note_id: "1" } };

  expect(casesOf(REQUEST, { 201: json({ added: { value: common.answer } }), 422: {} })).toEqual([
    { ...common, case: "short, added", request: { text: "a" } },
    { ...common, case: "long, added", request: { text: "abc" } },
  ]);
  expect(casesOf(REQUEST, { 204: {} })).toHaveLength(2);
});

test("an operation has no case without a JSON body, or without an example of one", () => {
  expect(casesOf(undefined, { 204: {} })).toEqual([]);
  expect(casesOf(REQUEST, { 200: json() })).toEqual([]);
  expect(casesOf(REQUEST, { 200: { content: { "text/plain": {} } } })).toEqual([]);
  expect(casesOf(json(), { 204: {} })).toEqual([]);
});
