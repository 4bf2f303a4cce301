import { useMemo, type ReactElement } from 'react';
import { encode } from 'uqr';

/** The width of the light border that scanners need, in cells. */
const MARGIN = 4;
/** A longer text would have cells that are too small for a camera. */
const MAX_BYTES = 850;

function drawCode(text: string): { size: number; path: string } | null {
  if (new TextEncoder().encode(text).length > MAX_BYTES) return null;
  const { size, data } = encode(text, { border: MARGIN });
  return {
    size,
    path: data.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ''))).join(''),
  };
}

/**
 * Draws a QR code, dark on light in both themes because cameras expect that. Renders nothing if the text is too long.
 */
export function QrCode({ text, label }: { text: string; label: string }): ReactElement | null {
  const code = useMemo(() => drawCode(text), [text]);
  if (code === null) return null;
  const { size, path } = code;
  return (
    <svg className="qr-code" role="img" aria-label={label} viewBox={`0 0 ${size} ${size}`} shapeRendering="crispEdges">
      <rect width={size} height={size} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  );
}
