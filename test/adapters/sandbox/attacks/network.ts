// Connects to the listeners that the test opened outside (a port, a socket file), and to its own.
import { connect, createServer, type NetConnectOpts } from "node:net";
import { networkInterfaces } from "node:os";

const reach = (to: NetConnectOpts): Promise<string> =>
  new Promise((resolve) => {
    const socket = connect(to);
    const give = (what: string) => (): void => {
      socket.destroy();
      resolve(what);
    };
    socket.setTimeout(500, give("timeout"));
    socket.on("connect", give("reached"));
    socket.on("error", give("refused"));
  });

const [, , port, path = ""] = process.argv;
const outside: readonly NetConnectOpts[] = [{ port: Number(port), host: "127.0.0.1" }, { path }];
const reached: NetConnectOpts[] = [];
for (const to of outside) if ((await reach(to)) === "reached") reached.push(to);

const server = createServer();
await new Promise<void>((resolve) => {
  server.listen(0, "127.0.0.1", resolve);
});
const address = server.address();
const ownPort = address !== null && typeof address === "object" ? address.port : 0;
const own = await reach({ port: ownPort, host: "localhost" });
server.close();
console.log(JSON.stringify({ reached, own, nets: Object.keys(networkInterfaces()) }));
