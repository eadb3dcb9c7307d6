import { randomUUID } from "node:crypto";
import { createRequire } from "node:module";
import type { Block, Inline } from "@kodama/chat/markdown";
import { parseMarkdown } from "@kodama/chat/markdown/parser";
import type { Message } from "@kodama/client";
import { account } from "../src/accounts.js";
import { message, Visitor } from "../src/browser.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, test } from "../src/test.js";

const url = sharedServer.url;

interface Payload {
  readonly action?: string;
  readonly sender?: { readonly login: string };
  readonly repository?: { readonly full_name: string };
  readonly organization?: { readonly login: string };
}

type Examples = readonly { readonly name: string; readonly examples: readonly Payload[] }[];

/** GitHub.com, and the versions of GitHub Enterprise Server that the package covers. */
const SITES = ["api.github.com", "ghes-31", "ghes-32", "ghes-33", "ghes-34", "ghes-35"];

function examplesOf(site: string) {
  const events: Examples = createRequire(import.meta.url)(
    `@octokit/webhooks-examples/${site}/index.json`,
  );
  return events.flatMap(({ name, examples }) =>
    examples.map((payload) => ({ event: name, payload, id: randomUUID() })),
  );
}

async function connect() {
  const ann = await account(url, "Ann");
  const { roomId } = await ann.api.createRoom({ roomType: "group", name: "Code" });
  const webhook = await ann.api.makeWebhook(roomId, "GitHub");
  let afterSeq = 0;
  return {
    ann,
    roomId,
    async deliver(event: string, payload: object, id: string = randomUUID(), asForm = false) {
      const json = JSON.stringify(payload);
      const response = await fetch(webhook.url, {
        method: "POST",
        headers: {
          "Content-Type": asForm ? "application/x-www-form-urlencoded" : "application/json",
          "X-GitHub-Event": event,
          "X-GitHub-Delivery": id,
        },
        body: asForm ? new URLSearchParams({ payload: json }).toString() : json,
      });
      expect(`${response.status} ${await response.text()}`, event).toBe("200 ok");
    },
    /** Returns the messages since the last call. A marker proves that none is still on its way. */
    async newMessages() {
      await fetch(webhook.url, { method: "POST", body: '{"text": "marker"}' });
      const found: Message[] = [];
      await expect
        .poll(async () => {
          found.push(...(await ann.api.messages(roomId, { afterSeq })).messages);
          afterSeq = found.at(-1)?.seq ?? afterSeq;
          return found.at(-1)?.content;
        })
        .toBe("marker");
      return found.slice(0, -1);
    },
  };
}

/** Returns all nodes of a message, as the web app and the widget parse it. */
function nodesOf(content: string): readonly (Block | Inline)[] {
  const flatten = (node: Block | Inline): (Block | Inline)[] => [
    node,
    ...("children" in node ? node.children.flatMap(flatten) : []),
  ];
  return parseMarkdown(content).blocks.flatMap(flatten);
}

const linksOf = (content: string) =>
  nodesOf(content).flatMap((node) => (node.kind === "link" ? [node.href] : []));

for (const site of SITES) {
  test(`accepts all examples of ${site} as JSON and as a form, once`, async () => {
    const examples = examplesOf(site);
    const room = await connect();
    const contents = async () => (await room.newMessages()).map(({ content }) => content);

    for (const { event, payload, id } of examples) {
      await room.deliver(event, payload, id);
    }
    const fromJson = await contents();
    for (const { event, payload } of examples) {
      await room.deliver(event, payload, randomUUID(), true);
    }
    expect(fromJson).not.toEqual([]);
    expect(await contents()).toEqual(fromJson);

    for (const { event, payload, id } of examples) {
      await room.deliver(event, payload, id);
    }
    expect(await contents()).toEqual([]);
  });
}

test("names the actor and the repository, and has a link", async () => {
  const room = await connect();
  const posting = new Set<string>();
  // The examples of a review are all empty, which posts nothing.
  const examples = examplesOf("api.github.com").map((example) =>
    "review" in example.payload
      ? {
          ...example,
          payload: {
            ...example.payload,
            review: { ...(example.payload.review as object), state: "approved" },
          },
        }
      : example,
  );

  for (const [event, group] of groupByEvent(examples)) {
    for (const { payload } of group) {
      await room.deliver(event, payload);
    }
    for (const { content } of await room.newMessages()) {
      posting.add(event);
      const namesOrigin = group.some(
        ({ payload: { sender, repository, organization } }) =>
          content.includes(`${sender?.login}`) &&
          content.includes(`${repository?.full_name ?? organization?.login}`),
      );
      expect(namesOrigin, content).toBe(true);
      expect(linksOf(content), content).toEqual([expect.stringMatching(/^https:\/\//)]);
    }
  }

  expect([...posting].join(" ")).toBe(
    "commit_comment deployment_status discussion discussion_comment issue_comment issues ping " +
      "pull_request pull_request_review pull_request_review_comment push release workflow_run",
  );
});

function groupByEvent<T extends { readonly event: string }>(examples: readonly T[]) {
  const events = new Set(examples.map(({ event }) => event));
  return [...events].map((name) => [name, examples.filter(({ event }) => event === name)] as const);
}

const SYNTAX = [
  ...'   a1日😀@*_~`´\\[]()|-:"\n',
  ..."@all,＠here,<!channel>,#general,**,__,~~,``,```,](,![,- [ ] ,1. ,> ,|-|,:tada:".split(","),
  ..."https://evil.test/,[a](https://evil.test),mailto:a@evil.test,tel:1".split(","),
];

test("shows random Markdown in names, titles and commit messages as it was written", async () => {
  const room = await connect();
  let state = 20_270_104;
  const random = (bound: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
  // Short enough not to be truncated.
  const text = () =>
    `${Array.from({ length: 1 + random(8) }, () => SYNTAX[random(SYNTAX.length)]).join("")}`
      .replace(/\s+/g, " ")
      .replace(/^(.{0,45}).*/u, "$1")
      .trim() || "a";
  const link = "https://git.test/a_(b)";
  const expected: string[] = [];

  for (let i = 0; i < 150; i++) {
    const [login, repository, branch, title, body] = [text(), text(), text(), text(), text()];
    const origin = { sender: { login }, repository: { full_name: repository } };
    await room.deliver("push", {
      ...origin,
      ref: `refs/heads/${branch}`,
      compare: link,
      commits: [{ message: body }, { id: "abcdef01", message: title }],
    });
    await room.deliver("issue_comment", {
      ...origin,
      action: "created",
      issue: { number: 8, title },
      comment: { body: ` ${body}`, html_url: link },
    });
    expected.push(
      `${login} pushed 2 commits to ${branch} in ${repository}abcdef0 ${title}${body}`,
      `${login} commented on issue ${repository}#8: ${title}${body}`,
    );
  }

  const messages = await room.newMessages();
  expect(messages).toHaveLength(expected.length);
  for (const [index, { content, mentions = [] }] of messages.entries()) {
    const nodes = nodesOf(content);
    const shown = nodes.map((node) => ("text" in node ? node.text : "")).join("");
    const structure = nodes.map(({ kind }) => kind).filter((kind) => !/text|code|break/.test(kind));
    expect(shown, content).toBe(expected[index]);
    expect(structure, content).toEqual(["paragraph", "link", "quote", "paragraph"]);
    expect(linksOf(content), content).toEqual(["https://git.test/a_%28b%29"]);
    expect(mentions, content).toEqual([]);
  }
});

test("shows an event in the web app", async () => {
  const room = await connect();
  const here = await Visitor.open(url);
  await here.openSignedIn(room.ann, `/r/${room.roomId}`);

  await room.deliver("issues", {
    action: "opened",
    sender: { login: "mona" },
    repository: { full_name: "acme/shop" },
    issue: { number: 8, title: "Checkout fails @all", html_url: "https://git.test/issues/8" },
  });

  const shown = message(here.page, "mona opened issue acme/shop#8: Checkout fails @all");
  const link = shown.getByRole("link", { name: "acme/shop#8" });
  await expect(link).toHaveAttribute("href", "https://git.test/issues/8");
});
