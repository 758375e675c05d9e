import type { Json, JsonObject } from './protocol.ts';

/** Whether a value is a JSON object, as opposed to an array, `null` or a primitive. */
export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function asString(value: Json | undefined): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

/** Returns the objects in an array, or an empty array if the value is not an array. */
export function filterObjects(value: Json | undefined): JsonObject[] {
  return Array.isArray(value) ? value.filter(isObject) : [];
}

/** Parses JSON. Returns `undefined` instead of throwing if the text is invalid. */
export function parseJson(text: string): Json | undefined {
  try {
    const value: Json = JSON.parse(text);
    return value;
  } catch {
    return undefined;
  }
}

/**
 * Returns a copy without the `undefined` properties, so that spreading it does not overwrite other values.
 */
export function omitUndefined(object: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined));
}
