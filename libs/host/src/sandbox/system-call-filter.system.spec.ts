import koffi from 'koffi';
import { describe, expect, it } from 'vitest';
import { ARCHITECTURES, HIDDEN_CALLS, OTHER_CALLS, REFUSED_CALLS } from './system-call-numbers.js';

describe('the system call filter', () => {
  it.each([
    ['x86_64', ARCHITECTURES.x64],
    ['aarch64', ARCHITECTURES.arm64],
  ])('has the numbers that libseccomp has for %s', (name, { audit, column }) => {
    const library = koffi.load('libseccomp.so.2');
    const findArchitecture = library.func('uint32_t seccomp_arch_resolve_name(const char *name)');
    const findCall = library.func('int seccomp_syscall_resolve_name_arch(uint32_t architecture, const char *name)');
    expect(findArchitecture(name)).toBe(audit);
    for (const [call, numbers] of Object.entries({ ...REFUSED_CALLS, ...HIDDEN_CALLS, ...OTHER_CALLS })) {
      const number = findCall(audit, call) as number;
      expect([call, numbers[column]]).toEqual([call, number < 0 ? null : number]);
    }
  });
});
