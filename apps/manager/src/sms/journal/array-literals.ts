/**
 * Parameters of a statement with their flat lists as PostgreSQL writes arrays. Where nothing has to be escaped that is JSON in other
 * brackets, which costs far less than the driver's look at each element; all other lists are left to the driver.
 */
export function withArrayLiterals(values: readonly unknown[]): unknown[] {
  return values.map((value) => {
    if (!Array.isArray(value)) return value;
    const json = JSON.stringify(value);
    return json.includes('\\') ? (value as unknown) : `{${json.slice(1, -1)}}`;
  });
}
