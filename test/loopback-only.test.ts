// The guard that keeps tests on this machine. The name that it refuses here is this machine's too.
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type LookupFunction } from "node:net";
import { expect, it, onTestFinished } from "vitest";

const toLoopback: LookupFunction = (_name, _options, found) =>
  found(null, [{ address: "127.0.0.1", family: 4 }]);

it("connects to loopback, and to no other name", async () => {
  const server = createServer((socket) => socket.end()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(connect(port, "127.0.0.1").resume(), "close");
  const other = connect({ port, host: "other.test", lookup: toLoopback });
  await expect(once(other, "connect")).rejects.toThrow("A test may not connect to other.test.");
});
