import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { WebSocketServer } from "ws";
import { nginxPath } from "./executables.js";
import { freePort } from "./ports.js";
import { expect, onTestFinished } from "./test.js";

/** How the proxy blocks WebSocket, or how it responds to a request without its cookie. */
export type ProxyRule =
  "reject" | "strip" | "hang" | "drop-frames" | "redirect" | "redirect-away" | "deny";

export const PROXY_SIGN_IN = "Company sign-in";

/** Starts a buffering Nginx for one test. `/company/done` sets its session cookie. */
export async function startCompanyProxy(upstream: string) {
  const folder = await mkdtemp(join(tmpdir(), "company-proxy-"));
  const [port, silentPort] = [await freePort(), await freePort()];
  const silent = createServer().on("upgrade", (request, socket, head) => {
    socket
      .resume()
      .on("error", () => undefined)
      .on("end", () => socket.destroy());
    if (request.url === "/accept") {
      new WebSocketServer({ noServer: true }).handleUpgrade(request, socket, head, () => undefined);
    }
  });
  silent.listen(silentPort, "127.0.0.1");
  const url = `http://127.0.0.1:${port}`;
  const page = `<h1>${PROXY_SIGN_IN}</h1>`;
  const places = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
  // A rule applies while a file of its name exists.
  await writeFile(
    join(folder, "nginx.conf"),
    `daemon off; user ${userInfo().username}; pid nginx.pid; error_log stderr crit; events {}
    http {
      access_log off;
      default_type text/html;
      ${places.map((name) => `${name}_temp_path ${name};`).join(" ")}
      map $http_upgrade $socket_rules { "" ${folder}/none; default ${folder}; }
      map $cookie_company $cookie_rules { yes ${folder}/none; default ${folder}; }
      server {
        listen 127.0.0.1:${port};
        location = /company/start { return 200 "${page}"; }
        location = /company/done {
          add_header Set-Cookie "company=yes; Path=/; HttpOnly";
          return 302 $arg_to;
        }
        location / {
          set $target ${upstream.replace("localhost", "127.0.0.1")};
          set $upgrade $http_upgrade;
          if (-f $cookie_rules/redirect) { return 302 /company/start; }
          if (-f $cookie_rules/redirect-away) { return 302 http://localhost:${port}/company/start; }
          if (-f $cookie_rules/deny) { return 403 "${page}"; }
          if (-f $socket_rules/reject) { return 403; }
          if (-f $socket_rules/strip) { set $upgrade ""; }
          if (-f $socket_rules/hang) { set $target http://127.0.0.1:${silentPort}; }
          if (-f $socket_rules/drop-frames) { set $target http://127.0.0.1:${silentPort}/accept; }
          proxy_pass $target;
          proxy_http_version 1.1;
          proxy_set_header Host $http_host;
          proxy_set_header Upgrade $upgrade;
          proxy_set_header Connection $http_connection;
        }
      }
    }`,
  );
  const nginx = spawn(nginxPath(), ["-p", folder, "-c", "nginx.conf"], { stdio: "inherit" });
  onTestFinished(async () => {
    await (nginx.kill() && once(nginx, "exit"));
    silent.close();
    await rm(folder, { recursive: true, force: true });
  });
  await expect.poll(async () => (await fetch(`${url}/health/live`)).status).toBe(200);
  return {
    url,
    enable: (rule: ProxyRule) => writeFile(join(folder, rule), ""),
    disable: (rule: ProxyRule) => rm(join(folder, rule)),
  };
}
