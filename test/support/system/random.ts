const MODULUS = 2_147_483_647;

/** Picks a random seed for the deterministic generator. */
export function createSeed(): number {
  return 1 + Math.floor(Math.random() * (MODULUS - 1));
}

/**
 * Creates a deterministic generator of numbers between 0 and 1. The product stays below 2 ** 53, so it is
 * exact.
 */
export function createSeededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % MODULUS;
    return state / MODULUS;
  };
}
