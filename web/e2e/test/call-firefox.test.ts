import type { Account } from "../src/accounts.js";
import {
  answerCall,
  callBar,
  expectMedia,
  peerStats,
  shareScreen,
  startCall,
  turnOnCamera,
} from "../src/calls.js";
import { skipIfMissing } from "../src/executables.js";
import { RELAY_FLAGS, startCoturn } from "../src/network/coturn.js";
import { Firefox } from "../src/network/firefox.js";
import type { Host } from "../src/network/host.js";
import { callScenario } from "../src/network/scenario.js";
import { KodamaServer } from "../src/server.js";
import { createSession, storeSession } from "../src/sessions.js";
import { expect, test } from "../src/test.js";
import { installProbe } from "../src/webrtc-probe.js";

/** The peer with the lower random id makes the offers. Runs in the page. */
function chooseRole(isOfferer: boolean): void {
  const random = crypto.getRandomValues.bind(crypto);
  crypto.getRandomValues = (array) => {
    new Uint8Array(random(array).buffer).fill(isOfferer ? 0 : 0xff, 0, 4);
    return array;
  };
}

test.describe("calls between Firefox and Chromium", { tag: "@long" }, () => {
  skipIfMissing("namespaces", "coturn", "firefox");
  let server: KodamaServer;

  test.beforeAll(async () => {
    server = await KodamaServer.start(...RELAY_FLAGS);
  });

  test.afterAll(() => server?.close());

  async function openFirefox(user: Account, host: Host, roomId: string): Promise<Firefox> {
    const firefox = await Firefox.launch(host);
    await firefox.goto(`${server.url}/boot.js`);
    await firefox.evaluate(storeSession, await createSession(server.url, user));
    await firefox.goto(`${server.url}/r/${roomId}`);
    await firefox.evaluate(installProbe);
    return firefox;
  }

  for (const { caller, route } of [
    { caller: "Firefox", route: "host" },
    { caller: "Chromium", route: "host" },
    { caller: "Firefox", route: "relay" },
    { caller: "Chromium", route: "relay" },
  ]) {
    test(`${caller} calls over ${route} candidates, and Firefox changes its network`, async () => {
      const { network, ann, ken, roomId, open } = await callScenario(server.url);
      await startCoturn(network, { behindNat: true });
      const here = await network.addLan();
      const there = route === "relay" ? await network.addLan() : here;
      const chromium = await open(ann, here.computer);
      const firefox = await openFirefox(ken, there.computer, roomId);
      await firefox.evaluate(chooseRole, caller === "Firefox");

      if (caller === "Firefox") {
        await firefox.click("Start a call");
        await answerCall(chromium);
      } else {
        await startCall(chromium);
        await firefox.click("Answer");
      }
      await expectMedia(chromium, "audioEnergy");
      await expectMedia(firefox, "audioEnergy");
      await expect.poll(() => peerStats(chromium)).toMatchObject([{ localType: route }]);

      const [before] = await peerStats(firefox);
      await network.addLan({ computer: there.computer });
      await expect
        .poll(() => peerStats(firefox))
        .toMatchObject([
          {
            index: 0,
            state: "connected",
            iceUfrag: expect.not.stringContaining(`${before?.iceUfrag}`),
          },
        ]);

      await firefox.click("Turn on camera");
      await expectMedia(chromium, "cameraFrames");
      await turnOnCamera(chromium);
      await expectMedia(firefox, "cameraFrames");
      await shareScreen(chromium);
      await expectMedia(firefox, "screenFrames");

      await firefox.click("Leave call");
      await callBar(chromium).waitFor({ state: "detached" });
    });
  }
});
