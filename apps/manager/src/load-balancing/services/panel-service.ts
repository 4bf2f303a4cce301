import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

/** Marks the virtual service through which admins reach a manager whose address is in the overlay. */
export const PANEL_TAG = 'for:panel';
export const SELECT_PANEL_ADDRESS = `SELECT address FROM virtual_service WHERE '${PANEL_TAG}' = ANY (tags) AND address IS NOT NULL ORDER BY id LIMIT 1`;

export const readPanelAddress = async (tx: EntityManager): Promise<string | undefined> =>
  (await rowsOf<{ address: string }>(tx, SELECT_PANEL_ADDRESS))[0]?.address;
