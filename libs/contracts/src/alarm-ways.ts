import { z } from 'zod';
import { port } from './values.js';

const texts = z.array(z.string());

/** The people who are told of alarms. */
export const alarmAudience = z.object({
  emails: texts,
  /** International digits. */
  phones: texts,
  escalation: z.object({ afterMinutes: z.int(), emails: texts, phones: texts }).nullable(),
});

/** The ways of an alarm that need neither the database nor another machine of the cluster. */
export const alarmWays = z.object({
  mail: z.object({ host: z.string(), port, from: z.string() }).nullable(),
  provider: z
    .object({
      url: z.string(),
      body: z.string().nullable(),
      headers: texts,
      secret: z.string().nullable(),
      sender: z.string(),
      /** Where it may be although that is not public. */
      networks: texts,
    })
    .nullable(),
  snmp: z.object({ receivers: texts, inform: z.boolean(), oid: z.string(), community: z.string() }).nullable(),
});

export type AlarmAudience = z.infer<typeof alarmAudience>;
export type AlarmWays = z.infer<typeof alarmWays>;
