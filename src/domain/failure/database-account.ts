import * as z from 'zod';

export const databaseAccountSchema = z.enum(['root@sys', 'proxyro@sys']);
/** An account of a cluster whose password a takeover may need. OBProxies log in as `proxyro@sys`. */
export type DatabaseAccount = z.infer<typeof databaseAccountSchema>;
