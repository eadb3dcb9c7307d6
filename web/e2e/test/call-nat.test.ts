import { createHmac } from "node:crypto";
import type { IceServer } from "@kodama/client";
import type { Page } from "@playwright/test";
import { type Account, account } from "../src/accounts.js";
import { button, Visitor } from "../src/browser.js";
import {
  callBar,
  connectCall,
  expectAudioBetween,
  expectMedia,
  peerStats,
  turnOnCamera,
} from "../src/calls.js";
import { closeBrowser } from "../src/chromium.js";
import { skipIfMissing } from "../src/executables.js";
import { launchChromium } from "../src/network/browsers.js";
import {
  type CoturnOptions,
  RELAY_ADDRESS,
  RELAY_FLAGS,
  RELAY_PORT,
  startCoturn,
} from "../src/network/coturn.js";
import type { Host } from "../src/network/host.js";
import { Network, PUBLIC_PREFIX } from "../src/network/network.js";
import { callScenario } from "../src/network/scenario.js";
import { checkScreen, openAdminPage } from "../src/screens.js";
import { KodamaServer, TURN_SECRET } from "../src/server.js";
import { sharedServer } from "../src/shared-server.js";
import { expect, onTestFinished, test } from "../src/test.js";
import { visitors } from "../src/visitors.js";

const visit = visitors();

/** Returns the types of the two candidates that carry the page's call. */
async function route(page: Page) {
  return (await peerStats(page)).flatMap(({ localType, remoteType }) => [localType, remoteType]);
}

/** Runs the relay test and expects one result for each pattern. */
async function expectResults(page: Page, ...patterns: RegExp[]): Promise<void> {
  await openAdminPage(page, "Integrations", "Calls");
  await button(page, "Test relay").click();
  const results = page.getByRole("list", { name: "Test results" });
  await results.waitFor({ timeout: 90_000 });
  await expect
    .poll(() => results.getByRole("listitem").allTextContents())
    .toEqual(patterns.map((pattern) => expect.stringMatching(pattern)));
}

test("without a relay, the test explains how to set one up", async () => {
  const page = await visit({ username: sharedServer.admin }, "/manage");
  await expectResults(page, /No relay is configured.*calls\.turn-urls/);
  await checkScreen(page, "relay-off");
});

test.describe("calls across NATs", () => {
  skipIfMissing("namespaces", "coturn");
  let server: KodamaServer;
  let admin: Account;

  test.beforeAll(async () => {
    server = await KodamaServer.start(...RELAY_FLAGS);
    admin = await account(server.url, "Ada");
  });

  test.afterAll(() => server?.close());

  test("relays audio and video between symmetric NATs", async () => {
    const { network, ann, ken, open } = await callScenario(server.url);
    await startCoturn(network);
    const here = await open(ann, (await network.addLan()).computer);
    const there = await open(ken, (await network.addLan()).computer);

    await connectCall(here, there);
    await turnOnCamera(here);
    await expectMedia(there, "cameraFrames");

    await expect.poll(() => route(here)).toContain("relay");
  });

  test("relays with static credentials", async () => {
    const hosted = await KodamaServer.start(...RELAY_FLAGS, "--calls.turn-username=team");
    onTestFinished(() => hosted.close());
    const { network, ann, ken, open } = await callScenario(hosted.url);
    await startCoturn(network, { username: "team" });
    const here = await open(ann, (await network.addLan()).computer);
    const there = await open(ken, (await network.addLan()).computer);

    await connectCall(here, there);

    await expect.poll(() => route(here)).toContain("relay");
  });

  test("reaches a relay behind a forwarded port over TCP when UDP is blocked", async () => {
    const { network, ann, ken, open } = await callScenario(server.url);
    await startCoturn(network, { behindNat: true });
    const office = await network.addLan();
    await office.block("udp");
    const here = await open(ann, office.computer);
    const there = await open(ken, (await network.addLan()).computer);

    await connectCall(here, there);

    await expect
      .poll(() => peerStats(here))
      .toMatchObject([{ localType: "relay", remoteType: "relay", relayProtocol: "tcp" }]);
  });

  test("connects directly between cone NATs, and restarts ICE after a change of network", async () => {
    const { network, ann, ken, open } = await callScenario(server.url);
    await startCoturn(network);
    const { computer } = await network.addLan({ nat: "cone" });
    const here = await open(ann, computer);
    const there = await open(ken, (await network.addLan({ nat: "cone" })).computer);
    await connectCall(here, there);
    await expect.poll(() => route(here)).not.toContain("relay");
    const [before] = await peerStats(here);

    await network.addLan({ nat: "symmetric", computer });

    await expect.poll(() => route(here)).toContain("relay");
    await expectAudioBetween(here, there);
    await turnOnCamera(there);
    await expectMedia(here, "cameraFrames");
    await callBar(here).getByText("Connected", { exact: true }).waitFor();
    const [after] = await peerStats(here);
    expect(after?.index).toBe(before?.index);
    expect(after?.iceUfrag).not.toBe(before?.iceUfrag);
  });

  test.describe("the relay test", () => {
    async function openBehindNat(options: CoturnOptions) {
      const network = await Network.create();
      onTestFinished(() => network.close());
      await network.publish(server.url);
      const relay = await startCoturn(network, options);
      const lan = await network.addLan();
      const browser = await launchChromium(lan.computer);
      onTestFinished(() => closeBrowser(browser));
      const visitor = await Visitor.openIn(browser, server.url);
      onTestFinished(() => expect(visitor.consoleErrors).toEqual([]));
      await visitor.openSignedIn(admin, "/manage");
      return { page: visitor.page, relay, lan };
    }

    test("passes data through a relay that has only its listening port forwarded", async () => {
      const { page } = await openBehindNat({ behindNat: true });
      await expectResults(page, /Data passed/, /Data passed.*=tcp/);
      await checkScreen(page, "relay-working");
    });

    test("explains a wrong secret", async () => {
      const { page } = await openBehindNat({ secret: "another-secret" });
      const rejected = /rejected the credentials.*401.*calls\.turn-secret.*clocks/;
      await expectResults(page, rejected, rejected);
    });

    test("explains an exhausted quota and a refused connection", async () => {
      const { page, relay } = await openBehindNat({ flags: ["--user-quota=1"] });
      await relay.run(`nft 'table ip firewall {
      chain input { type filter hook input priority 0; tcp dport ${RELAY_PORT} reject with tcp reset; }
    }'`);
      await expectResults(page, /no capacity left.*486/, /unreachable.*=tcp/);
    });

    test("distinguishes a blocked listening port from blocked relay ports", async () => {
      const { page, relay, lan } = await openBehindNat({});
      await lan.block("udp");
      await relay.run(`nft 'table ip firewall {
      chain input { type filter hook input priority 0; udp dport 49152-65535 drop; }
    }'`);
      await expectResults(page, /unreachable/, /relay ports are blocked.*=tcp/);
      await checkScreen(page, "relay-blocked");
    });
  });

  test.describe("the shipped coturn configuration", () => {
    const PUBLIC_PEER = `${PUBLIC_PREFIX}.3`;
    const PRIVATE_PEERS = ["127.0.0.2", "10.1.2.3", "172.31.2.3", "192.168.2.3", "100.64.2.3"];
    const ECHOED = /tot_recv_msgs=1\b/;
    let network: Network;
    let client: Host;
    let issued: Partial<IceServer> | undefined;

    test.beforeAll(async () => {
      network = await Network.create();
      const relay = await startCoturn(network);
      client = (await network.addLan()).computer;
      const peer = await network.addPublicHost(PUBLIC_PEER);
      await peer.serve(3480, "turnutils_peer", "-L", PUBLIC_PEER);
      await relay.run(
        PRIVATE_PEERS.map((address) => `ip address add ${address} dev lo`).join("\n"),
      );
      await relay.serve(
        3480,
        "turnutils_peer",
        ...PRIVATE_PEERS.flatMap((address) => ["-L", address]),
      );
      issued = (await admin.api.admin.callRelay()).iceServers.find(({ username }) => username);
    });

    test.afterAll(() => network?.close());

    /** Sends one packet through the relay to an echo server, and returns the client's log. */
    function echo(peer: string, credentials = issued): Promise<string> {
      const login = `-u '${credentials?.username}' -w '${credentials?.credential}'`;
      return client.run(`turnutils_uclient -c -n 1 ${login} -e ${peer} ${RELAY_ADDRESS} || true`);
    }

    function sign(username: string) {
      const credential = createHmac("sha1", TURN_SECRET).update(username).digest("base64");
      return { username, credential };
    }

    test("relays to a public address with the server's credentials", async () => {
      expect(await echo(PUBLIC_PEER)).toMatch(ECHOED);
    });

    for (const peer of PRIVATE_PEERS) {
      test(`refuses to relay to ${peer}`, async () => {
        expect(await echo(peer)).toContain("error 403");
      });
    }

    test("refuses expired credentials", async () => {
      const username = String(issued?.username);
      expect(issued).toMatchObject(sign(username));
      const expired = sign(username.replace(/^\d+/, String(Math.floor(Date.now() / 1000) - 60)));

      expect(await echo(PUBLIC_PEER, expired)).toContain("Cannot complete Allocation");
    });
  });
});
