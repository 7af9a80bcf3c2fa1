// The dashboard's only script. It fetches the page again and changes just the nodes that differ, so
// that focus, selection, scroll position and opened details stay. Every page works without it.

const byId = (id) => document.getElementById(id);
const [pause, connection, form] = ["pause", "connection", "token-form"].map(byId);

function update(old, fresh) {
  if (old.isEqualNode(fresh)) return;
  if (old.nodeType !== Node.ELEMENT_NODE) return void (old.data = fresh.data);
  for (const name of new Set([...old.getAttributeNames(), ...fresh.getAttributeNames()])) {
    const value = fresh.getAttribute(name);
    if (name === "open" || value === old.getAttribute(name)) continue;
    if (value === null) old.removeAttribute(name);
    else old.setAttribute(name, value);
  }
  const keyOf = (node) => node.nodeName + "#" + (node.id ?? "");
  const spare = new Map();
  for (const node of old.childNodes) {
    if (!spare.has(keyOf(node))) spare.set(keyOf(node), []);
    spare.get(keyOf(node)).push(node);
  }
  const pairs = [...fresh.childNodes].map((node) => [spare.get(keyOf(node))?.shift(), node]);
  for (const node of [...spare.values()].flat()) node.remove();
  let next = old.firstChild;
  for (const [own, node] of pairs) {
    if (own) update(own, node);
    // Moving the focused element would blur it, so its siblings move around it instead.
    if (own === next || own?.contains(document.activeElement)) next = own.nextSibling;
    else old.insertBefore(own ?? node, next);
  }
}

async function refresh() {
  const response = await fetch(location.href, { signal: AbortSignal.timeout(20000) });
  if ([401, 404].includes(response.status)) return location.reload();
  if (!response.ok) throw new Error(response.statusText);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  document.title = page.title;
  for (const old of document.querySelectorAll("[data-live]")) {
    update(old, page.getElementById(old.id));
  }
}

function say(text) {
  if (connection.textContent !== text) connection.textContent = text;
}

async function follow() {
  let isPaused = false;
  pause.hidden = false;
  pause.addEventListener("click", () => {
    isPaused = !isPaused;
    pause.textContent = isPaused ? "Resume updates" : "Pause updates";
  });
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 2000));
    if (isPaused || document.hidden) continue;
    await refresh().then(() => say(""), () => say("This page is out of date. Reconnecting…"));
  }
}

// A browser sends a link's fragment to no server.
function signIn() {
  const token = new URLSearchParams(location.hash.slice(1)).get("token");
  if (!token) return;
  history.replaceState(null, "", location.pathname);
  form.elements.token.value = token;
  form.submit();
}

if (pause) void follow();
if (form) signIn();
