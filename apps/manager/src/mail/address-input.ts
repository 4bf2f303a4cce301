import { z } from 'zod';
import { toAsciiAddress } from '#libs/mail';

/**
 * Requires an address or a domain in the form in which it is stored, and names that form if it was written otherwise.
 * Converting it silently would make `apply` see a difference on every run.
 */
export const inAsciiForm = (schema: z.ZodType<string>): z.ZodType<string> =>
  z
    .string()
    .max(300)
    .superRefine((text, context) => {
      const ascii = toAsciiAddress(text);
      const message = schema.safeParse(ascii).error?.issues[0]?.message;
      if (ascii !== text || message !== undefined) context.addIssue(message ?? `must be written as ${ascii}`);
    });
