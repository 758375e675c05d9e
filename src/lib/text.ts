/** Compares strings in natural order, so that `ob-2` sorts before `ob-10`. */
export const naturalCollator = new Intl.Collator('en', { numeric: true });

/** Returns advice if a setting's value still has the quotes from a settings file, and otherwise undefined. */
export function describeLeftoverQuotes(setting: string, value = ''): string | undefined {
  if (!/^(['"]).*\1$/.test(value)) return undefined;
  return `${setting} begins and ends with a quote. Remove the quotes, because docker run and kubectl make them part of the value.`;
}

/** How to write a login in a proxy's URL. */
export const PROXY_LOGIN_ADVICE =
  'Percent-encode its user name and password: write % as %25, \\ as %5C, # as %23, / as %2F and ? as %3F.';
