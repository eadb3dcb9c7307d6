import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { createInterface } from "node:readline";

/** Starts a local SMTP server that accepts every email and collects its source. */
export async function startSmtpServer() {
  const emails: string[] = [];
  const server = createServer((socket) => {
    let email: string | undefined;
    socket.on("error", () => socket.destroy()).write("220 localhost\r\n");
    createInterface({ input: socket, crlfDelay: Number.POSITIVE_INFINITY })
      .on("error", () => socket.destroy())
      .on("line", (line) => {
        if (email === undefined) {
          email = line === "DATA" ? "" : undefined;
          socket.write(line === "DATA" ? "354 Continue\r\n" : "250 OK\r\n");
        } else if (line === ".") {
          emails.push(email);
          email = undefined;
          socket.write("250 OK\r\n");
        } else {
          email += `${line}\n`;
        }
      });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return { emails, port: (server.address() as AddressInfo).port, close: () => server.close() };
}
