// Where each built response comes from. Messages are shortened, and their numbers changed.

const docs = (server: string, page: string) => `${server} (its documentation: ${page})`;
const report = (server: string, page: string) => `${server} (third-party report: ${page})`;
const issue = (server: string, path: string) => report(server, `github.com/${path}`);

/** No document or report was compared with this response. */
export const unconfirmed = (server: string): string => `${server} (unconfirmed)`;

export const from = {
  anthropic: report("Anthropic", "conselara.dev/notes/opus-4-8-temperature-deprecated"),
  anthropicLimits: docs("Anthropic", "its page on rate limits, for the code"),
  azureField: issue("Azure", "Azure/agentops/issues/151"),
  azureRate: report(
    "Azure",
    "dotnetstudioai.com/hospital/fix-429-rate-limit-exceeded-azure-openai-dotnet",
  ),
  deepSeekErrors: docs("DeepSeek", "platform.deepseek.com/api-docs/quick_start/error_codes"),
  deepSeekLimit: issue("DeepSeek", "deepseek-ai/DeepSeek-V3/issues/69"),
  geminiField: issue("Gemini", "Vali-98/ChatterUI/issues/227"),
  geminiQuota: report("Gemini", "native API errors on public pages, here wrapped in a list"),
  geminiRate: report("Gemini", "manifest.build/errors/gemini/429-quota-exceeded"),
  groqRate: issue("Groq", "elizaOS/eliza/issues/4040"),
  groqTool: report("Groq", "public bug reports that quote `tool_use_failed`"),
  groqSize: issue("Groq", "zeeyado/koassistant.koplugin/issues/106"),
  llamaCpp: "llama.cpp (its source: tools/server)",
  lmStudio: issue("LM Studio", "Gitlawb/openclaude/issues/353"),
  mistral: issue("Mistral", "Gitlawb/openclaude/issues/739, for another field"),
  mistralNested: issue("Mistral", "editor-code-assistant/eca/issues/231, for another field"),
  ollamaImage: issue("Ollama", "ollama/ollama/issues/17301"),
  openAiCache: issue("OpenAI", "Kilo-Org/kilocode/pull/13052"),
  openAiLimit: issue("OpenAI", "ChatGPTNextWeb/NextChat/issues/3195"),
  openAiQuota: report("OpenAI", "docs.llmgateway.io/troubleshooting/openai-429-rate-limit"),
  openAiSize: issue("OpenAI", "vanna-ai/vanna-flask/issues/11"),
  openRouter: docs("OpenRouter", "openrouter.ai/docs/errors, for the status and shape"),
  openRouterImage: issue("OpenRouter", "nexu-io/nexu/issues/733"),
  openRouterFlag: report("OpenRouter", "developersdigest.tech/errors/api/openrouter"),
  scaleway: docs("Scaleway", "github.com/scaleway/docs-content/pull/4858"),
  vllm: docs("vLLM", "docs.vllm.ai/en/v0.11.2/features/reasoning_outputs, for the field"),
};
