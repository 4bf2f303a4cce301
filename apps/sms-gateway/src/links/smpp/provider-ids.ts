import type { SmsTransport } from '#libs/contracts';
import { idForms } from '#libs/smpp';

type IdForm = Extract<SmsTransport, { kind: 'smpp' }>['idForm'];

/** How the id of an answer is kept. */
export const keptId = (id: string): string =>
  id
    .replace(/[\p{Cc}\p{Cf}]/gu, '')
    .trim()
    .toLowerCase()
    .replace(/^0+(?=.)/, '')
    .slice(0, 70);

/**
 * The kept ids that a receipt may mean, the likeliest first. Providers answer with a hexadecimal number and write a decimal one into receipts,
 * or the other way round; `form` is how they write their answers.
 */
export function meantIds(receiptId: string, form: IdForm): string[] {
  const same = keptId(receiptId);
  if (form === 'text') return [same];
  const all = [...new Set([same, ...idForms(receiptId).map(keptId)])];
  if (form === 'auto') return all.slice(0, 8);
  const isFit = form === 'decimal' ? /^\d+$/ : /^[\da-f]+$/;
  const fitting = all.filter((id) => isFit.test(id));
  return fitting.length > 0 ? fitting : [same];
}
