const MODULUS = 2_147_483_647;

export function createSeed(): number {
  return 1 + Math.floor(Math.random() * (MODULUS - 1));
}

/** Numbers from 0 to 1, the same for the same seed. The product stays below 2 ** 53, so no digit is lost. */
export function createSeededRandom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state * 48_271) % MODULUS;
    return state / MODULUS;
  };
}
