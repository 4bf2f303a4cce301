import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { Link, type LinkProps } from '@tanstack/react-router';
import type { ReactElement, ReactNode } from 'react';

export interface TileProps {
  readonly title: string;
  /** The page with the details. */
  readonly to: NonNullable<LinkProps['to']>;
  readonly figure: string;
  readonly labels?: ReactNode;
  readonly children?: ReactNode;
}

export function Tile({ title, to, figure, labels, children }: TileProps): ReactElement {
  return (
    <Card isCompact className="tile">
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>
        <Link to={to} className="figure" aria-description={title}>
          {figure}
        </Link>
        <div className="tile-labels">{labels}</div>
        <div className="soft">{children}</div>
      </CardBody>
    </Card>
  );
}
