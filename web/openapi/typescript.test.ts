import { expect, test } from "vitest";
import { parse } from "yaml";
import { typescript } from "./typescript.mjs";

const API = parse(`
paths:
  /notes:
    get:
      operationId: listNotes
      responses:
        "200":
          content:
            application/json:
              schema:
                required: [notes]
                properties:
                  notes: {type: array, items: {$ref: "#/components/schemas/Note"}}
components:
  schemas:
    Id: {type: string, description: A number.}
    Note:
      type: object
      description: A note, such as \`*/*\`.
      required: [note_id]
      properties:
        note_id: {$ref: "#/components/schemas/Id"}
        due_at: {type: [string, "null"], description: Needs \`note_id\`.}
        colors: {type: array, items: {enum: [light_red, blue]}}
        done: {type: boolean, x-const: true}
`);

const generate = (table: object) => typescript(API, table).replace(/^\/\/.*\n/gm, "");

test("a response type has camelCase fields, descriptions and the listed names", () => {
  expect(generate({ responses: { Memo: "Note", MemoPage: "listNotes:200" } })).toBe(`
/** A note, such as \`*\\/*\`. */
export interface Memo {
  readonly noteId: string;
  /** Needs \`noteId\`. */
  readonly dueAt?: string | null;
  readonly colors?: readonly ("light_red" | "blue")[];
  readonly done?: true;
}

export interface MemoPage {
  readonly notes: readonly Memo[];
}
`);
});

test("an optional field of a request accepts undefined instead of null", () => {
  expect(generate({ requests: { NewNote: "Note" } })).toContain("dueAt?: string | undefined;");
});

test.each([
  ["Note.tags[]", "docs/openapi has no schema at Note.tags[]"],
  ["listNotes:201", "docs/openapi has no schema at listNotes:201"],
  [{ from: "Note", optional: ["noteId"] }, "The schema of Memo has no field noteId"],
  [{ from: "Note", extends: "Base" }, "Memo extends Base, which has no entry"],
])("a faulty entry is rejected: %j", (entry, message) => {
  expect(() => generate({ responses: { Memo: entry } })).toThrow(message);
});

test("a schema of an object is exported under its own name unless it is listed", () => {
  expect(generate({}).match(/^export .*/gm)).toEqual(["export interface Note {"]);
  expect(generate({ unexported: "Note" })).toBe("");
});

test("a schema that only requests have is a request type", () => {
  const post = { operationId: "addNote", requestBody: { $ref: "#/components/schemas/Note" } };

  expect(typescript({ ...API, paths: { "/notes": { post } } }, {})).toContain(
    "dueAt?: string | undefined;",
  );
  expect(typescript({ ...API, paths: { ...API.paths, "/other": { post } } }, {})).toContain(
    "dueAt?: string | null;",
  );
});

test("a schema cannot take the name of a listed type", () => {
  expect(() => generate({ responses: { Note: "listNotes:200" } })).toThrow("Rename the schema");
});
