/** The schemas that several stored records share. */
import * as z from 'zod';

/** A stored flag is `true` or absent, never `false`. */
export const flagSchema = z.literal(true).optional();

export const namesSchema = z.array(z.string()).readonly();
