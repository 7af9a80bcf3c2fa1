const [form, list] = [document.querySelector("form"), document.querySelector("ul")];

function make(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

function itemOf({ id, title, note, isDone }) {
  const onchange = () => send("/toggle", { id });
  const box = make("input", { type: "checkbox", checked: isDone, onchange });
  return make("li", {}, make("label", {}, box, title), make("small", {}, note));
}

async function send(path, value) {
  const reply = await fetch(path, value && { method: "POST", body: JSON.stringify(value) });
  list.replaceChildren(...(await reply.json()).map(itemOf));
}

form.onsubmit = (event) => {
  event.preventDefault();
  send("/errands", Object.fromEntries(new FormData(form)));
  form.reset();
};
send("/errands");
