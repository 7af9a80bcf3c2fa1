// What a process loads for its traces, by its variables.
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { compiledOnce } from "../../service/quick.ts";
import { top } from "../../tidy/source.ts";

const program = `
  import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (console.log(url), next(url, context)) });
  const { openMonitoring } = await import("./src/service/monitoring.ts");
  await openMonitoring({ level: "warn", logStyle: {} }, process.env);`;

function opened(variables: Readonly<Record<string, string>>) {
  const env = { ...compiledOnce, ...variables };
  const args = ["--no-warnings", "--input-type=module", "--eval", program];
  const said = execFileSync(process.execPath, args, { cwd: top, env, encoding: "utf8" });
  return {
    said,
    files: said.match(/(?<=monitoring\/)(?:trace[\w-]+|otlp)|(?<=@opentelemetry\/)sdk/g),
  };
}

it("loads only the settings of traces while they are off", () => {
  expect(opened({}).files).toEqual(["trace-settings"]);
  expect(opened({ OTEL_TRACES_EXPORTER: "otlp" }).files).toContain("otlp");
});

it("warns about a wrong variable, and goes on without traces", () => {
  const { said, files } = opened({ OTEL_TRACES_EXPORTER: "zipkin" });
  expect(said).toMatch(/OTEL_TRACES_EXPORTER is not supported.*"msg":"traces are off"/);
  expect(files).toEqual(["trace-settings"]);
});
