import { perPart } from './text.ts';

// All amounts are whole numbers of billionths, because the API does not store smaller fractions.

/** One unit, such as one CPU or one byte. */
const oneUnit = 1_000_000_000n;
const thousandth = 1_000_000n;
/** The largest quantity. https://pkg.go.dev/k8s.io/apimachinery/pkg/api/resource#Quantity */
const largest = (2n ** 63n - 1n) * oneUnit;
/** Each suffix is a thousand times the suffix before it. */
const decimalSuffixes = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
/** Each suffix is 1024 times the suffix before it. */
const binarySuffixes = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
/** A number with more digits than this is too large for a quantity, or too close to 0. */
const maxDigits = 60;

/**
 * Parses a quantity such as `1500m`, `1.5Gi`, `1e3` or `2` to billionths of its unit. Smaller fractions are rounded up.
 * Values above 2^63 - 1 become 2^63 - 1. Undefined: the text is not a quantity.
 * https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/quantity/
 */
export function parseQuantity(text: string): bigint | undefined {
  const earlier = known.get(text);
  if (earlier !== undefined) return earlier;
  const amount = parse(text);
  if (known.size >= maxKnown) known.clear();
  if (amount !== undefined) known.set(text, amount);
  return amount;
}

/** Parsed quantities. A cluster repeats the same few hundred texts. */
const known = new Map<string, bigint>();
const maxKnown = 10_000;

/** Parses a text for `parseQuantity`, which remembers the result. */
function parse(text: string): bigint | undefined {
  const [, sign, whole = '', fraction = '', suffix = ''] =
    /^([+-]?)(\d*)\.?(\d*)([a-zA-Z]*(?:[eE][+-]?\d+)?)$/.exec(text) ?? [];
  const scale = scaleOf(suffix);
  if (whole + fraction === '' || !scale) return undefined;
  const digits = BigInt(whole + fraction);
  if (digits === 0n) return 0n;
  // All digits are read as one whole number: `1.5` has the digits 15 and an exponent that is 1 lower.
  const exponent = scale.exponent - fraction.length;
  // The result has about this many digits. An exponent such as in `1e999999999` would take too long to calculate.
  const size = String(digits).length + exponent;
  let amount: bigint;
  if (size > maxDigits) amount = largest;
  else if (size < -maxDigits) amount = 1n;
  else amount = timesPowerOfTen(digits * scale.factor, exponent);
  const limited = amount > largest ? largest : amount;
  return sign === '-' ? -limited : limited;
}

/**
 * How many billionths one unit with this suffix has: `factor` times ten to the power of `exponent`. For `m`, this is 1
 * times 10^6. Undefined: the suffix is unknown.
 */
function scaleOf(suffix: string): { readonly exponent: number; readonly factor: bigint } | undefined {
  const power = /^[eE]([+-]?\d+)$/.exec(suffix)?.[1];
  if (power !== undefined) return { exponent: 9 + Number(power), factor: 1n };
  if (decimalSuffixes.includes(suffix)) return { exponent: 3 * decimalSuffixes.indexOf(suffix), factor: 1n };
  if (binarySuffixes.includes(suffix)) return { exponent: 9, factor: 1024n ** BigInt(binarySuffixes.indexOf(suffix)) };
  return undefined;
}

/** Multiplies by ten to the power of `exponent`. The result is rounded up. */
const timesPowerOfTen = (amount: bigint, exponent: number): bigint =>
  exponent >= 0 ? amount * 10n ** BigInt(exponent) : dividedRoundedUp(amount, 10n ** BigInt(-exponent));

const dividedRoundedUp = (amount: bigint, divisor: bigint): bigint => (amount + divisor - 1n) / divisor;

/**
 * Formats an amount in billionths. A count is written as `2`, or as `1500m` if it is not whole. Bytes are written as
 * `512Mi` or `1.5Gi`, with at most two decimal places.
 */
export function formatQuantity(amount: bigint, unit: 'bytes' | 'count' = 'count'): string {
  if (amount < 0n) return `-${formatQuantity(-amount, unit)}`;
  if (unit === 'count') {
    const isWhole = amount % oneUnit === 0n;
    return isWhole ? String(amount / oneUnit) : `${dividedRoundedUp(amount, thousandth)}m`;
  }
  const bytes = dividedRoundedUp(amount, oneUnit);
  const largestFitting = binarySuffixes.findLastIndex((_, power) => bytes >= 1024n ** BigInt(power));
  const power = Math.max(largestFitting, 0);
  const hundredths = (bytes * 100n) / 1024n ** BigInt(power);
  return `${Number(hundredths) / 100}${binarySuffixes[power]}`;
}

/** Amounts of resources by their names (`cpu`, `memory`, `nvidia.com/gpu`), in billionths. */
export type Amounts = ReadonlyMap<string, bigint>;

/**
 * Parses a list of resources as the API writes the list. The API server accepts only quantities, so another text is a
 * defect of the recording.
 *
 * @throws TypeError if a text is not a quantity. Reading the text as 0 would find room where there may be none.
 */
export const amountsOf = (list: Readonly<Record<string, string>> | undefined): Amounts =>
  list ? parseAmounts(list) : noAmounts;

const noAmounts: Amounts = new Map();

/** Parses a list for `amountsOf`. `perPart` remembers the result for each list. */
const parseAmounts = perPart((list: Readonly<Record<string, string>>): Amounts => {
  const amounts = new Map<string, bigint>();
  for (const [name, text] of Object.entries(list)) {
    // Handwritten YAML can contain a number.
    const amount = parseQuantity(String(text));
    if (amount === undefined) throw new TypeError(`expected a quantity of ${name}, found ${JSON.stringify(text)}`);
    amounts.set(name, amount);
  }
  return amounts;
});

/** Adds the amounts of each resource. */
export const sum = (all: readonly Amounts[]): Amounts => combine(all, (a, b) => a + b);

/** The greatest of several amounts, for each resource. */
export const greatestAmounts = (all: readonly Amounts[]): Amounts => combine(all, greater);

/** The greater of two amounts. Math.max does not accept a bigint. */
const greater = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** Combines the amounts of each resource, two at a time. */
function combine(all: readonly Amounts[], combineTwo: (a: bigint, b: bigint) => bigint): Amounts {
  const combined = new Map<string, bigint>();
  for (const amounts of all)
    for (const [name, amount] of amounts) {
      const earlier = combined.get(name);
      combined.set(name, earlier === undefined ? amount : combineTwo(earlier, amount));
    }
  return combined;
}

/** Rounds amounts up as the scheduler does: to thousandths of a CPU, and to whole units of every other resource. */
export const roundedUpAmounts = (amounts: Amounts): Amounts =>
  new Map(
    [...amounts].map(([name, amount]) => {
      const step = name === 'cpu' ? thousandth : oneUnit;
      return [name, dividedRoundedUp(amount, step) * step] as const;
    }),
  );

/** Subtracts `taken` from each resource. An amount is negative if more was taken than exists. */
export const minus = (amounts: Amounts, taken: Amounts): Amounts =>
  sum([amounts, new Map([...taken].map(([name, amount]) => [name, -amount] as const))]);

/** Matches the names of resources that are counted in bytes. */
const inBytes = /^(memory|ephemeral-storage|storage|hugepages-.+)$/;

/** Formats an amount of a resource: `1500m` of cpu, `1.5Gi` of memory. */
export const formatAmount = (name: string, amount: bigint): string =>
  formatQuantity(amount, inBytes.test(name) ? 'bytes' : 'count');

/** Formats amounts with the names of their resources: `cpu 1500m, memory 2Gi`. */
export const formatAmounts = (amounts: Amounts): string =>
  [...amounts].map(([name, amount]) => `${name} ${formatAmount(name, amount)}`).join(', ');
