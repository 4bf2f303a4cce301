/** How full a store was in one hour. */
export interface UsageSample {
  /** Hours since an arbitrary origin. */
  readonly hour: number;
  readonly usedBytes: number;
}

export interface Forecast {
  readonly fullInDays: number;
  readonly text: string;
}

/** How many days of history a forecast uses. */
export const FORECAST_DAYS = 14;
/**
 * The shortest history from which a forecast is made. In a shorter history, a single upload would dominate the trend.
 */
const SPAN_MIN_HOURS = 48;
/** No forecast is shown beyond this many days, because nobody orders a disk that far ahead. */
const DAYS_MAX = 365;

/**
 * Estimates by least squares when a store will be full at its current growth. Returns null if it is not growing or
 * there is too little history.
 */
export function forecastOf(samples: readonly UsageSample[], freeBytes: number): Forecast | null {
  const hours = samples.map(({ hour }) => hour);
  if (samples.length < 2 || Math.max(...hours) - Math.min(...hours) < SPAN_MIN_HOURS) return null;
  const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
  const [middle, usual] = [mean(hours), mean(samples.map(({ usedBytes }) => usedBytes))];
  const spread = hours.reduce((sum, hour) => sum + (hour - middle) ** 2, 0);
  const growth = samples.reduce((sum, { hour, usedBytes }) => sum + (hour - middle) * (usedBytes - usual), 0);
  const bytesPerDay = (growth / spread) * 24;
  if (bytesPerDay <= 0) return null;
  const days = Math.max(0, freeBytes / bytesPerDay);
  if (days > DAYS_MAX) return null;
  const fullInDays = Math.round(days);
  const text = fullInDays === 0 ? 'full within a day' : `full in about ${fullInDays} day${fullInDays === 1 ? '' : 's'}`;
  return { fullInDays, text };
}
