// Enough of a browser for pages without scripts: it follows redirects and submits a page's form.

export interface Page {
  readonly url: string;
  readonly status: number;
  readonly html: string;
}

export async function visit(url: string, init: RequestInit = {}): Promise<Page> {
  const response = await fetch(url, init);
  return { url: response.url, status: response.status, html: await response.text() };
}

const attribute = (tag: string, name: string): string =>
  (new RegExp(`\\s${name}="([^"]*)"`).exec(tag)?.[1] ?? "").replace(/&#(\d+);/g, (_, code) =>
    String.fromCharCode(Number(code)),
  );

/** The fields that are sent if nothing is typed or chosen. */
export function fieldsOf({ html }: Page): Record<string, string> {
  const inputs = html.match(/<input[^>]*>/g) ?? [];
  const sent = inputs.filter((tag) => !tag.includes('"radio"') || /\schecked>/.test(tag));
  return Object.fromEntries(sent.map((tag) => [attribute(tag, "name"), attribute(tag, "value")]));
}

export function submit(page: Page, typed: Record<string, string> = {}, init: RequestInit = {}) {
  const action = new URL(attribute(/<form[^>]*>/.exec(page.html)?.[0] ?? "", "action"), page.url);
  const body = new URLSearchParams({ ...fieldsOf(page), ...typed });
  const headers = { origin: new URL(page.url).origin };
  return visit(action.href, { method: "POST", body, headers, ...init });
}
