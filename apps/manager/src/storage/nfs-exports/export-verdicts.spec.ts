import { describe, expect, it } from 'vitest';
import type { NfsExportFindings, FilerVerdict } from '#libs/contracts';
import { notAsked, summaryOf, toNodeResult } from './export-verdicts.js';

const node = (name: string) => ({ nodeId: name, name });
const told = (findings: Readonly<Record<string, FilerVerdict>>): NfsExportFindings => ({
  server: '10.77.0.30',
  findings: Object.entries(findings).map(([code, verdict]) => ({
    code,
    asked: `Is ${code} right?`,
    verdict,
    explanation: `It is ${verdict}`,
    mend: null,
  })),
});

describe('the answer of an external NFS server to a node', () => {
  it.each([
    [{ 'may-mount': 'ok', size: 'unknown' }, 'ok', 'The export can be mounted.'],
    [{ 'may-mount': 'ok', 'root-squash': 'warning' }, 'warning', 'Is root-squash right? It is warning.'],
    [{ 'root-squash': 'warning', 'may-mount': 'unknown' }, 'unknown', 'Is may-mount right? It is unknown.'],
    [{ 'may-mount': 'unknown', reachable: 'error' }, 'error', 'Is reachable right? It is error.'],
    [{}, 'unknown', 'The node returned no result.'],
  ] as const)('%o: %s', (findings, verdict, reason) => {
    expect(toNodeResult(node('node-1'), told(findings))).toMatchObject({ verdict, reason, server: '10.77.0.30' });
  });

  it('approves an export for a store only if every node got a good answer', () => {
    const fine = toNodeResult(node('node-1'), told({ 'may-mount': 'ok' }));
    const silent = notAsked(node('node-2'), 'node-2 has not reported yet.');
    const refused = toNodeResult(node('node-3'), told({ 'may-mount': 'error' }));
    expect(summaryOf([fine])).toMatchObject({ verdict: 'ok' });
    expect(summaryOf([fine, silent])).toMatchObject({
      verdict: 'unknown',
      reason: 'node-2: node-2 has not reported yet.',
    });
    expect(summaryOf([fine, silent, refused])).toMatchObject({ verdict: 'error' });
  });
});
