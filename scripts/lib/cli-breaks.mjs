// Finds changes in `directorate` that break scripts written for the last release. Descriptions and help texts are never
// compared.

/** The names, arguments and options of a commander command and its subcommands, hidden ones included. */
export function describeCommand(command) {
  return {
    names: [command.name(), ...command.aliases()],
    arguments: command.registeredArguments.map(({ required, variadic, argChoices }) => ({
      required,
      variadic,
      choices: argChoices,
    })),
    options: command.options.map((option) => ({
      flags: [option.long, option.short].filter((flag) => flag !== undefined),
      value: option.required ? 'required' : option.optional ? 'optional' : 'none',
      variadic: option.variadic,
      mandatory: option.mandatory && option.defaultValue === undefined,
      choices: option.argChoices,
      default: option.defaultValue,
    })),
    commands: command.commands.map(describeCommand),
  };
}

/** One line per break. Both arguments are `{ program, kinds }`, with the program from `describeCommand`. */
export function cliBreaksBetween(older, newer) {
  const lostKinds = older.kinds.filter((kind) => !newer.kinds.includes(kind));
  return [
    ...compareCommands(older.program.names[0], older.program, newer.program, []),
    ...lostKinds.map((kind) => `apply kind ${kind}: is gone`),
  ];
}

/** `inherited` holds the options of the parent commands, which commander also accepts after a subcommand. */
function compareCommands(where, before, after, inherited) {
  const options = [...after.options, ...inherited];
  const breaks = [
    ...compareArguments(where, before.arguments, after.arguments),
    ...compareOptions(where, before.options, options),
  ];
  for (const { flags } of after.options.filter(({ mandatory }) => mandatory)) {
    const wasMandatory = before.options.some((old) => old.mandatory && old.flags.some((flag) => flags.includes(flag)));
    if (!wasMandatory) breaks.push(`${where} ${flags[0]}: is required`);
  }
  for (const command of before.commands) {
    const successors = command.names.map((name) => after.commands.find(({ names }) => names.includes(name)));
    for (const [index, now] of successors.entries()) {
      const path = `${where} ${command.names[index]}`;
      if (now === undefined) breaks.push(`${path}: is gone`);
      // The aliases of a command would only repeat its breaks.
      else if (successors.indexOf(now) === index) breaks.push(...compareCommands(path, command, now, options));
    }
  }
  return breaks;
}

function compareArguments(where, before, after) {
  const breaks = [];
  for (const [index, old] of before.entries()) {
    const name = `${where} argument ${index + 1}`;
    const now = after[index] ?? after.find(({ variadic }) => variadic);
    if (now === undefined) breaks.push(`${name}: is gone`);
    else breaks.push(...compareValues(name, old, now));
  }
  for (const [index, { required }] of after.entries()) {
    if (required && before[index]?.required !== true) breaks.push(`${where} argument ${index + 1}: is required`);
  }
  return breaks;
}

function compareOptions(where, before, after) {
  const breaks = [];
  for (const old of before) {
    for (const flag of old.flags) {
      const name = `${where} ${flag}`;
      const now = after.find(({ flags }) => flags.includes(flag));
      if (now === undefined) {
        breaks.push(`${name}: is gone`);
        continue;
      }
      // A flag that begins to accept a value would swallow the argument after it.
      const isWider = old.value === 'required' && now.value === 'optional';
      if (old.value !== now.value && !isWider) breaks.push(`${name}: its value was ${old.value}, is ${now.value}`);
      const [was, is] = [JSON.stringify(old.default), JSON.stringify(now.default)];
      if (was !== undefined && is !== undefined && was !== is) breaks.push(`${name}: its default was ${was}, is ${is}`);
      breaks.push(...compareValues(name, old, now));
    }
  }
  return breaks;
}

function compareValues(name, old, now) {
  const breaks = old.variadic && !now.variadic ? [`${name}: accepts only one value`] : [];
  if (now.choices === undefined) return breaks;
  if (old.choices === undefined) return [...breaks, `${name}: accepts only some values`];
  const lost = old.choices.filter((choice) => !now.choices.includes(choice));
  return [...breaks, ...lost.map((choice) => `${name}: no longer accepts ${choice}`)];
}
