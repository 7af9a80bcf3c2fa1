// How OpenAI refuses the Flex tier, with the statuses and fields that public logs show.

export const flexBusyError = {
  message:
    "Flex does not have sufficient resources available to fulfill your request. You can try " +
    "again later in case more resources are available, or change service_tier=default.",
  type: "resource_unavailable",
  param: null,
  code: "flex_unavailable",
};

export const flexBusy = (): Response =>
  Response.json({ error: flexBusyError }, { status: 429, headers: { "retry-after": "300" } });

export function flexLacking(message = "Flex is not available for this model."): Response {
  const error = { message, type: "invalid_request_error", param: null, code: null };
  return Response.json({ error }, { status: 400 });
}
