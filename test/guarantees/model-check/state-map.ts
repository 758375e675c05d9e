/** A map whose keys are plain data, compared by value. Serializing each state took most of the checker's time. */

type Fields = Readonly<Record<string, unknown>>;

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;

/** Spreads every bit of a 32-bit integer over the result, so that a sum of hashes rarely collides. */
function mixBits(value: number): number {
  const mixed = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  return Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
}

/** The models use few distinct strings, so each one gets a number when it is first seen. */
const stringHashes = new Map<string, number>();

function hashString(text: string): number {
  const known = stringHashes.get(text);
  if (known !== undefined) return known;
  const hash = mixBits(stringHashes.size + 1);
  stringHashes.set(text, hash);
  return hash;
}

function hashValue(value: unknown): number {
  if (typeof value === 'string') return hashString(value);
  if (!isObject(value)) return Number(value) | 0;
  let hash = 1;
  if (Array.isArray(value)) {
    for (const item of value) hash = mixBits(hash + hashValue(item));
    return hash;
  }
  for (const name in value) {
    const field = value[name];
    // Most fields are zero or false. Leaving them out saves time, and `isEqual` still compares them.
    if (field) hash = (hash + mixBits(hashString(name) ^ hashValue(field))) | 0;
  }
  return hash;
}

function isEqual(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (!isObject(left) || !isObject(right)) return false;
  if (Array.isArray(left) && Array.isArray(right)) {
    return left.length === right.length && left.every((item, index) => isEqual(item, right[index]));
  }
  let extraFieldCount = 0;
  for (const name in left) {
    if (left[name] === undefined) continue;
    if (!isEqual(left[name], right[name])) return false;
    extraFieldCount -= 1;
  }
  for (const name in right) if (right[name] !== undefined) extraFieldCount += 1;
  return extraFieldCount === 0;
}

/**
 * Creates a map from states to values. The order of fields does not matter, and an undefined field equals a
 * missing one. States with the same hash are compared in full, so a collision cannot hide a state.
 */
export function createStateMap<Value>() {
  const buckets = new Map<number, { readonly state: unknown; readonly value: Value }[]>();
  return {
    /** Returns the value of an equal state. If there is none, stores and returns the result of `create`. */
    getOrCreate(state: unknown, create: () => Value): Value {
      const hash = hashValue(state);
      const bucket = buckets.get(hash) ?? [];
      const existing = bucket.find((entry) => isEqual(entry.state, state));
      if (existing !== undefined) return existing.value;
      const value = create();
      buckets.set(hash, [...bucket, { state, value }]);
      return value;
    },
  };
}
