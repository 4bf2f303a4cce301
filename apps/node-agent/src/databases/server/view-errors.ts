/** The server's errors that say nothing about a statement, so that a later attempt can succeed. */
const PASSING_ERRORS = {
  connection: [
    1040, 1043, 1045, 1053, 1152, 1154, 1155, 1156, 1157, 1158, 1159, 1160, 1161, 1184, 1317, 1927, 1969, 4151,
  ],
  lock: [1205, 1206, 1213, 1689],
  diskOrMemory: [1004, 1005, 1016, 1021, 1023, 1024, 1026, 1030, 1037, 1038, 1041, 1114, 1135],
  readOnly: [1036, 1223, 1290, 1792, 1836],
};
const PASSING = new Set(Object.values(PASSING_ERRORS).flat());

/**
 * Whether the error with this number is the fault of the view that was being shown or created. A view can become invalid
 * in too many ways to list them. Numbers below 1000 come from the operating system, and 2000 to 2999 from the client.
 */
export const isFaultOfView = (errno: number): boolean =>
  ((errno >= 1000 && errno < 2000) || errno >= 3000) && !PASSING.has(errno);
