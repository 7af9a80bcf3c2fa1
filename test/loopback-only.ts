// Keeps this process on this machine, whatever a test forgets to mock: every socket, or while nock
// is on, every HTTP request.
import { Socket } from "node:net";
import { nock } from "./nock.ts";

const isLoopback = (host: string): boolean => /^(?:127(?:\.\d+){3}|localhost|::1)$/.test(host);

/** `net.connect` hands its arguments on as one array. */
function hostIn(args: readonly unknown[]): string {
  const [first, second] = args.flat();
  const host = typeof first === "object" && first !== null ? Reflect.get(first, "host") : second;
  const isPath = typeof first === "object" && first !== null && Reflect.get(first, "path");
  return typeof host === "string" && !isPath ? host : "localhost";
}

Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket: Socket, args) {
    const host = hostIn(args);
    // While nock is on, it answers for the hosts that it mocks, and refuses the others itself.
    if (isLoopback(host) || nock.isActive()) return Reflect.apply(connect, socket, args);
    process.nextTick(() => socket.destroy(new Error(`A test may not connect to ${host}.`)));
    return socket;
  },
});
