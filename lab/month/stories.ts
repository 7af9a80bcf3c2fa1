// The 40 issues of the month. Day 0 is a Monday; the calendar says what else happens when.
import { labeller, releaseBranch, repositories, stranger, triager } from "./repositories.ts";
import type { Story } from "./story.ts";
import * as someone from "./twists.ts";

type More = Omit<Story, "title" | "repository" | "day" | "owner" | "labels"> & Partial<Story>;

const [plan, auto] = [{ labels: ["quorum"] }, { labels: ["quorum:auto"] }];

const inRepository =
  (repository: string, usual: More = {}) =>
  (day: number, owner: string, title: string, more: More): Story => ({
    repository,
    day,
    owner,
    title,
    ...auto,
    ...usual,
    ...more,
  });

const shop = inRepository(repositories.shop);
const platform = inRepository(repositories.platform, { folder: "packages/api/" });
const ledger = inRepository(repositories.ledger);

const inShop = [
  shop(0.4, "ann", "Shipping is too cheap", { asks: { shippingFee: 15 }, method: "merge" }),
  shop(0.6, "bob", "Gift wrap costs more now", {
    ...plan,
    asks: { giftWrap: 13 },
    twists: [someone.editsFirst("brief", "giftWrap", 14)],
  }),
  shop(1.4, "ann", "Express delivery is miscalculated", {
    ...plan,
    asks: { expressFee: 19 },
    twists: [someone.commands("brief", "approve"), someone.editsLate("expressFee", 25)],
  }),
  shop(2.4, "cleo", "The deposit is wrong", {
    ...plan,
    asks: { deposit: 12 },
    twists: [someone.rejects("deposit", 18)],
  }),
  shop(3.4, "bob", "Three surcharges are out of date", {
    asks: { bulkySurcharge: 30, islandSurcharge: 22, nightSurcharge: 17 },
    method: "squash",
    twists: [someone.commands("soon", "status", "reply")],
  }),
  shop(3.6, "ann", "Are amounts cents or euros?", {
    author: stranger,
    text: "I cannot tell from the README.",
    ends: "answered",
  }),
  shop(4.4, "ann", "The return fee is wrong", {
    asks: { returnFee: 14 },
    twists: [someone.reviews("returnFee", "price"), someone.heckles],
  }),
  shop(7.4, "bob", "Fix the customs fee in 1.x", {
    text: `Base: ${releaseBranch}`,
    base: releaseBranch,
    asks: { customsFee: 21 },
  }),
  shop(7.74, "cleo", "Insurance is too cheap", { asks: { insurance: 16 }, method: "squash" }),
  shop(9.4, "ann", "The pickup fee is wrong", { asks: { pickupFee: 12 } }),
  shop(10.5, "bob", "Say which currency is used", {
    text: 'The README should say "All amounts are euro cents."',
  }),
  shop(11.4, "ann", "Coupons add the wrong amount", {
    author: stranger,
    labelledBy: triager,
    asks: { couponFee: 13 },
    twists: [someone.commands("refused", "run auto")],
  }),
  shop(14.4, "bob", "Add a fee for cash on delivery", { asks: { cashFee: 14 }, isNew: true }),
  shop(15.4, "ann", "Charge for packaging", {
    asks: { packaging: 12 },
    twists: [someone.closesPull],
    ends: "dropped",
  }),
  shop(16.5, "bob", "Two storage fees are wrong", {
    asks: { storageFee: 13, coldStorageFee: 18 },
    twists: [someone.commands("pull", "run", "reply"), someone.reviews("storageFee", "cents")],
  }),
];

const inPlatform = [
  platform(0.5, "bob", "The rate limit is too low", {
    text: "Project: api",
    asks: { rateLimit: 60 },
    method: "rebase",
  }),
  platform(1.5, "cleo", "The page size is wrong", {
    labels: ["project:web", "quorum:auto"],
    folder: "packages/web/",
    asks: { pageSize: 25 },
  }),
  platform(2.5, "ann", "The timeout seems off", {
    text: "I think `requestTimeout(10)` could be 30 or 45.",
    twists: [someone.chooses("B", "requestTimeout", 45)],
  }),
  platform(3.5, "bob", "Retries", {
    text: "The log says that it retried. ".repeat(1500),
    twists: [someone.editsFirst("refused", "retryDelay", 20), someone.labels("soon", "quorum")],
  }),
  platform(4.5, "ann", "Rounding changes whole amounts", {
    text: "`roundCents(10)` should return 10.",
    ends: "answered",
  }),
  platform(7.735, "cleo", "Sessions end too early", { ...plan, asks: { sessionMinutes: 40 } }),
  platform(7.745, "cleo", "The cache is too small", { asks: { cacheSize: 64, cacheAge: 90 } }),
  platform(8.4, "ann", "Raise all quotas", {
    asks: {
      userQuota: 20,
      teamQuota: 50,
      fileQuota: 70,
      mailQuota: 30,
      jobQuota: 40,
      keyQuota: 15,
      logQuota: 25,
    },
    twists: [someone.commands("budget", "budget $2")],
  }),
  platform(10.4, "bob", "Adjust the queue", {
    ...plan,
    asks: { queueDepth: 32, queueDelay: 15, queueWorkers: 14 },
    twists: [someone.editsPlan("drop u2", "queueDelay")],
  }),
  platform(15.5, "ann", "The upload limit is wrong", {
    labelledBy: labeller,
    asks: { uploadLimit: 99 },
    ends: "refused",
  }),
  platform(16.4, "ann", "The batch size is wrong", {
    asks: { batchSize: 50 },
    twists: [someone.pushesToPull],
  }),
  platform(17.4, "bob", "Add a limit for tokens", {
    text: "It belongs in packages/api/.",
    asks: { tokenLimit: 80 },
    isNew: true,
    twists: [someone.demandsHeader("pull", "tokenLimit")],
  }),
  platform(18.4, "ann", "The pool is too small", {
    asks: { poolSize: 24 },
    twists: [
      someone.commands("working", "stop"),
      someone.says("stopped", "Bob, `/quorum retry` resumes it when you are ready.", "nothing"),
      someone.says("stopped", "/quorum retyr", "reply"),
    ],
  }),
  platform(21.4, "bob", "The backoff is too short", {
    asks: { backoff: 35 },
    twists: [someone.conflicts("backoff")],
  }),
];

const inLedger = [
  ledger(0.45, "cleo", "The bank fee is wrong", { asks: { bankFee: 13 } }),
  ledger(1.6, "ann", "Update three tax rates", {
    ...plan,
    asks: { salesTax: 29, cityTax: 12, stampDuty: 15 },
    twists: [someone.editsPlan("merge u1 u2")],
  }),
  ledger(2.6, "bob", "Interest is too low", { author: stranger, asks: { interest: 14 } }),
  ledger(4.45, "bob", "The late fee is wrong", {
    asks: { lateFee: 25 },
    twists: [someone.labels("working", "quorum")],
  }),
  ledger(8.5, "bob", "The wire fee is wrong", {
    asks: { wireFee: 35 },
    twists: [someone.reviews("wireFee", "balance")],
  }),
  ledger(9.5, "bob", "The card fee is wrong", { asks: { cardFee: 12 } }),
  ledger(11.5, "ann", "Add a fee for audits", {
    ...plan,
    asks: { auditFee: 90 },
    isNew: true,
    twists: [someone.demandsHeader("brief", "auditFee")],
  }),
  ledger(14.5, "ann", "The exchange fee is wrong", {
    asks: { exchangeFee: 13 },
    twists: [someone.pushesToPull],
  }),
  ledger(21.5, "cleo", "The overdraft fee is wrong", {
    asks: { overdraftFee: 28 },
    twists: [
      someone.says("soon", "If it goes wrong, /quorum stop stops it.", "nothing"),
      someone.commandsOnPull("why", "reply"),
      someone.says("pull", "/quorum approve", "reply", triager),
      someone.commandsOnPull("stop", "effect"),
    ],
  }),
  ledger(22.4, "ann", "Charge for statements", {
    asks: { statementFee: 12 },
    twists: [someone.closesIssue],
    ends: "dropped",
  }),
  ledger(29.745, "bob", "The closing fee is wrong", {
    ...plan,
    asks: { closingFee: 45 },
    ends: "waiting",
  }),
];

export const stories: readonly Story[] = [...inShop, ...inPlatform, ...inLedger];
