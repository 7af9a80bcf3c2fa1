// The size that the material of a first prompt is measured by, whichever model is asked.

export const openingTokens = (limits: { readonly contextTokensMax?: number | undefined }): number =>
  limits.contextTokensMax ?? 24_000;
