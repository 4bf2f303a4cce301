import { expect, it } from 'vitest';
import { DestinationSwitch } from './destination-switch.js';

it('gives new commands the new destination at once, and starts its schedule after the running restore', async () => {
  let place: string | null = 'old';
  const started = new Set<string>();
  const backups = new DestinationSwitch(
    () => place,
    (name) => ({
      name,
      load: () => Promise.resolve(),
      start: () => void started.add(name),
      stop: () => Promise.resolve(started.delete(name)),
    }),
  );
  let finishRestore = (): void => undefined;
  const commands = backups.wrapCommands({
    restore: () => new Promise<void>((resolve) => (finishRestore = resolve)),
    list: () => Promise.resolve(backups.current?.name),
  });
  await backups.startWhenIdle();
  const restoring = commands.restore();
  expect(await commands.list()).toBe('old');

  place = 'new';
  expect(await commands.list()).toBe('new');
  await backups.startWhenIdle();
  expect([...started]).toEqual([]);
  finishRestore();
  await restoring;
  await backups.startWhenIdle();
  expect([...started]).toEqual(['new']);

  place = null;
  await backups.startWhenIdle();
  expect([backups.current, started.size]).toEqual([null, 0]);
});
