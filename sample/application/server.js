import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { addErrand, load, save, toggleErrand } from "./store.js";

const sessions = new Set();
const types = { html: "text/html; charset=utf-8", js: "text/javascript", css: "text/css" };

function sendFile(reply, name) {
  reply.setHeader("content-type", types[name.split(".").pop()]);
  reply.end(readFileSync(`public/${name}`));
}

const redirect = (reply, location) => reply.writeHead(303, { location }).end();

function logIn(reply, form) {
  const isKnown = (user) => user.name === form.get("name") && user.password === form.get("password");
  if (!load().users.some(isKnown)) return redirect(reply, "/login");
  const session = `session=${randomUUID()}`;
  sessions.add(session);
  redirect(reply.setHeader("set-cookie", `${session}; HttpOnly; SameSite=Strict`), "/");
}

save(load());
createServer(async (request, reply) => {
  const [route, body] = [`${request.method} ${request.url}`, await text(request)];
  if (route === "GET /style.css" || route === "GET /list.js") return sendFile(reply, request.url);
  if (route === "GET /login") return sendFile(reply, "login.html");
  if (route === "POST /login") return logIn(reply, new URLSearchParams(body));
  if (!sessions.has(request.headers.cookie)) return redirect(reply, "/login");
  if (route === "GET /") return sendFile(reply, "list.html");
  if (route === "POST /errands") save(addErrand(load(), JSON.parse(body)));
  else if (route === "POST /toggle") save(toggleErrand(load(), JSON.parse(body).id));
  else if (route !== "GET /errands") return reply.writeHead(404).end("Not found");
  reply.setHeader("content-type", "application/json").end(JSON.stringify(load().errands));
}).listen(3000, "localhost");
