import { describe, expect, it } from 'vitest';
import { mergeSettings } from './restored-settings.js';

describe(mergeSettings.name, () => {
  it('restores the settings of the cluster, and keeps those specific to this host', () => {
    const present = '# here\nDATABASE_URL=postgres://new/directorate\nDIRECTORATE_API_PORT=7443\n';
    const backup = 'DATABASE_URL=postgres://old/directorate\nDIRECTORATE_API_PORT=8443\nDIRECTORATE_SESSION_HOURS=8\n';
    expect(mergeSettings(present, backup)).toBe(
      '# here\nDATABASE_URL=postgres://new/directorate\nDIRECTORATE_API_PORT=8443\nDIRECTORATE_SESSION_HOURS=8\n',
    );
  });
});
