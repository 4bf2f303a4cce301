import { DescriptionList } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { Fact } from '../../../ui/fact.js';
import { space } from '../../../ui/space.js';
import { span } from '../../../ui/time.js';

const t = texts.moves;
/** The maximum number of sites listed by name. The rest are only counted. */
const MAX_NAMED = 8;

/** Shows the estimate for a move: the disk space needed, the duration, and how long each site will be paused. */
export function Forecast({ plan }: { plan: Schemas['SiteMovesView'] }): ReactElement {
  const { items, left, neededBytes, freeBytes, seconds } = plan;
  const isKnown = items.every(({ isSizeKnown }) => isSizeKnown);
  const pauses = items.map(({ pauseSeconds }) => pauseSeconds);
  const [least, most] = [Math.min(...pauses), Math.max(...pauses)].map(String) as [string, string];
  return (
    <DescriptionList isCompact isHorizontal isFluid>
      <Fact term={t.room}>
        {isKnown ? t.roomIs(space(neededBytes), space(freeBytes)) : t.roomUnknown(space(freeBytes))}
      </Fact>
      <Fact term={t.takes}>{isKnown ? span(seconds * 1000) : t.timeUnknown}</Fact>
      <Fact term={t.pause}>
        {least === most ? t.pauseIs(least) : t.pausesAre(least, most)}
        <div className="soft">{items.every(({ isPauseMeasured }) => isPauseMeasured) ? t.measured : t.notMeasured}</div>
      </Fact>
      {items.length > 1 && (
        <Fact term={t.each}>
          <ul>
            {items.slice(0, MAX_NAMED).map(({ id, title, bytes, pauseSeconds }) => (
              <li key={id}>
                <strong>{title}</strong> <span className="soft">{t.one(space(bytes), pauseSeconds)}</span>
              </li>
            ))}
            {items.length > MAX_NAMED && <li className="soft">{t.others(items.length - MAX_NAMED)}</li>}
          </ul>
        </Fact>
      )}
      {left.length > 0 && (
        <Fact term={t.left}>
          <ul>
            {left.slice(0, MAX_NAMED).map(({ id, name, reason }) => (
              <li key={id}>
                <strong>{name}</strong> <span className="soft">{reason}</span>
              </li>
            ))}
            {left.length > MAX_NAMED && <li className="soft">{t.others(left.length - MAX_NAMED)}</li>}
          </ul>
        </Fact>
      )}
    </DescriptionList>
  );
}
