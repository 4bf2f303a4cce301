interface Group {
  readonly spec: {
    readonly identities: readonly { name: string; nodeId: string; services: readonly string[] }[];
    readonly standbyIds: readonly string[];
    readonly spreadsOverSurvivors: boolean;
  };
}

/** Returns the name of an identity that starts and stops this program on this node, or null if the admin does. */
export function findControllingIdentity(groups: readonly Group[], nodeId: string, program: string): string | null {
  const mayHold = groups.flatMap(({ spec: { identities, standbyIds, spreadsOverSurvivors } }) => {
    const own = identities.filter((identity) => identity.nodeId === nodeId);
    return standbyIds.includes(nodeId) || (spreadsOverSurvivors && own.length > 0) ? [...own, ...identities] : own;
  });
  return mayHold.find(({ services }) => services.includes(program))?.name ?? null;
}
